// Package replay interprets the events of a run. [State] is the cluster at one time, and [Intervals] joins the events
// that begin and end the same thing.
package replay

import (
	"math"
	"slices"
	"time"

	"interleave/nodes/runevent"
	"interleave/txnproto"
)

// Never is the time of something that has not happened when the recording ends.
const Never = time.Duration(math.MaxInt64)

// Span is an interval of time. End can be Never.
type Span struct{ Begin, End time.Duration }

func (s Span) overlaps(t Span) bool { return s.Begin <= t.End && t.Begin < s.End }

// Intervals is what lasts in a run. Each list is in the order in which its elements began.
type Intervals struct {
	Faults      []Fault   // by ID
	Messages    []Message // by ID, less 1
	Attempts    []Attempt
	Leaderships []Leadership
	Waits       []Wait
	Doubts      []Doubt
}

// Fault is a fault while it is in effect.
type Fault struct {
	runevent.FaultStarted
	Span
}

// Message lasts from its departure until it arrives or is lost.
type Message struct {
	runevent.MessageSent
	Span
	Loss runevent.Loss // empty unless it was lost
}

// Attempt lasts until its client learns the outcome.
type Attempt struct {
	runevent.AttemptBegan
	Span
	Outcome  txnproto.Outcome // Undecided if the client never learned it
	Reason   txnproto.AbortReason
	Accesses []runevent.Access // in the order in which they were first sent
	// Coordinator is the shard that the client asked to commit, or -1. CommitAt is when it first asked, or Never.
	Coordinator txnproto.ShardID
	CommitAt    time.Duration
}

// Leadership lasts from a won election until the leader crashes or steps down. It can overlap the next one, because a
// paused leader steps down only when it resumes. In the recording of one request, it begins when the leader serves.
type Leadership struct {
	runevent.Replica
	Term uint64
	Span
	Serving time.Duration // when it started to serve, or Never
}

// Wait is an interval in which an attempt waits for the same others.
type Wait struct {
	runevent.WaitBegan
	Span
	Granted bool // it ended with a grant
}

// Attempt returns the attempt txn, or nil.
func (in *Intervals) Attempt(txn txnproto.TxnID) *Attempt {
	i, ok := slices.BinarySearchFunc(in.Attempts, txn, func(a Attempt, txn txnproto.TxnID) int { return int(a.Txn) - int(txn) })
	if !ok {
		return nil
	}
	return &in.Attempts[i]
}

// IntervalsOf returns the intervals of a recording.
func IntervalsOf(r *runevent.Recording) *Intervals {
	j := joiner{leading: map[runevent.Replica]int{}, waiting: map[branch]int{}, doubting: map[branch]int{}}
	for _, e := range r.Events {
		j.add(e.At, e.Fact)
	}
	for i := range j.Doubts {
		j.complete(&j.Doubts[i], r.Replicas)
	}
	return &j.Intervals
}

// branch is the part of an attempt at a replica.
type branch struct {
	runevent.Replica
	txn txnproto.TxnID
}

// joiner builds Intervals. Its maps hold the indexes of the intervals that may continue.
type joiner struct {
	Intervals
	leading  map[runevent.Replica]int
	waiting  map[branch]int
	doubting map[branch]int // without the node, since a doubt passes from leader to leader
}

func (j *joiner) add(at time.Duration, f runevent.Fact) {
	open := Span{at, Never}
	switch f := f.(type) {
	case runevent.FaultStarted:
		j.Faults = append(j.Faults, Fault{f, open})
	case runevent.FaultEnded:
		j.Faults[f.ID].End = at
	case runevent.AttemptBegan:
		j.Attempts = append(j.Attempts, Attempt{AttemptBegan: f, Span: open, Coordinator: -1, CommitAt: Never})
	case runevent.AttemptEnded:
		a := j.Attempt(f.Txn)
		a.End, a.Outcome, a.Reason = at, f.Outcome, f.Reason
	case runevent.MessageSent:
		j.send(at, f)
	case runevent.MessageArrived:
		j.Messages[f.ID-1].End = at
	case runevent.MessageLost:
		m := &j.Messages[f.ID-1]
		m.End, m.Loss = max(at, m.Begin), f.Loss
	case runevent.RoleChanged:
		if f.Role == runevent.Leader {
			j.lead(f.Replica, f.Term, at)
		} else {
			j.stepDown(f.Replica, at)
		}
	case runevent.ServingBegan:
		j.lead(f.Replica, f.Term, at).Serving = at
	case runevent.ServingEnded:
		j.stepDown(f.Replica, at)
	case runevent.WaitBegan:
		j.endWait(branch{f.Replica, f.Txn}, at, false)
		j.waiting[branch{f.Replica, f.Txn}] = len(j.Waits)
		j.Waits = append(j.Waits, Wait{WaitBegan: f, Span: open})
	case runevent.WaitEnded:
		j.endWait(branch{f.Replica, f.Txn}, at, f.Granted)
	case runevent.DoubtBegan:
		j.beginDoubt(at, f)
	case runevent.DecisionOverdue:
		j.doubt(f.Shard, f.Txn).Overdue = true
	case runevent.DoubtEnded:
		j.endDoubt(at, f)
	}
}

func (j *joiner) send(at time.Duration, m runevent.MessageSent) {
	j.Messages = append(j.Messages, Message{MessageSent: m, Span: Span{at + m.Delay, Never}})
	a := j.Attempt(m.Txn)
	if a == nil {
		return
	}
	for _, access := range m.Accesses {
		if !slices.Contains(a.Accesses, access) {
			a.Accesses = append(a.Accesses, access)
		}
	}
	if m.Kind == runevent.CommitRequest && a.CommitAt == Never {
		a.Coordinator, a.CommitAt = m.To.Shard, at
	}
}

// lead returns the leadership of a replica in a term, which begins now unless it is in progress.
func (j *joiner) lead(r runevent.Replica, term uint64, at time.Duration) *Leadership {
	if i, ok := j.leading[r]; !ok || j.Leaderships[i].Term != term {
		j.stepDown(r, at)
		j.leading[r] = len(j.Leaderships)
		j.Leaderships = append(j.Leaderships, Leadership{r, term, Span{at, Never}, Never})
	}
	return &j.Leaderships[j.leading[r]]
}

func (j *joiner) stepDown(r runevent.Replica, at time.Duration) {
	if i, ok := j.leading[r]; ok {
		j.Leaderships[i].End = at
		delete(j.leading, r)
	}
}

func (j *joiner) endWait(b branch, at time.Duration, granted bool) {
	if i, ok := j.waiting[b]; ok {
		j.Waits[i].End, j.Waits[i].Granted = at, granted
		delete(j.waiting, b)
	}
}
