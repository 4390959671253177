// Package prototest implements simulate test: the conformance suite, a check of determinism and a short fuzz, for one
// protocol and without go test.
package prototest

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/protofile"
	"interleave/internal/base/userbug"
	"interleave/internal/check/property"
	"interleave/internal/experiment/fuzzer"
	"interleave/internal/experiment/pool"
	"interleave/internal/render/suggest"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
)

const (
	propertyLoad        = "load"
	propertyDeterminism = "determinism"
	propertyFuzz        = "fuzz"

	// The fuzzer's cases are few and short, since a protocol in a file is slow. Their number is fixed, so that every
	// machine gives the same verdict.
	fuzzCases, fuzzRequests = 12, 150

	// maxPrintedSteps is the length of a schedule that still fits a screen and a command. JSON has the longer ones too.
	maxPrintedSteps = 200

	// hangLimit is how long a method of a protocol in Go may take.
	hangLimit = 10 * time.Second
	// maxHangs is the number of hangs, of several seconds each, that may be spent on finding a schedule for one.
	maxHangs = 3
)

// Test says what to test.
type Test struct {
	Protocol *txnproto.Protocol
	Params   map[string]string
	Only     string // the name of a property, or "" for all
	Search   property.Search
	Engine   pool.Engine
	Program  suggest.Program
	Progress func(status string)
}

// Run checks the properties in order, and calls each as soon as it has the result of one.
func (t *Test) Run(ctx context.Context, each func(Result)) (*Report, error) {
	p, err := t.withParams()
	if err != nil {
		return nil, exit.Bad(err)
	}
	suite, err := conformance.Suite(p, t.Search)
	if err != nil {
		return nil, err
	}
	r := newReport(p.Name)
	r.Isolation, r.Seed = p.Promise, t.Search.Seed
	properties, err := t.selected(t.withSimulations(ctx, suite.Properties, r))
	if err != nil {
		return nil, err
	}
	hangs := 0
	for i, next := range properties {
		t.Progress(fmt.Sprintf("testing %s, %d of %d", next.Name, i+1, len(properties)))
		if hangs >= maxHangs {
			next.Skipped = "the protocol hangs"
		}
		result := t.check(next)
		if ctx.Err() != nil {
			return nil, exit.Interrupted("interrupted")
		}
		if f := result.failure; f != nil && f.Hang {
			// Go cannot stop a call, which would also be taken for a hang of the next check.
			if hangs++; f.Schedule != "" || protofile.Named(p.Name) == nil {
				hangs = maxHangs
			}
		}
		if f := result.failure; next.Name == propertyDeterminism && f != nil && !f.Unrepeatable && !r.Passed {
			result = Result{Name: next.Name, Status: Skipped, Detail: "another failure prevents the check"}
		}
		r.add(result)
		each(result)
	}
	r.Coverage = *suite.Searched
	if r.Passed && t.Only == "" {
		t.Progress("testing further declarations")
		r.AlsoPasses = furtherDeclarations(suite)
	}
	if ctx.Err() != nil {
		return nil, exit.Interrupted("interrupted")
	}
	return r, nil
}

// furtherDeclarations returns none if the protocol hangs under one.
func furtherDeclarations(suite property.Suite) []string {
	found := make(chan []string, 1)
	if err := userbug.Watch(hangLimit, func() error { found <- suite.Declarations(); return nil }); err != nil {
		return nil
	}
	return <-found
}

// withParams returns the protocol with the parameters as its defaults.
func (t *Test) withParams() (*txnproto.Protocol, error) {
	p := t.Protocol
	if _, err := txnproto.NewParams(p.Name, p.Params, t.Params); err != nil {
		return nil, fmt.Errorf("param: %w", err)
	}
	for _, d := range t.Protocol.Params {
		for _, name := range slices.Sorted(maps.Keys(t.Params)) {
			if input.Choice(name, []string{d.Name}) == d.Name {
				p = conformance.With(p, d.Name, t.Params[name])
			}
		}
	}
	return p, nil
}

// withSimulations adds the checks that need the whole cluster. The fuzzer shrinks a failure only if r has none so far.
func (t *Test) withSimulations(ctx context.Context, all []property.Property, r *Report) []property.Property {
	determinism := &all[slices.IndexFunc(all, func(p property.Property) bool { return p.Name == propertyDeterminism })]
	onMocks := determinism.Check
	determinism.Skipped, determinism.Check = "", func() *property.Failure {
		if onMocks != nil {
			if f := onMocks(); f != nil {
				return f
			}
		}
		return t.repeat(ctx)
	}
	help := fmt.Sprintf("%d random simulations pass their checks", fuzzCases)
	return append(all, property.Property{Name: propertyFuzz, Help: help, Check: func() *property.Failure { return t.fuzz(ctx, r.Passed) }})
}

