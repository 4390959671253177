// Package conformance tests a commit protocol, an executor or a whole system on the cluster, with a
// fault at every step of a commit. It is systematic where package sim/fuzz is random; use both.
//
// Two clients run conflicting transactions on three shards. A message and an fsync each take one
// step of 10 ms, and nothing else takes time. The clients commit at shards s1 and s2, if they write
// there, so s3 is mostly a participant. The leader of s1 or s3 crashes halfway through each step of the
// first transactions, under each of several controllers that need different things from a commit
// protocol. The controllers share the steps of the other faults: both crashes, a partition, a client's
// death, loss and duplication. The leader of s3 also crashes at each step of an abort.
//
// An executor or a system has one controller, which meets every fault at every step. Each type of
// service crashes too, as does the timestamp oracle. Further runs without faults test the controller on
// hot rows, and with scans and inserts. A system with fewer shards omits the faults of those that it lacks.
//
// A run must pass all checks of docs/reference/checks.md, which include that every branch and coordination
// ends, and must leave no kept record behind.
package conformance

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"interleave/internal/base/parts"
	"interleave/internal/base/shell"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// Options adapts the suite. The zero value runs all of it.
type Options struct {
	// Short runs only the first controller that the protocol accepts, and only crashes of s1.
	Short bool
	// Settings are added to every run, as words of the form NAME=VALUE. For example,
	// "param=one-phase=false" tests a system with another value of a parameter.
	Settings string
}

// Run tests the registered commit protocol of that name, and skips the settings that it refuses. At
// the first failure, it fails t with the step and a command that reproduces it.
//
// The simulations run in this process. They are faster if TestMain calls sim.TuneProcess.
func Run(t testing.TB, name string, o Options) {
	t.Helper()
	commitSuite(name, o).test(t)
}

// RunSystem is Run for a registered protocol with a commit.System. The settings that the system fixes
// replace those of the suite.
func RunSystem(t testing.TB, protocol string, o Options) {
	t.Helper()
	if p, ok := txnproto.ProtocolNamed(protocol); ok && p.System == nil {
		t.Fatalf("conformance: protocol %s has no System: test it with package txnproto/conformance", protocol)
	} else if ok && p.New == nil {
		t.Fatalf("conformance: protocol %s runs only under full replication, where nodes cannot crash: test it with package sim/fuzz", protocol)
	} else if ok && p.Leaderless {
		t.Fatalf("conformance: protocol %s is leaderless, so its nodes cannot restart: test it with package sim/fuzz", protocol)
	}
	protocolSuite(protocol, "", o).test(t)
}

// RunExecutor is Run for the commit.Executor of a registered controller, which must be Sequenced.
func RunExecutor(t testing.TB, controller string, o Options) {
	t.Helper()
	if p, ok := txnproto.ProtocolNamed(controller); ok && !p.Sequenced {
		t.Fatalf("conformance: protocol %s is not Sequenced, so it has no executor", controller)
	}
	protocolSuite(controller, "logic=node", o).test(t)
}

type suite struct {
	Options
	name      string
	settings  []string // each is swept
	faultless []string // the workloads that run without faults

	runs, accepted int
	skipped        []string
}

// commitSuite tests a commit protocol under several controllers.
func commitSuite(name string, o Options) *suite {
	s := &suite{Options: o, name: name, faultless: []string{contended}}
	for _, controller := range controllers {
		s.settings = append(s.settings, "commit="+name+" "+controller)
	}
	return s
}

// protocolSuite tests a controller together with its own way to commit.
func protocolSuite(name, setting string, o Options) *suite {
	return &suite{Options: o, name: name, settings: []string{"protocol=" + name + " " + setting}, faultless: []string{contended, hotRows, ranges}}
}

func (s *suite) test(t testing.TB) {
	t.Helper()
	if err := s.run(t.Context()); err != nil {
		t.Fatalf("conformance: %v", err)
	}
	for _, why := range s.skipped {
		t.Logf("skipped: %s", why)
	}
	t.Logf("%s: %d runs passed under %d of %d settings", s.name, s.runs, s.accepted, len(s.settings))
}

func (s *suite) run(ctx context.Context) error {
	for _, setting := range s.settings {
		if s.Short && s.accepted > 0 {
			break
		}
		err := s.sweep(ctx, setting+" "+s.Settings)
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
	subject, err := expand("distribution=uniform " + setting)
	if err != nil {
		return err
	}
	base := clusterFor(&subject) + " " + setting
	alone, err := s.simulate(ctx, base+" "+oneCommit)
	if err != nil {
		return fmt.Errorf("one transaction without faults: %w", err)
	}
	for _, workload := range s.faultless {
		if _, err := s.simulate(ctx, base+" "+workload); err != nil {
			return fmt.Errorf("without faults: %w", err)
		}
	}
	for _, f := range faultsOf(&subject, stepsOf(alone)) {
		stride := f.stride
		if len(s.settings) == 1 {
			stride = 1
		}
		for step := f.first + s.accepted%stride; step <= f.last; step += stride {
			if _, err := s.simulate(ctx, base+" "+faulty+" fault="+f.planAt(step)); err != nil {
				return fmt.Errorf("%s in step %d of %d: %w", f.name, step, f.last, err)
			}
		}
		if s.Short {
			break
		}
	}
	return nil
}

// expand returns the run with the given settings, which are words of the form NAME=VALUE.
func expand(settings string) (spec.Run, error) {
	all := spec.New()
	for word := range strings.FieldsSeq(settings) {
		name, value, _ := strings.Cut(word, "=")
		if err := all.Set(name, value); err != nil {
			return spec.Run{}, err
		}
	}
	runs, err := all.Expand()
	if err != nil {
		return spec.Run{}, err
	}
	if len(runs) > 1 {
		return spec.Run{}, fmt.Errorf("the settings %q make %d runs: want one value for each", settings, len(runs))
	}
	return runs[0], nil
}

// simulate runs and judges the settings.
func (s *suite) simulate(ctx context.Context, settings string) (*reports.Result, error) {
	run, err := expand(settings)
	if err != nil {
		return nil, err
	}
	s.runs++
	result, err := runRecovering(ctx, run)
	if err == nil {
		err = s.judge(result)
	}
	if err != nil {
		return nil, fmt.Errorf("%w\nreproduce it with your build of simulate:\n%s", err, shell.Requote(run.Command()))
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
	if leak, found := note.Find(r.NoteDetails, finding.LeakedRecord); found {
		return errors.New(leak.Text)
	}
	if r.Committed == 0 {
		return errors.New("no transaction committed")
	}
	return nil
}
