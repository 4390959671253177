// Package conformance tests a commit protocol on the whole cluster, with a fault at every step of a
// commit. It is systematic where package sim/fuzz is random; use both.
//
// Two clients run conflicting transactions on three shards. A message and an fsync each take one
// step of 10 ms, and nothing else takes time. The clients commit at shards s1 and s2, if they write
// there, so s3 is mostly a participant. The leader of s1 or s3 crashes halfway through each step of the
// first transactions, under each of several controllers that need different things from a commit
// protocol. The controllers share the steps of the other faults: both crashes, a partition, a client's
// death, loss and duplication. The leader of s3 also crashes at each step of an abort.
//
// A run must pass all checks of docs/results.md, which include that every branch and coordination
// ends, and must leave no kept record behind. For a protocol of another module, a failed cost check is
// logged as a warning.
package conformance

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"interleave/internal/base/note"
	"interleave/internal/base/parts"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// Options adapts the suite. The zero value runs all of it.
type Options struct {
	// Short runs only the first controller that the protocol accepts, and only crashes of s1.
	Short bool
}

// Run tests the registered commit protocol of that name, and skips the settings that it refuses. At
// the first failure, it fails t with the step and a command that reproduces it.
//
// The simulations run in this process, with the side effects described at sim.Run.
func Run(t testing.TB, name string, o Options) {
	t.Helper()
	s := suite{Options: o, name: name}
	if err := s.run(t.Context()); err != nil {
		t.Fatalf("conformance: %v", err)
	}
	for _, why := range s.skipped {
		t.Logf("skipped: %s", why)
	}
	if s.warning != "" {
		t.Logf("WARNING: the cost check failed: %s", s.warning)
	}
	t.Logf("%s: %d runs passed under %d of %d settings", name, s.runs, s.accepted, len(settings))
}

type suite struct {
	Options
	name           string
	runs, accepted int
	skipped        []string
	warning        string // the first of the cost check
}

func (s *suite) run(ctx context.Context) error {
	for _, setting := range settings {
		if s.Short && s.accepted > 0 {
			break
		}
		err := s.sweep(ctx, setting)
		if refusal, ok := errors.AsType[*parts.IncompatibleError](err); ok {
			s.skipped = append(s.skipped, refusal.Error())
			continue
		}
		if err != nil {
			return err
		}
		s.accepted++
	}
	if s.accepted == 0 {
		return fmt.Errorf("%s refuses every setting: %s", s.name, s.skipped[0])
	}
	return nil
}

// sweep runs one setting without faults, and then with each fault at each step.
func (s *suite) sweep(ctx context.Context, setting string) error {
	base := cluster + " commit=" + s.name + " " + setting
	alone, err := s.simulate(ctx, base+" "+oneCommit)
	if err != nil {
		return fmt.Errorf("one transaction without faults: %w", err)
	}
	if _, err := s.simulate(ctx, base+" "+contended); err != nil {
		return fmt.Errorf("without faults: %w", err)
	}
	steps := stepsOf(alone)
	for _, f := range faults {
		for step := 1 + s.accepted%f.stride; step <= steps; step += f.stride {
			if _, err := s.simulate(ctx, base+" "+faulty+" fault="+f.planAt(step)); err != nil {
				return fmt.Errorf("%s in step %d of %d: %w", f.name, step, steps, err)
			}
		}
		if s.Short {
			return nil
		}
	}
	for step := firstAbortStep; step <= lastAbortStep; step++ {
		if _, err := s.simulate(ctx, base+" "+faulty+" fault="+duringAbort.planAt(step)); err != nil {
			return fmt.Errorf("%s in step %d: %w", duringAbort.name, step, err)
		}
	}
	return nil
}

// simulate runs and judges the settings, which are words of the form NAME=VALUE.
func (s *suite) simulate(ctx context.Context, settings string) (*reports.Result, error) {
	all := spec.New()
	for word := range strings.FieldsSeq(settings) {
		name, value, _ := strings.Cut(word, "=")
		if err := all.Set(name, value); err != nil {
			return nil, err
		}
	}
	runs, err := all.Expand()
	if err != nil {
		return nil, err
	}
	s.runs++
	result, err := runRecovering(ctx, runs[0])
	if err == nil {
		err = s.judge(result)
	}
	if err != nil {
		return nil, fmt.Errorf("%w\nreproduce it with your build of simulate:\n%s", err, runs[0].Command())
	}
	return result, nil
}

func runRecovering(ctx context.Context, run spec.Run) (result *reports.Result, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("panic: %v", p)
		}
	}()
	return sim.Run(ctx, run, sim.Options{})
}

func (s *suite) judge(r *reports.Result) error {
	if r.Verdict != reports.VerdictOK {
		return fmt.Errorf("%s: %s", r.Verdict, r.Why)
	}
	for _, c := range r.Checks {
		if c.Status == reports.CheckWarning && s.warning == "" {
			s.warning = c.Detail + "\n" + r.Command
		}
	}
	if leak, found := note.Find(r.TypedNotes(), note.LeakedRecord); found {
		return errors.New(leak.Text)
	}
	if r.Committed == 0 {
		return errors.New("no transaction committed")
	}
	return nil
}