func (t *Test) selected(all []property.Property) ([]property.Property, error) {
	if t.Only == "" {
		return all, nil
	}
	var names []string
	for _, p := range all {
		if input.Choice(t.Only, []string{p.Name}) == p.Name {
			return []property.Property{p}, nil
		}
		names = append(names, p.Name)
	}
	return nil, exit.Badf("only: %q is not a property: want one of %s", t.Only, strings.Join(names, ", "))
}

func (t *Test) check(p property.Property) Result {
	if p.Skipped != "" {
		return Result{Name: p.Name, Status: Skipped, Detail: p.Skipped}
	}
	found := make(chan *property.Failure, 1)
	if err := userbug.Watch(hangLimit, func() error { found <- p.Check(); return nil }); err != nil {
		return t.failed(p.Name, &property.Failure{Text: err.Error(), Hang: true})
	}
	switch f := <-found; {
	case f == nil:
		return Result{Name: p.Name, Status: Passed, Detail: p.Help}
	case f.NotExercised:
		return Result{Name: p.Name, Status: Skipped, Detail: f.Text}
	default:
		return t.failed(p.Name, f)
	}
}

func (t *Test) failed(name string, f *property.Failure) Result {
	r := Result{Name: name, Status: Failed, Detail: f.Text, Schedule: f.Schedule, failure: f}
	if f.Warning {
		r.Status = Warning
	}
	protocol := protofile.GivenPaths(t.Protocol.Name)
	var params []string
	for _, name := range slices.Sorted(maps.Keys(t.Params)) {
		params = append(params, "--param", name+"="+t.Params[name])
	}
	if f.Retry {
		params = append(params, "--retry")
	}
	switch {
	case f.Command != "":
		r.Replay = t.Program.Command(f.Command)
	case f.Schedule != "" && f.Size <= maxPrintedSteps:
		r.Replay = t.Program.With(slices.Concat([]string{"schedule", "--protocol", protocol}, params, []string{f.Schedule})...)
	default:
		r.Replay = t.Program.With(slices.Concat([]string{"test", protocol, "--only", name}, params, t.searchFlags())...)
	}
	return r
}

// searchFlags returns those that repeat the search.
func (t *Test) searchFlags() (flags []string) {
	if t.Search.Schedules != property.DefaultSearch.Schedules {
		flags = append(flags, "--schedules", fmt.Sprint(t.Search.Schedules))
	}
	if t.Search.Seed != property.DefaultSearch.Seed {
		flags = append(flags, "--seed", fmt.Sprint(t.Search.Seed))
	}
	return flags
}

func (t *Test) space() fuzzer.Space {
	return fuzzer.Space{Seed: 1, Protocols: []string{t.Protocol.Name}, Params: t.Params, MaxRequests: fuzzRequests}
}

// repeat simulates a case twice, which also compares the timers, messages and costs. It leaves other failures to fuzz.
func (t *Test) repeat(ctx context.Context) *property.Failure {
	var run spec.Run
	c, err := t.space().Case(1)
	if err == nil {
		run, err = c.Run()
	}
	var results [2]*reports.Result
	for i := 0; i < len(results) && err == nil; i++ {
		err = pool.CatchPanic(func() (err error) {
			results[i], err = t.Engine(ctx, run, sim.Options{})
			return err
		})
	}
	if err != nil {
		return failureOf(err, run.Command())
	}
	if results[0].Digest != results[1].Digest {
		return failureOf(userbug.Nondeterministic("two identical simulations differ."), run.CommandOf("verify"))
	}
	return nil
}

func failureOf(err error, command string) *property.Failure {
	f := &property.Failure{Text: err.Error(), Random: true, Size: longest, Command: command}
	if bug, ok := errors.AsType[*userbug.Error](err); ok {
		f.Summary, f.Hang, f.Unrepeatable = bug.Summary, bug.Hang, bug.Unrepeatable
	}
	return f
}

// longest is the size of a failure of a whole simulation.
const longest = 1 << 30

func (t *Test) fuzz(ctx context.Context, shrink bool) *property.Failure {
	report, err := fuzzer.Search{
		Space: t.space(), First: 1, Step: 1, Last: fuzzCases, Parallel: 1, NoShrinking: !shrink,
		NewExecutor: func() pool.Executor { return t.Engine },
		Progress:    func(status string) { t.Progress("testing fuzz, " + status) },
	}.Run(ctx)
	if err != nil {
		return failureOf(err, "")
	}
	if len(report.Failures) == 0 && report.Commits() == 0 {
		return &property.Failure{NotExercised: true, Text: "no transaction commits"}
	} else if len(report.Failures) == 0 {
		return nil
	}
	f := report.Failures[0]
	if report.Shrunk != nil {
		f = report.Shrunk
	}
	return failureOf(fmt.Errorf("%s: %s", f.Kind, f.Message), f.Command)
}

// NotLoaded returns the report on a file whose code does not compile or start.
func NotLoaded(path string, bug *userbug.Error, program suggest.Program) *Report {
	r := newReport(protofile.PlainName(path))
	r.add(Result{
		Name: propertyLoad, Status: Failed, Detail: bug.Text, Replay: program.With("test", path),
		failure: &property.Failure{},
	})
	return r
}
