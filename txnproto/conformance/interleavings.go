package conformance

import (
	"errors"
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/txnproto/internal/mockhost"
)

// explore is exploreAs, but says if a failure is due to the shortcuts that p declares for reads.
func explore(p *txnproto.Protocol, level history.Level, programs []ops, shards, preemptions int, visit visitor) error {
	err := exploreAs(p, level, programs, shards, preemptions, visit)
	cautious := withoutReadShortcuts(p)
	if err == nil || isPanic(err) || cautious == nil || exploreAs(cautious, level, programs, shards, preemptions, nil) != nil {
		return err
	}
	return withHint(err, readShortcutHint(p))
}

// withoutReadShortcuts returns nil if p declares none.
func withoutReadShortcuts(p *txnproto.Protocol) *txnproto.Protocol {
	if !p.DropReadOnly && p.Reads == txnproto.ReadsAsked {
		return nil
	}
	cautious := *p
	cautious.DropReadOnly, cautious.Reads = false, txnproto.ReadsAsked
	return &cautious
}

func readShortcutHint(p *txnproto.Protocol) string {
	return "read-only branches finish too early: this passes " +
		mockhost.Term(p, "with Protocol.DropReadOnly and Protocol.Reads unset", "without the declaration reads")
}

// withHint puts a line before the description of a failure.
func withHint(err error, hint string) error {
	if failed, ok := errors.AsType[*mockhost.RunError](err); ok {
		return &mockhost.RunError{Run: failed.Run, Err: fmt.Errorf("%s\n%w", hint, failed.Err)}
	}
	return fmt.Errorf("%s\n%w", hint, err)
}

// visitor receives the checker's result for an interleaving that has passed.
type visitor func(mockhost.Run, *history.Result)

// exploreAs verifies the interleavings of programs; visit may be nil. A protocol that treats
// declared read-only transactions differently is explored both ways.
func exploreAs(p *txnproto.Protocol, level history.Level, programs []ops, shards, preemptions int, visit visitor) error {
	c := mockhost.Config{
		Protocol: p, Shards: shards, Keys: 6, Present: []txnproto.Key{0, 1, 2, 5},
		LateBegin: true, ParallelPrepare: true, MaxPreemptions: preemptions,
	}
	commits := false
	check := func(r mockhost.Run) error {
		commits = commits || len(r.History) > 0
		res, err := verify(r.Driver, level)
		if err == nil && visit != nil {
			visit(r, res)
		}
		return err
	}
	if err := guarded(func() error { _, err := mockhost.Explore(c, programs, check); return err }); err != nil {
		return preferSchedule(err, c, programs, level)
	}
	if !commits {
		return errors.New("no transaction commits in any interleaving")
	}
	if c.DeclareReadOnly = p.TellReadOnly && slices.ContainsFunc(programs, onlyReads); c.DeclareReadOnly {
		if _, err := mockhost.Explore(c, programs, check); err != nil {
			return withHint(err, "with declared read-only transactions:")
		}
	}
	return nil
}

// preferSchedule returns a failure of programs that the command "simulate schedule" can show, if there is one, and
// otherwise first, which is the failure that Explore has found.
func preferSchedule(first error, c mockhost.Config, programs []ops, level history.Level) error {
	if c.Shards > 1 || hasSchedule(first) {
		return first
	}
	check := func(r mockhost.Run) error {
		if r.Notation() == "" {
			return nil
		}
		_, err := verify(r.Driver, level)
		return err
	}
	err := guarded(func() error { _, err := mockhost.ExploreSchedules(c, programs, check); return err })
	if hasSchedule(err) {
		return err
	}
	return first
}

func hasSchedule(err error) bool {
	failed, ok := errors.AsType[*mockhost.RunError](err)
	return ok && failed.Run.Notation() != ""
}

func onlyReads(program ops) bool {
	return !slices.ContainsFunc(program, func(op txnproto.Op) bool { return op.Kind != txnproto.Read && op.Kind != txnproto.Scan })
}

// exploreAnomaly checks a's programs. If p lists anomalies, a must occur exactly if it is listed.
// Otherwise only the guaranteed level binds p: the list is optional.
func exploreAnomaly(p *txnproto.Protocol, level history.Level, a *Anomaly, shards, preemptions int) error {
	example := ""
	err := explore(p, level, a.Programs, shards, preemptions, func(r mockhost.Run, res *history.Result) {
		for i := range res.Anomalies {
			if example == "" && kindOf(&res.Anomalies[i]) == a.Kind {
				example = r.Trace()
			}
		}
	})
	switch listed := slices.Contains(p.Anomalies, a.Name); {
	case err != nil:
		return err
	case listed && example == "":
		return fmt.Errorf("%q is in Protocol.Anomalies, but occurs in no interleaving", a.Name)
	case !listed && example != "" && len(p.Anomalies) > 0:
		return fmt.Errorf("%q is not in Protocol.Anomalies, but occurs in the schedule %s", a.Name, example)
	}
	return nil
}
