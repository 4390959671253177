package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"interleave/course/sessions"
	here "interleave/workloads/sql"
)

// replays is how often a difference must recur before it is attributed to the simulator and not to
// a race on the server. It counts as a difference either way.
const replays = 2

const serverVaries = "the server's result varies between runs"

// survey compares schedules, each in the order in which the server can run it.
type survey struct {
	*target
	shrinkDir string // "": do not shrink
	tally     tally
}

// trial is the comparison of one schedule.
type trial struct {
	played     schedule // in the order that the server ran it
	server     *sessions.Result
	refusal    error
	difference *difference
}

func (s *survey) try(ctx context.Context, c schedule) (t trial, err error) {
	if t.played, t.server, err = s.playSchedule(ctx, s.source, s.given, c); err != nil {
		return t, err
	}
	simulated, err := s.simulateSchedule(t.played)
	switch {
	case isRefusal(err):
		t.refusal = err
	case err != nil:
		t.difference = &difference{"simulator failure", "the end", "ok", err.Error()}
	default:
		t.difference = firstDifference(t.server, simulated)
	}
	return t, nil
}

// simulateSchedule returns a panic as an error, so that its schedule is reported and shrunk.
func (s *survey) simulateSchedule(c schedule) (r *sessions.Result, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("panic: %v", p)
		}
	}()
	script, err := sessions.Parse("schedule", c.String())
	if err != nil {
		return nil, err
	}
	return s.simulate(script, script.Orders[0])
}

// isRefusal reports whether the simulator declined to run a script because of its SQL.
func isRefusal(err error) bool {
	e, ok := errors.AsType[*here.Error](err)
	return ok && (e.Code == here.NotSupported || e.Code == here.SyntaxError)
}

// check compares one schedule, counts it and reports it unless it is identical.
func (s *survey) check(ctx context.Context, name string, c schedule) error {
	t, err := s.try(ctx, c)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	if slices.ContainsFunc(t.server.Events, func(e sessions.Event) bool { return e.Waits }) {
		s.tally.withWaits++
	}
	switch {
	case t.refusal != nil:
		s.tally.refused++
		fmt.Printf("r  %s: %v\n", name, t.refusal)
	case t.difference == nil:
		s.tally.identical++
	default:
		return s.report(ctx, name, t)
	}
	return nil
}

func (s *survey) report(ctx context.Context, name string, t trial) error {
	symptom := t.difference.symptom
	// recurs keeps the last trial that showed the symptom in t.
	recurs := func(c schedule) bool {
		var next trial
		for range replays {
			var err error
			if next, err = s.try(ctx, c); err != nil || next.difference == nil || next.difference.symptom != symptom {
				return false
			}
		}
		t = next
		return true
	}
	if !recurs(t.played) {
		symptom = serverVaries
	} else if s.shrinkDir != "" {
		shrink(t.played, func(c schedule) bool { return s.valid(c) && recurs(c) })
	}
	s.tally.addDifference(symptom)
	fmt.Printf("!  %s: %s\n%s", name, symptom, t.difference.comment())
	if s.shrinkDir == "" {
		return nil
	}
	file := name + ".sql"
	header := fmt.Sprintf("-- Symptom: %s\n-- Replay: %s -replay FILE\n-- Server: %s\n", symptom, s.command, s.version)
	return os.WriteFile(filepath.Join(s.shrinkDir, file), []byte(header+t.difference.comment()+t.played.String()), 0o666)
}

// valid rejects, without a round trip to the server, a reduction that has lost a table it uses.
func (s *survey) valid(c schedule) bool {
	r, err := s.simulateSchedule(c)
	return err != nil || r.Mistake() == nil
}
