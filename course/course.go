// Package course is the entry point of the courseware: textbook schedules, lock and validation exercises, SQL
// sessions and RepCRec tests. The command simulate schedule and the web UI both use it, so they read and run a text
// in the same way.
//
//	text ── Detect ──▶ Reading ── Read ──▶ Input ── Input.Run ──▶ Execution    one protocol
//	Request ────────────────────── Solve ───────────────────────▶ Answer       several protocols
//
// The web UI takes these steps one at a time. Solve takes them all for the command, and refuses the options that do
// not apply to the input.
//
// The packages below this one are:
//
//	schedule   parses and classifies schedules
//	run        one engine for each kind of input; their rules differ on purpose
//	trace      the model of a step, which all engines produce
//	render     text, diagrams and JSON
//	labs       experiments that combine sessions, schedules and simulations
//	conflict   reduces a conflict of a simulation to a schedule
//
// The courseware uses the simulator, and the simulator does not use the courseware.
package course

import (
	"errors"
	"slices"

	"interleave/course/exercise"
	"interleave/course/repcrec"
	"interleave/course/sessions"
	"interleave/sim/stepwise"
	"interleave/sim/stepwise/textbook"
	"interleave/txnproto"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/schedule"
	"interleave/txnproto/schedule/notation"
)

// An Input is a parsed text. Exactly one of Schedule, Exercise, Script and Tests is set. Running it does not change it.
type Input struct {
	Schedule *schedule.Schedule
	// Spans are the places of the schedule's operations in the text.
	Spans []notation.Span

	// Exercise is the part of an exercise's answer that depends on no protocol.
	Exercise *exercise.Answer

	Script *sessions.Script
	// Orders are the interleavings to run: those that the script specifies, or otherwise all.
	Orders [][]int

	Tests *repcrec.File
}

// ErrNoOperations is the error of Read for an empty schedule.
var ErrNoOperations = errors.New("schedule: no operations: want a schedule such as 'r1(x) w2(x) c1 c2'")

// Read parses a text of the kind that Detect has found. file is its name in the errors of SQL sessions.
func Read(file, text string, kind Kind) (*Input, error) {
	switch kind {
	case Textbook:
		return readTextbook(text)
	case RepCRec:
		tests, err := repcrec.Parse(text)
		if err != nil {
			return nil, err
		}
		return &Input{Tests: tests}, nil
	case Sessions:
		return readSessions(file, text)
	default:
		panic("course: unknown kind of input")
	}
}

func readTextbook(text string) (*Input, error) {
	switch s, e, spans, err := schedule.ParseExercise(text); {
	case err != nil:
		return nil, err
	case e != nil:
		return &Input{Exercise: exercise.New(e)}, nil
	case len(s.Ops) == 0:
		return nil, ErrNoOperations
	default:
		return &Input{Schedule: s, Spans: spans}, nil
	}
}

func readSessions(file, text string) (*Input, error) {
	script, err := sessions.Parse(file, text)
	if err != nil {
		return nil, err
	}
	orders := script.Orders
	if len(orders) == 0 {
		if orders, err = script.AllOrders(); err != nil {
			return nil, err
		}
	}
	return &Input{Script: script, Orders: orders}, nil
}

// Options say how an input is run, and what the run records.
type Options struct {
	// Params are the values of the protocol's parameters, by name. RepCRec tests have none.
	Params map[string]string
	// Retry restarts the aborted transactions of a schedule.
	Retry bool
	// Explain keeps the controller's state as text, and State as typed values. SQL sessions have neither.
	Explain, State bool
	// Protocols is the number of protocols whose executions the caller keeps, if it exceeds 1. It counts towards the
	// memory limit of SQL sessions.
	Protocols int
}

// An Execution is an input as one protocol has run it. Only the fields for the input's kind are set.
type Execution struct {
	// A schedule has Textbook if textbooks give rules for the protocol, and Simulated unless only they do.
	Textbook  *textbook.Result
	Simulated *stepwise.Result
	// Exercise is the input's answer with one run.
	Exercise *exercise.Answer
	// Interleavings has a result for each of Input.Orders.
	Interleavings []*sessions.Result
	Tests         []*repcrec.Result
}

// Run runs the input under one protocol.
func (in *Input) Run(protocol string, opt Options) (x Execution, err error) {
	switch {
	case in.Schedule != nil:
		x.Textbook = textbook.Run(protocol, in.Schedule, textbook.Options{Explain: opt.Explain, State: opt.State})
		if protocol != textbook.CommitBit {
			x.Simulated, err = stepwise.Run(protocol, opt.Params, in.Schedule, stepwise.Options{Retry: opt.Retry, Explain: opt.Explain, State: opt.State})
		}
	case in.Exercise != nil:
		x.Exercise = new(*in.Exercise)
		err = x.Exercise.Run(protocol, exercise.Options{Param: opt.Params, Explain: opt.Explain, State: opt.State})
	case in.Tests != nil:
		x.Tests, err = in.Tests.Run([]string{protocol}, repcrec.Options{Explain: opt.Explain, State: opt.State})
	default:
		x.Interleavings, err = in.Script.RunOrders(protocol, opt.Params, in.Orders, max(opt.Protocols, 1))
	}
	return x, err
}

// Protocols returns the protocols among which a user chooses for the input.
func (in *Input) Protocols() []string {
	switch {
	case in.Schedule != nil:
		return ScheduleProtocols()
	case in.Exercise != nil:
		return exercise.Protocols(in.Exercise.Exercise().Kind)
	case in.Tests != nil:
		return repcrec.Protocols()
	default:
		return SessionProtocols()
	}
}

// ScheduleProtocols returns the simulated protocols, and the rules that only textbooks have. A schedule also runs under
// the production systems, but only on request.
func ScheduleProtocols() []string {
	var names []string
	for _, p := range txnproto.Protocols() {
		names = append(names, p.Name)
	}
	return slices.Insert(names, slices.Index(names, "to-thomas")+1, textbook.CommitBit)
}

// SessionProtocols returns the protocols that support interactive transactions. The first is the default.
func SessionProtocols() []string {
	names := []string{"postgres"}
	for _, p := range txnproto.Protocols() {
		if !execmode.Of(p).NeedsAccessSet() && p.Name != names[0] {
			names = append(names, p.Name)
		}
	}
	return names
}
