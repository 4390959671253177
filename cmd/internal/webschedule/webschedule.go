// Package webschedule implements the web UI's Schedule view, which is a step debugger for every input of the command
// simulate schedule.
//
// Each kind of input has a file that runs it and converts the typed result to the one view model, Result:
//
//	schedule.go   schedules
//	exercise.go   lock and validation exercises
//	sessions.go   SQL sessions
//	repcrec.go    RepCRec tests
//
// Package course reads and runs them all, and their steps are those of package trace. steps.go and state.go convert
// the steps of the first two.
package webschedule

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webtext"
)

// Request is what the user has typed and chosen.
type Request struct {
	Text     string `json:"text"`
	Protocol string `json:"protocol"` // empty for the input's default
	// Params have the form name=value or protocol.name=value.
	Params []string `json:"params"`
	Retry  bool     `json:"retry"`
}

// Response has either a Result or a Problem. It has Controls unless the text cannot be parsed.
type Response struct {
	Controls *Controls `json:"controls,omitempty"`
	Result   *Result   `json:"result,omitempty"`
	Problem  *Problem  `json:"problem,omitempty"`
}

// StartData is what the view shows before the simulator has loaded: the first example and its results.
type StartData struct {
	Examples   []Example  `json:"examples"`
	Response   Response   `json:"response"`
	Comparison Comparison `json:"comparison"`
}

// Start computes the StartData, when the site is built.
func Start(ctx context.Context) (*StartData, error) {
	request := examples[0].request()
	comparison, err := compare(ctx, CompareRequest{Request: request, Shown: request.Protocol}, func(float64) {})
	if err != nil {
		return nil, err
	}
	return &StartData{Examples: examples, Response: *respond(request), Comparison: *comparison}, nil
}

// Methods returns the methods that the view calls.
func Methods() []webapi.Method {
	run := func(_ context.Context, r Request, _ webapi.Progress) (*Response, error) { return respond(r), nil }
	return []webapi.Method{
		webapi.NewMethod("schedule.run", run),
		webapi.NewMethod("schedule.compare", compare),
		webapi.NewMethod("schedule.diagrams", drawDiagrams),
	}
}

// respond runs a request under its protocol. If that protocol cannot run the input, the first default that can is used.
func respond(r Request) *Response {
	in, err := read(r)
	if err != nil {
		return &Response{Problem: problemOf(r.Text, err)}
	}
	allowed := in.protocols()
	protocol := cmp.Or(r.Protocol, in.favourites()[0])
	var refusal *Response
	if slices.Contains(allowed, protocol) {
		if refusal = respondUnder(in, r, protocol); refusal.Problem == nil || len(r.Params) > 0 {
			return refusal
		}
	}
	for _, other := range in.favourites() {
		if other == protocol {
			continue
		}
		response := respondUnder(in, r, other)
		if response.Problem != nil {
			refusal = cmp.Or(refusal, response)
			continue
		}
		why := fmt.Sprintf("%s cannot run %s, so the result is for %s.", protocolTitle(protocol), in.kind(), protocolName(other))
		if slices.Contains(allowed, protocol) {
			why = fmt.Sprintf("%s cannot run this input, so the result is for %s (%s).", protocolTitle(protocol), protocolName(other), refusal.Problem.Message)
		}
		response.Result.Warnings = slices.Insert(response.Result.Warnings, 0, why)
		return response
	}
	return refusal
}

// respondUnder runs a request under a protocol that is allowed for its kind of input.
func respondUnder(in *document, r Request, protocol string) *Response {
	controls, s, warnings := resolve(in, r, protocol)
	s.states = true
	result, err := in.run(s)
	if err != nil {
		return &Response{Controls: controls, Problem: &Problem{Message: webtext.Error(err)}}
	}
	result.Warnings = slices.Concat(warnings, result.Warnings)
	result.Command, result.HasDiagrams = in.command(s, len(result.Runs) > 0), result.diagrams != nil
	return &Response{Controls: controls, Result: result}
}

// Diagram is an SVG file, with the name that simulate schedule --svg gives it.
type Diagram struct {
	File  string `json:"file"`
	Title string `json:"title"`
	SVG   string `json:"svg"`
}

// diagram is a Diagram that is drawn only on request.
type diagram struct {
	file, title string
	draw        func() string
}

func drawDiagrams(_ context.Context, r Request, _ webapi.Progress) (*[]Diagram, error) {
	response := respond(r)
	if response.Problem != nil {
		return nil, response.Problem
	}
	var all []Diagram
	for _, d := range response.Result.diagrams {
		all = append(all, Diagram{File: d.file, Title: d.title, SVG: d.draw()})
	}
	return &all, nil
}
