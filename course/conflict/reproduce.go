package conflict

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"interleave/reports/render/label"
	"interleave/sim/stepwise"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// A Reproduction is a schedule in which T1 waits or aborts as it did in a run.
type Reproduction struct {
	Schedule string
	Story    string // what happened in the run, and how the schedule departs from that
	Step     string // the wait or the abort, as the field step of a link names it
}

// Reproduce returns the simplest schedule of the first candidate that has one. If that is an abort which the user has not
// selected, it prefers another whose schedule is not serializable, and so shows why the abort is necessary. It executes
// schedules with the protocol's default parameters.
func Reproduce(found *Candidates) (*Reproduction, error) {
	e := executor{found.Protocol, map[string][]trace.Step{}}
	var chosen *draft
	for i := range found.Conflicts {
		c := &found.Conflicts[i]
		if chosen != nil && (found.Selected || chosen.Reason == "" || c.Reason != chosen.Reason) {
			break
		}
		d := e.draftOf(c)
		if d != nil && d.Reason != "" && !found.Selected && !d.isSerializable() {
			chosen = d
			break
		}
		chosen = cmp.Or(chosen, d)
	}
	if chosen == nil {
		return nil, fmt.Errorf("no conflict of this timeline can be reproduced in a schedule under %s: a schedule runs on one node, "+
			"and its commits take no time", label.ProtocolName(found.Protocol))
	}
	steps := e.execute(chosen)
	return &Reproduction{chosen.String(), chosen.story(), stepID(steps[:slices.IndexFunc(steps, chosen.isConflict)+1])}, nil
}

// stepID names the last of some steps: "4" is the first step of operation 4, and "4.1" is the event after it.
func stepID(steps []trace.Step) string {
	operation, events := 0, 0
	for i, s := range steps {
		switch {
		case s.Number > operation:
			operation, events = s.Number, 0
		case s.ImplicitBegin():
		case s.Decision == trace.Aborted && i > 0 && steps[i-1].Txn == s.Txn && steps[i-1].Reason.Cycle != nil:
			// A wait that aborts its own transaction is one step.
		default:
			events++
		}
	}
	if events == 0 {
		return strconv.Itoa(operation)
	}
	return fmt.Sprintf("%d.%d", operation, events)
}

func (d *draft) isSerializable() bool {
	s, err := schedule.Parse(d.String())
	return err == nil && schedule.Classify(s, schedule.Options{}).Finding(schedule.ConflictSerializable).Holds == schedule.Yes
}

// An executor executes drafts under one protocol. Most candidates give the same few schedules, so it keeps their steps.
type executor struct {
	protocol string
	steps    map[string][]trace.Step // by schedule; nil if the protocol refuses it
}

// draftOf returns the simplest draft that shows a candidate's conflict, or nil.
func (e executor) draftOf(c *Candidate) *draft {
	for _, a := range arrangements {
		if d := (&draft{Candidate: c, arrangement: a, keys: c.keys()}); e.shows(d) && e.simplify(d) {
			return d
		}
	}
	return nil
}

func (e executor) execute(d *draft) []trace.Step {
	text := d.String()
	if steps, ok := e.steps[text]; ok {
		return steps
	}
	e.steps[text] = nil
	if s, err := schedule.Parse(text); err == nil {
		if r, err := stepwise.Run(e.protocol, nil, s, stepwise.Options{}); err == nil {
			e.steps[text] = r.Trace
		}
	}
	return e.steps[text]
}

// shows reports whether the candidate's conflict occurs in the draft.
func (e executor) shows(d *draft) bool { return slices.ContainsFunc(e.execute(d), d.isConflict) }

func (d *draft) isConflict(s trace.Step) bool {
	switch {
	case s.Txn != 1:
		return false
	case d.Reason == "":
		return s.Decision == trace.Blocked && s.Reason.Item == schedule.Item(d.item(d.Key)) &&
			slices.ContainsFunc(s.Reason.Blockers, func(b trace.Blocker) bool { return b.Txn == 2 && !b.Wounded })
	case d.isWithPendingCommit(): // No commit is ever pending in a schedule, so T1 finds it complete.
		return s.Decision == trace.Aborted
	default:
		return s.Decision == trace.Aborted && s.Reason.Kind == trace.Cause(d.Reason)
	}
}

func (c *Candidate) isWithPendingCommit() bool { return c.Reason == txnproto.Pending.String() }

// simplify removes the keys without which the conflict still occurs, and brings the rest closer to a textbook's notation.
// It returns false if the candidate's own key can be removed, because the draft then shows another conflict.
func (e executor) simplify(d *draft) bool {
	for _, key := range slices.Backward(d.Candidate.keys()) {
		smaller := *d
		smaller.keys = slices.DeleteFunc(slices.Clone(d.keys), func(k Key) bool { return k == key })
		if e.shows(&smaller) {
			if key == d.Key {
				return false
			}
			*d = smaller
		}
	}
	deferred := *d
	deferred.deferredWrites = true
	if (d.Reason == txnproto.Validation.String() || d.isWithPendingCommit()) && e.shows(&deferred) {
		*d = deferred
	}
	plain := *d
	plain.plainReads = true
	if e.shows(&plain) && slices.EqualFunc(e.execute(d), e.execute(&plain), func(a, b trace.Step) bool { return a.Txn == b.Txn && a.Decision == b.Decision }) {
		*d = plain
	}
	return true
}
