package conformance

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"interleave/internal/base/protofile"
	"interleave/internal/base/userbug"
	"interleave/internal/check/property"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/txnproto/internal/mockhost"
)

// explorer searches random schedules with the freedoms that the engine has under a protocol's declarations.
type explorer struct {
	p     *txnproto.Protocol
	level history.Level
}

func (x explorer) freedoms() mockhost.Freedoms {
	params, _ := txnproto.NewParams(x.p.Name, x.p.Params, nil) // The defaults are valid.
	p := x.p.Under(params)
	return mockhost.Freedoms{
		Scans: protofile.Scans(p.Name), Buffering: p.Writes != txnproto.WritesImmediate, ReadOnly: p.TellReadOnly,
		LeaderChanges: !p.Sequenced && protofile.Recovers(p.Name), // A sequenced transaction is never in doubt.
	}
}

// search returns the first failure, shrunk.
func (x explorer) search(s property.Search, leaderChanges bool) error {
	f := x.freedoms()
	f.LeaderChanges = leaderChanges
	random := rng.Seed(s.Seed).Stream(fmt.Sprint("schedules/", leaderChanges))
	recovered := 0
	for range s.Schedules {
		userbug.Beat()
		programs, odds := mockhost.DrawSchedule(random, f)
		e := mockhost.NewExecution(x.p, programs)
		if err := x.judge(e, func() error { return e.RunAtRandom(odds) }); err != nil {
			return x.explain(e, err)
		}
		recovered += e.Recovered
	}
	if leaderChanges && recovered == 0 {
		return notExercised("no prepared transaction met a new leader")
	}
	return nil
}

// judge executes e with run, and checks it.
func (x explorer) judge(e *mockhost.Execution, run func() error) error {
	return guarded(func() error {
		if err := run(); err != nil {
			return err
		}
		_, err := verify(e.Driver, x.level)
		return cmp.Or(err, e.CheckWriters())
	})
}

func (x explorer) replay(s mockhost.Schedule) (*mockhost.Execution, error) {
	userbug.Beat()
	e := mockhost.NewExecution(x.p, s)
	return e, x.judge(e, e.Run)
}

// maxShrinkSteps limits the steps that all candidates for a smaller failure take together.
const maxShrinkSteps = 500_000

// explain shrinks a failure, and says which freedoms of the engine it needs.
func (x explorer) explain(failed *mockhost.Execution, failure error) error {
	hangs, spent := isHang(failure), 0
	mockhost.Shrink(failed.Schedule(), func(candidate mockhost.Schedule) bool {
		if hangs || spent > maxShrinkSteps { // Each repetition of a hang takes seconds.
			return false
		}
		e, err := x.replay(candidate)
		hangs, spent = isHang(err), spent+e.Length()
		if err == nil || hangs || classOf(err) != classOf(failure) {
			return false
		}
		failed, failure = e, err
		return true
	})
	s := failed.Schedule()
	if !hangs {
		for _, hint := range x.hints(s) {
			failure = fmt.Errorf("%w\n%s", failure, hint)
		}
	}
	return &replayError{replay{steps: s.String(), onCluster: true}, failure}
}

func isHang(err error) bool {
	bug, ok := errors.AsType[*userbug.Error](err)
	return ok && bug.Hang
}

// classOf tells failures apart, so that shrinking does not slip from one bug to another.
func classOf(err error) int {
	return slices.Index([]bool{
		isPanic(err), errors.As(err, new(anomalyError)), errors.Is(err, mockhost.ErrFalseDeadlock), errors.Is(err, mockhost.ErrUnorderedWrites),
	}, true)
}

// hints explains what is left in a shrunk schedule, beyond the steps of a textbook.
func (x explorer) hints(s mockhost.Schedule) (hints []string) {
	add := func(applies bool, inGo, inFile string) {
		if applies {
			hints = append(hints, mockhost.Term(x.p, inGo, cmp.Or(inFile, inGo)))
		}
	}
	add(s.Shards > 1, "The shards s1, s2, … have the keys in turn, and a controller each.", "")
	add(s.Buffered, "Writes arrive with the commit, as Protocol.Writes allows, so one shard can prepare before another has seen its writes.",
		"Writes arrive with the commit, as the declaration writes allows, so one shard can prepare before another has seen its writes.")
	add(s.ReadOnly, "It fails with declared read-only transactions.", "")
	add(s.Has(mockhost.StepInstall), "The writes of a prepared transaction can be read before its "+finishOf(x.p)+".", "")
	add(s.Has(mockhost.StepLeader), "A new leader has lost all state: see txnproto.Recoverer and Host.NewestTS.",
		"A new leader has lost all state: see recover, horizon and reset.")
	if cautious := withoutReadShortcuts(x.p); cautious != nil && !s.Has(mockhost.StepLeader) { // Without them, a new leader aborts more.
		_, err := explorer{cautious, x.level}.replay(s)
		add(err == nil, readShortcutHint(x.p), "")
	}
	return hints
}
