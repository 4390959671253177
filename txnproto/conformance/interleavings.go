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
	if err == nil || isPanic(err) || !p.DropReadOnly && p.Reads == txnproto.ReadsAsked {
		return err
	}
	cautious := *p
	cautious.DropReadOnly, cautious.Reads = false, txnproto.ReadsAsked
	if exploreAs(&cautious, level, programs, shards, preemptions, nil) != nil {
		return err
	}
	return withHint(err, "read-only branches finish too early: this passes "+
		mockhost.Term(p, "with Protocol.DropReadOnly and Protocol.Reads unset", "without the declaration reads"))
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

// scenario is a set of programs that is too large for all interleavings. It is checked against the
// guaranteed level only.
type scenario struct {
	name     string
	shards   int // key k is on shard k mod shards
	programs []ops
}

// readOnlyAnomaly is from Fekete, O'Neil and O'Neil (2004). The writers alone are serializable.
//
//	r1(2) w2(2) c2 r3(1) r3(2) c3 w1(1) c1
var readOnlyAnomaly = []ops{{read(2), write(1)}, {write(2)}, {read(1), read(2)}}

// indirectRead has T3 miss T1's write but see T2's, which depends on it.
//
//	r3(1) w1(1) c1 r2(1) w2(2) c2 r3(2) c3
var indirectRead = []ops{{write(1)}, {read(1), write(2)}, {read(1), read(2)}}

// scenarioPreemptions lets all other transactions run in the middle of one.
const scenarioPreemptions = 1

var scenarios = []scenario{
	{"the read-only anomaly", 1, readOnlyAnomaly},
	{"the read-only anomaly", 2, readOnlyAnomaly},
	{"an indirect read", 2, indirectRead},
	{"write skew of three", 1, []ops{{read(0), write(1)}, {read(1), write(2)}, {read(2), write(0)}}},
	// T2 and T3 both wait for T1, and only one of them may proceed when it ends.
	{"two waiters for one row", 1, []ops{{write(1)}, {read(1), read(2)}, {write(1), write(2)}}},
	// T2 has only read on the shard of key 1, and must hold it while it waits for T1 elsewhere. T1's
	// second operation is for protocols that release a lock only when the transaction has moved on.
	{"a read-only participant", 2, []ops{{write(2), read(4), write(1)}, {read(2), read(1), write(0)}}},
	{"a reader of a long writer", 2, []ops{{write(2), write(0), write(1)}, {read(2), read(1)}}},
}
