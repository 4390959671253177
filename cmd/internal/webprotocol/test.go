package webprotocol

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webschedule"
	"interleave/course/assignment"
	"interleave/experiments/prototest"
	"interleave/internal/base/protofile"
	"interleave/internal/base/userbug"
	"interleave/reports/render/suggest"
	"interleave/sim"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
)

// TestRequest says what to test.
type TestRequest struct {
	Source
	Assignment string `json:"assignment"` // the name of one that comes with the program, the text of a file, or ""
	Quick      bool   `json:"quick"`      // only the properties that take a fraction of a second
}

type testParams struct {
	TestRequest
	// Known is the number of results that the page has. The call returns with one more, so that an edit need not wait for the rest.
	Known int `json:"known"`
}

// Report is a test so far.
type Report struct {
	Verdict    webschedule.Phrase `json:"verdict"`
	Detail     []string           `json:"detail"`
	Properties []Property         `json:"properties"` // those that have a result
	Pending    []string           `json:"pending"`    // the names of the others
	Complete   bool               `json:"complete"`
	Passed     bool               `json:"passed"` // the whole test
	Marks      []Mark             `json:"marks"`  // of the assignment's requirements
	// First is the name of the failure to begin with, or "".
	First string `json:"first"`
	// Problem says why the code does not load, or is "".
	Problem string  `json:"problem"`
	Listing Listing `json:"listing"`
	Command string  `json:"command"`
}

// Property is the result of one.
type Property struct {
	Name   string           `json:"name"`
	Status prototest.Status `json:"status"`
	Brief  string           `json:"brief"`
	Detail string           `json:"detail"`
	// Schedule shows the failure, or is "". It is OnCluster if its replay gives the whole cause, so that Detail adds nothing.
	Schedule  string `json:"schedule"`
	Retry     bool   `json:"retry"`
	OnCluster bool   `json:"onCluster"`
	Command   string `json:"command"` // repeats a failure
}

// A runningTest is a prototest.Test that pauses after each property.
type runningTest struct {
	request TestRequest
	next    func() (prototest.Result, bool)
	cancel  func()

	file       *protofile.File
	assignment *assignment.Assignment // may be nil
	planned    []string
	results    []prototest.Result
	report     *prototest.Report // at the end
	err        error
}

func (w *worker) test(ctx context.Context, params testParams, progress webapi.Progress) (*Report, error) {
	if w.running == nil || w.running.request != params.TestRequest {
		w.endTest()
		protocol, file, err := w.load(params.Source)
		if bug, ok := errors.AsType[*userbug.Error](err); ok {
			r := &Report{Verdict: webschedule.Phrase{Text: "The code does not load", Tone: webschedule.Bad}, Problem: bug.Text, Complete: true}
			if file != nil {
				r.Listing = listingOf(file)
			}
			return r, nil
		} else if err != nil {
			return nil, err
		}
		if w.running, err = startTest(ctx, params.TestRequest, protocol, file); err != nil {
			return nil, err
		}
	}
	t := w.running
	for len(t.results) <= params.Known || len(t.results) == len(t.planned) {
		result, more := t.next()
		if !more {
			break
		}
		t.results = append(t.results, result)
		progress(float64(len(t.results)) / float64(len(t.planned)))
	}
	return t.describe(), t.err
}

func (w *worker) endTest() {
	if w.running != nil {
		w.running.cancel()
		w.running = nil
	}
}

func startTest(ctx context.Context, request TestRequest, protocol *txnproto.Protocol, file *protofile.File) (_ *runningTest, err error) {
	t := &runningTest{request: request, file: file}
	if request.Assignment != "" && request.File != "" {
		return nil, errNeedsEditor
	} else if request.Assignment != "" {
		if t.assignment, err = readAssignment(request.Assignment); err != nil {
			return nil, err
		}
	}
	ctx, cancel := context.WithCancel(ctx)
	test := &prototest.Test{
		Protocol: protocol, Search: property.DefaultSearch, Quick: request.Quick, Engine: sim.Run, Program: suggest.Program{GivenPaths: true, OneLine: true},
		Progress: func(string) {}, Plan: func(names []string) { t.planned = names },
	}
	if t.assignment != nil {
		t.assignment.Apply(ctx, test)
	}
	next, stop := iter.Pull(func(yield func(prototest.Result) bool) {
		t.report, t.err = test.Run(ctx, func(r prototest.Result) { yield(r) }) // After stop, ctx ends the test.
	})
	t.next, t.cancel = next, func() {
		cancel()
		stop()
	}
	return t, nil
}

func (t *runningTest) describe() *Report {
	r := &Report{Pending: t.planned[len(t.results):], Complete: t.report != nil, Listing: listingOf(t.file)}
	words := []string{"test", t.file.Path}
	if t.assignment != nil {
		words = append(words, "--assignment", t.assignment.Source.Name)
	}
	r.Command = suggest.Program{}.With(words...)
	counts := map[prototest.Status]int{}
	for _, result := range t.results {
		counts[result.Status]++
		p := Property{Name: result.Name, Status: result.Status, Brief: result.Brief(briefLength), Detail: result.Detail, Command: result.Replay}
		if f := result.Failure(); f != nil {
			p.Schedule, p.Retry, p.OnCluster = cmp.Or(f.Steps, f.Schedule), f.Retry, f.Steps != ""
		}
		r.Properties = append(r.Properties, p)
	}
	failed, checked := counts[prototest.Failed], len(t.results)-counts[prototest.Skipped]
	kind := ""
	if t.request.Quick {
		kind = " quick"
	}
	switch {
	case failed > 0:
		first := (&prototest.Report{Properties: t.results}).FirstFailure()
		r.First, r.Verdict = first.Name, webschedule.Phrase{Text: fmt.Sprintf("Fails %d of %d%s properties", failed, checked, kind), Tone: webschedule.Bad}
	case !r.Complete:
		r.Verdict.Text = fmt.Sprintf("No failure in %d%s properties so far", checked, kind)
	case t.request.Quick:
		r.Verdict.Text = fmt.Sprintf("No failure in %d quick properties", checked)
		r.Detail = []string{"Many bugs need more transactions, several shards or a leader change. Only the whole test has those."}
	default:
		r.Passed = true
		r.Verdict = webschedule.Phrase{Text: fmt.Sprintf("Passes %d properties", checked), Tone: webschedule.Good}
		r.Detail = []string{fmt.Sprintf("It was tested at the isolation level %s%s. %s", t.report.Isolation, prototest.Limits(t.report.Scope), t.report.Disclaimer())}
	}
	if r.Complete && t.assignment != nil && t.assignment.Advice(t.report) != "" {
		r.Detail = append(r.Detail, t.assignment.Advice(t.report))
	}
	if t.assignment != nil {
		r.addPoints(t.assignment, t.results, r.Complete && !t.request.Quick)
	}
	return r
}

// briefLength is that of a sentence in a tooltip or a heading.
const briefLength = 120
