package exercise

import (
	"errors"
	"fmt"
	"slices"

	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
	"interleave/txnproto/schedule/notation"
)

// ErrOverlap is the error of an exercise that forward validation cannot run.
var ErrOverlap = errors.New("forward validation allows no such read, because validation and the write phase are one critical section")

// Comparison is one intersection that a validation requires to be empty.
type Comparison struct {
	Own     Set      `json:"own"`     // a set of the transaction that validates
	Other   Set      `json:"other"`   // a set of another transaction
	Common  []string `json:"common"`  // the items in both
	Because string   `json:"because"` // why the other transaction counts

	overlap trace.Overlap
}

func (c Comparison) model() trace.Intersection {
	return trace.Intersection{Own: c.Own, Other: c.Other, Common: c.Common, Overlap: c.overlap}
}

// Set is a read set or a write set.
type Set = trace.Set

// phases are the steps at which a transaction's phases begin and end. One that is missing is never.
type phases struct{ start, validation, finish int }

const never = schedule.MaxOps

// validationRun submits the steps of a validation exercise to an optimistic controller.
type validationRun struct {
	*host
	phases []phases // by slot
}

func runValidation(h *host) error {
	r := &validationRun{host: h}
	h.describe = h.controller.(txnproto.Describer).Describe
	r.plan()
	for i, s := range h.exercise.Steps {
		t := h.txn(s)
		if b, ok := h.controller.(txnproto.Beginner); ok && i == r.phases[t.tx.Slot].start {
			b.Begin(&t.tx)
		}
		if t.State == aborted {
			h.add(h.step(i, NotRun))
			continue
		}
		if err := r.submit(t, i); err != nil {
			return err
		}
		h.showState()
	}
	for _, t := range h.txns {
		if t.State == active {
			h.note(fmt.Sprintf("%v never validates, so its writes stay private.", t.Txn))
		}
		t.ReadSet = r.set(t, notation.Read, never).Items
		t.WriteSet = r.set(t, notation.Write, never).Items
		h.run.Transactions = append(h.run.Transactions, t.Outcome)
	}
	return nil
}

// plan finds the phases. A transaction validates at its validation step, or otherwise at its commit.
// It finishes at its finish step, or otherwise at its last write after the validation, or at its commit.
func (r *validationRun) plan() {
	hasWritePhases := false
	for _, t := range r.txns {
		p := phases{never, never, never}
		for i, s := range r.exercise.Steps {
			if r.txn(s) != t {
				continue
			}
			if p.start = min(p.start, i); s.Action == notation.Validate || s.Action == notation.Commit {
				p.validation = min(p.validation, i)
			}
			if s.Action == notation.Finish || s.Action == notation.Write && i > p.validation || s.Action == notation.Commit && p.finish == never {
				p.finish = i
			}
		}
		r.phases, hasWritePhases = append(r.phases, p), hasWritePhases || p.finish != never && p.finish > p.validation
	}
	for i, t := range r.txns {
		writes := len(r.set(t, notation.Write, never).Items) > 0
		if p := &r.phases[i]; p.finish == never && p.validation != never && !(hasWritePhases && writes) {
			if p.finish = p.validation; writes {
				r.note("The exercise shows no write phases, so each transaction writes and finishes when it validates.")
			}
		}
	}
}

