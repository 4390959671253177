// Package followed presents the request of --follow: as JSON, and as the text that says how faults left it in doubt.
// Package timeline writes the rest of the text.
package followed

import (
	"fmt"
	"slices"
	"time"

	"interleave/nodes/runevent"
	"interleave/reports/analysis/replay"
	"interleave/reports/timeline"
	"interleave/txnproto"
)

// Request is a request and its attempts. Times count from the start of the clients.
type Request struct {
	Command  string             `json:"command"` // repeats the run
	Request  txnproto.RequestID `json:"request"`
	Client   txnproto.ClientID  `json:"client"`
	Queued   time.Duration      `json:"queued_ns,omitempty"` // from its arrival to its first attempt
	Attempts []Attempt          `json:"attempts"`
	// Truncated says that the request had too many events, so that later attempts may lack their doubts.
	Truncated bool `json:"truncated,omitempty"`
}

// Attempt is one attempt of a request.
type Attempt struct {
	Transaction string        `json:"transaction"`
	Begin       time.Duration `json:"begin_ns"`
	End         time.Duration `json:"end_ns"`
	Outcome     string        `json:"outcome"`          // committed, aborted, rolled-back or unfinished
	Reason      string        `json:"reason,omitempty"` // of an abort
	Waits       []Wait        `json:"waits"`
	InDoubt     []Doubt       `json:"in_doubt"`
}

// Wait is an interval in which an attempt was blocked.
type Wait struct {
	Shard string        `json:"shard"`
	Begin time.Duration `json:"begin_ns"`
	End   time.Duration `json:"end_ns"`
	Key   string        `json:"key,omitempty"`
	For   []string      `json:"for,omitempty"` // the blocking transactions
}

// Doubt is an interval in which a participant awaited the decision, and which a fault prolonged.
type Doubt struct {
	Shard       string        `json:"shard"`
	Coordinator string        `json:"coordinator"`
	Begin       time.Duration `json:"begin_ns"`
	End         time.Duration `json:"end_ns"`
	Writes      []string      `json:"writes"` // the keys
	Faults      []string      `json:"faults"` // as in the plan
	// Outcome is committed or aborted. Otherwise it is released as in runevent.DoubtEnded, lost if the participant's
	// leader failed and its successor did not restore the branch, or unresolved if the run ended first.
	Outcome    string    `json:"outcome"`
	ResolvedBy *Resolver `json:"resolved_by,omitempty"`
	Election   *Election `json:"election,omitempty"`
}

// Election is the part of a doubt in which the faults had ended, but a shard had no leader yet.
type Election struct {
	Shard string        `json:"shard"`
	Begin time.Duration `json:"begin_ns"`
	End   time.Duration `json:"end_ns"`
}

// Resolver is the leader of the coordinator's shard that sent the decision.
type Resolver struct {
	Node     string `json:"node"`
	Term     uint64 `json:"term"`
	New      bool   `json:"new_leader"` // it started to serve after the attempt began
	Presumed bool   `json:"presumed"`   // it had no record of the attempt, and so presumed the abort
}

// The outcomes of a Doubt that has no decision.
const released, lost, unresolved = "released", "lost", "unresolved"

var endings = [...]string{
	timeline.Unfinished: "unfinished", timeline.Committed: "committed", timeline.Aborted: "aborted", timeline.RolledBack: "rolled-back",
}

// New describes the request of life in the run of a command. events is empty for a run without faults.
// REQUIRES: the request began.
func New(command string, life *timeline.Life, events *runevent.Recording) *Request {
	r := &Request{Command: command, Request: life.Request, Client: life.Own[0].Client, Queued: life.Queued(), Truncated: events.LimitReached}
	keyName := life.KeyName
	if keyName == nil {
		keyName = func(k txnproto.Key) string { return fmt.Sprint("key ", k) }
	}
	in := replay.IntervalsOf(events)
	for _, a := range life.Own {
		attempt := Attempt{
			Transaction: a.Txn.String(), Begin: time.Duration(a.Begin), End: time.Duration(a.End), Outcome: endings[a.Ending],
			Waits: waitsOf(a, keyName), InDoubt: []Doubt{},
		}
		if a.Lost() {
			attempt.Reason = a.Reason.String()
		}
		for i := range in.Doubts {
			if d := &in.Doubts[i]; d.Txn == a.Txn && len(d.Causes) > 0 {
				attempt.InDoubt = append(attempt.InDoubt, doubtOf(d, in, events.End, keyName))
			}
		}
		r.Attempts = append(r.Attempts, attempt)
	}
	return r
}

func waitsOf(a *timeline.Attempt, keyName func(txnproto.Key) string) []Wait {
	waits := []Wait{}
	for _, w := range a.Waits {
		wait := Wait{Shard: w.Shard.String(), Begin: time.Duration(w.Begin), End: time.Duration(w.End)}
		for _, who := range w.For {
			wait.Key, wait.For = keyName(w.Key), append(wait.For, who.Txn.String())
		}
		if !w.Refused {
			waits = append(waits, wait)
		}
	}
	return waits
}

// doubtOf describes d as of the end of the measurement. The faults are healed after that, which would resolve d at a
// time that the plan does not explain.
func doubtOf(d *replay.Doubt, in *replay.Intervals, end time.Duration, keyName func(txnproto.Key) string) Doubt {
	doubt := Doubt{Shard: d.Shard.String(), Coordinator: d.Coordinator.String(), Begin: d.Begin, End: d.End, Writes: []string{}}
	for _, k := range d.Holders[0].Writes {
		doubt.Writes = append(doubt.Writes, keyName(k))
	}
	for _, id := range d.Causes {
		doubt.Faults = append(doubt.Faults, in.Faults[id].Fault.String())
	}
	switch outlasts := func(id int) bool { return in.Faults[id].End >= end }; {
	case d.End == replay.Never, d.End > end && slices.ContainsFunc(d.Causes, outlasts):
		doubt.Outcome, doubt.End = unresolved, max(end, d.Begin)
	case !d.Resolved():
		doubt.Outcome = lost
	default:
		if doubt.Outcome = d.Outcome.String(); d.Released {
			doubt.Outcome = released
		}
		if by := d.Resolver; by.Node != runevent.NoNode {
			doubt.ResolvedBy = &Resolver{by.Node.String(), by.Term, by.Serving > in.Attempt(d.Txn).Begin, d.Presumed}
		}
	}
	if e := d.Election; e != nil && e.End <= doubt.End {
		doubt.Election = &Election{e.Shard.String(), e.Begin, e.End}
	}
	return doubt
}
