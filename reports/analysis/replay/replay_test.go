package replay

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/fault"
	"interleave/nodes/runevent"
	"interleave/txnproto"
)

// In these tests, s1 coordinates T1 and s2 takes part in it. Times have no unit.
var (
	s1n1, s1n2 = runevent.Replica{Shard: 0, Node: 0}, runevent.Replica{Shard: 0, Node: 1}
	s2n2, s2n3 = runevent.Replica{Shard: 1, Node: 1}, runevent.Replica{Shard: 1, Node: 2}
	twoShards  = runevent.Cluster{Nodes: 4, Replicas: [][]txnproto.NodeID{{0, 1, 2}, {2, 0, 1}}}
)

func at(t time.Duration, f runevent.Fact) runevent.Event { return runevent.Event{At: t, Fact: f} }

func started(id int, kind string, nodes ...txnproto.NodeID) runevent.FaultStarted {
	kinds := fault.Kinds()
	i := slices.IndexFunc(kinds, func(k *fault.Kind) bool { return k.Name == kind })
	return runevent.FaultStarted{ID: id, Fault: fault.Fault{Kind: kinds[i]}, Nodes: nodes}
}

// decided reports a commit that was sent 5 earlier.
func decided(to, by runevent.Replica) runevent.DoubtEnded {
	return runevent.DoubtEnded{Replica: to, Txn: 1, Outcome: txnproto.Committed, By: by, SentAgo: 5}
}

// afterVote returns a recording of events, and of a vote for T1 at time 100.
func afterVote(events ...runevent.Event) *runevent.Recording {
	events = append(events,
		at(0, runevent.ServingBegan{Replica: s1n1, Term: 2}), at(0, runevent.ServingBegan{Replica: s2n3, Term: 2}),
		at(90, runevent.AttemptBegan{Txn: 1}), at(100, runevent.DoubtBegan{Replica: s2n3, Txn: 1}))
	slices.SortStableFunc(events, func(a, b runevent.Event) int { return int(a.At - b.At) })
	return &runevent.Recording{Cluster: twoShards, Events: events}
}

func TestDoubts(t *testing.T) {
	type events = []runevent.Event
	crashes := func(t time.Duration, r runevent.Replica, more ...runevent.Event) events {
		return append(events{at(t, started(0, "crash", r.Node)), at(t, runevent.ServingEnded{Replica: r, Term: 2})}, more...)
	}
	dropped := at(102, runevent.DoubtEnded{Replica: s2n3, Txn: 1})
	for _, c := range []struct {
		name   string
		events events
		end    time.Duration
		term   uint64 // of the resolver
		causes []int
	}{
		{"no fault", events{at(110, decided(s2n3, s1n1))}, 110, 2, nil},
		{"a follower crashes", events{at(102, started(0, "crash", 1)), at(110, decided(s2n3, s1n1))}, 110, 2, nil},
		{"the coordinator crashes after it has sent the decision", crashes(107, s1n1, at(110, decided(s2n3, s1n1))), 110, 2, nil},
		{"the coordinator was replaced before the vote", crashes(10, s1n1, at(50, runevent.ServingBegan{Replica: s1n2, Term: 3}), at(110, decided(s2n3, s1n2))), 110, 3, nil},
		{"the coordinator crashes", crashes(102, s1n1, at(500, runevent.ServingBegan{Replica: s1n2, Term: 3}), at(510, decided(s2n3, s1n2))), 510, 3, []int{0}},
		{"the coordinator stays down", crashes(102, s1n1), Never, 0, []int{0}},
		{"the participant pauses while the decision travels", events{at(107, started(0, "pause", 2)), at(110, decided(s2n3, s1n1))}, 110, 2, []int{0}},
		{"the participant is cut off while the decision travels", events{at(107, started(0, "partition", 2)), at(110, decided(s2n3, s1n1))}, 110, 2, nil},
		{"the participant's shard has no next leader", crashes(102, s2n3, dropped), Never, 0, []int{0}},
		{"its next leader has nothing to restore", crashes(102, s2n3, dropped, at(500, runevent.ServingBegan{Replica: s2n2, Term: 3})), 102, 0, []int{0}},
		{"its next leader restores the branch", crashes(102, s2n3, dropped, at(500, runevent.ServingBegan{Replica: s2n2, Term: 3}),
			at(500, runevent.DoubtBegan{Replica: s2n2, Txn: 1, Restored: true}), at(510, decided(s2n2, s1n1))), 510, 2, []int{0}},
		{"a slow follower delays the decision, and an uninvolved node does not", events{
			at(50, started(0, "slow-disk", 3)), at(50, started(1, "slow-disk", 1)),
			at(300, runevent.DecisionOverdue{Replica: s2n3, Txn: 1}), at(510, decided(s2n3, s1n1)),
		}, 510, 2, []int{1}},
	} {
		doubts := IntervalsOf(afterVote(c.events...)).Doubts
		if d := doubts[0]; len(doubts) != 1 || d.Span != (Span{100, c.end}) || d.Resolver.Term != c.term || !slices.Equal(d.Causes, c.causes) {
			t.Errorf("%s: got %+v, want one doubt until %d, resolved in term %d, with the causes %v", c.name, doubts, c.end, c.term, c.causes)
		}
	}
}

func TestElectionAfterAFault(t *testing.T) {
	type events = []runevent.Event
	for name, c := range map[string]struct {
		events events
		want   Election
	}{
		"the crash ends first":    {events{at(499, runevent.FaultEnded{})}, Election{0, Span{499, 500}}},
		"the election ends first": {events{at(501, runevent.FaultEnded{})}, Election{}},
		"the crash never ends":    {nil, Election{}},
		"the node crashes again": {
			events{at(200, runevent.FaultEnded{}), at(250, started(1, "crash", 0)), at(300, runevent.FaultEnded{ID: 1})},
			Election{0, Span{300, 500}},
		},
	} {
		failover := events{
			at(102, started(0, "crash", 0)), at(102, runevent.ServingEnded{Replica: s1n1, Term: 2}),
			at(500, runevent.ServingBegan{Replica: s1n2, Term: 3}), at(510, decided(s2n3, s1n2)),
		}
		var got Election
		if e := IntervalsOf(afterVote(append(failover, c.events...)...)).Doubts[0].Election; e != nil {
			got = *e
		}
		if got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}

func TestStateOfALog(t *testing.T) {
	entry := func(index, term uint64) runevent.EntryAppended {
		return runevent.EntryAppended{Replica: s1n2, Entry: runevent.Entry{Index: index, Term: term}}
	}
	r := &runevent.Recording{Cluster: twoShards, Events: []runevent.Event{
		at(1, entry(1, 1)), at(1, entry(2, 2)), at(1, runevent.LogSynced{Replica: s1n2, Index: 1}), at(1, runevent.CommitAdvanced{Replica: s1n2, Index: 2}),
		at(2, runevent.LogTruncated{Replica: s1n2, Last: 1, Crashed: true}),
		at(3, runevent.SnapshotInstalled{Replica: s1n2, Last: 9}), at(3, entry(10, 3)),
	}}
	for now, want := range [][4]uint64{{0, 0, 0, 0}, {2, 2, 1, 2}, {1, 1, 1, 1}, {1, 10, 1, 1}} {
		s := StateAt(r, time.Duration(now)).Of(s1n2)
		if got := [4]uint64{uint64(len(s.Log)), s.Last, s.Synced, s.Committed}; got != want {
			t.Errorf("at %d: entries, last, synced and committed are %v, want %v", now, got, want)
		}
	}
}