func (r *validationRun) submit(t *txn, i int) error {
	s, p, event := r.exercise.Steps[i], r.phases[t.tx.Slot], r.step(i, Done)
	if s.Action == notation.Write && i < p.validation {
		event.cause.Kind = trace.PrivateCopy
	}
	switch {
	case s.Action == notation.Read:
		for _, item := range s.Items {
			if !r.controller.Access(&t.tx, &txnproto.Op{Kind: txnproto.Read, Key: r.key(item)}).IsGranted() {
				return fmt.Errorf("protocol: %s: step %d reads %s between the validation and the write of that item: %w", r.run.Protocol, i+1, item, ErrOverlap)
			}
		}
	case s.Action == notation.Abort:
		t.State = rolledBack
		r.controller.Finish(&t.tx, txnproto.Aborted)
	case i == p.validation:
		r.validate(t, &event)
	}
	if event.finishes = i == p.finish && t.State == validated; event.finishes {
		t.State = committed
		r.controller.Finish(&t.tx, txnproto.Committed)
	}
	r.add(event)
	for ; len(r.effects) > 0; r.effects = r.effects[1:] { // the readers that forward validation aborts
		victim := r.effects[0].txn
		reason, _ := r.effects[0].answer.Denied()
		event := abortStep(victim)
		event.Reason, event.By = reason.String(), &t.Txn
		r.add(event)
		r.abort(victim, reason)
	}
	return nil
}

// validate gives the controller t's whole write set, which the exercise may list only later.
func (r *validationRun) validate(t *txn, event *Step) {
	event.Comparisons = r.comparisons(t)
	for _, item := range r.set(t, notation.Write, never).Items {
		r.controller.Access(&t.tx, &txnproto.Op{Kind: txnproto.Write, Key: r.key(item)}) // always granted
		t.tx.SetPut(txnproto.Put{Key: r.key(item)})
	}
	if _, denied := r.controller.Prepare(&t.tx).Denied(); denied {
		event.Decision = Invalid
		r.abort(t, txnproto.Validation)
		return
	}
	event.Decision, t.State, r.run.Order = Valid, validated, append(r.run.Order, t.Txn)
}

// set returns the items that t reads or writes before a step.
func (r *validationRun) set(t *txn, action notation.Action, before int) Set {
	set := Set{Kind: "RS", Txn: t.Txn, Items: []string{}}
	if action == notation.Write {
		set.Kind = "WS"
	}
	for _, s := range r.exercise.Steps[:min(before, len(r.exercise.Steps))] {
		if s.Action == action && schedule.Txn(s.Txn) == t.Txn {
			set.Items = append(set.Items, s.Items...)
		}
	}
	set.Items = sortedItems(set.Items)
	return set
}

func compare(own, other Set, overlap trace.Overlap) Comparison {
	common := slices.DeleteFunc(slices.Clone(own.Items), func(item string) bool { return !slices.Contains(other.Items, item) })
	c := Comparison{Own: own, Other: other, Common: common, overlap: overlap}
	c.Because = tracefmt.OverlapText(c.model())
	return c
}

// comparisons lists the sets that t's validation intersects. The controllers do not keep such a list:
// they look each item up in an index, and stop at the first conflict.
func (r *validationRun) comparisons(t *txn) []Comparison {
	p := r.phases[t.tx.Slot]
	reads, writes := r.set(t, notation.Read, never), r.set(t, notation.Write, never)
	var out []Comparison
	if r.run.Protocol == "occ-forward" {
		for _, o := range r.txns {
			if o != t && o.State == active && r.phases[o.tx.Slot].start < p.validation {
				out = append(out, compare(writes, r.set(o, notation.Read, p.validation), trace.InReadPhase))
			}
		}
	}
	for _, name := range r.run.Order {
		o := r.named(name)
		finish, theirs := r.phases[o.tx.Slot].finish, r.set(o, notation.Write, never)
		because := trace.FinishedAfterStart
		if finish > p.validation {
			because = trace.Unfinished
		}
		if finish > p.start && r.run.Protocol != "occ-forward" {
			out = append(out, compare(reads, theirs, because))
		}
		switch c := compare(writes, theirs, because); {
		case finish < p.validation:
		case r.run.Protocol == "occ-parallel":
			out = append(out, c)
		case len(c.Common) > 0:
			r.note(fmt.Sprintf("%s does not compare write sets, because it installs writes in the order of validation. "+
				"%v validates while %v is writing %s; the rules for such overlaps are those of occ-parallel.", r.run.Protocol, t.Txn, o.Txn, c.Common[0]))
		}
	}
	return out
}
