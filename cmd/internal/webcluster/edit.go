package webcluster

import (
	"context"
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/units"
	"interleave/internal/kernel/fault"
	"interleave/nodes/runevent"
	"interleave/txnproto"
)

// An Edit changes the fault plan of a link. It also moves the cursor to At.
type Edit struct {
	Action Action        `json:"action"`
	At     time.Duration `json:"at"`
	Kind   string        `json:"kind,omitempty"`  // of a new fault: crash, partition or pause
	Node   int           `json:"node,omitempty"`  // of a new fault
	Fault  int           `json:"fault,omitempty"` // for the other actions: its position in View.Faults
}

// An Action is a kind of Edit.
type Action string

const (
	addFault  Action = "add"
	endFault  Action = "end"
	moveFault Action = "move"
	undoFault Action = "undo"
	// deferFault moves a fault to just after the decision of the followed transaction is replicated.
	deferFault Action = "defer"
)

// apply changes the request's plan. It lengthens the run if the recovery from a fault would be cut off.
func (r *request) apply(ctx context.Context, e Edit) error {
	r.scenario, r.link.Digest = nil, ""
	r.cursor, r.edited, r.added = e.At, e.At, e.Action == addFault
	if e.At < 0 {
		return fmt.Errorf("edit: time %v is not allowed: want a time of the run", e.At)
	}
	plan := slices.Clone(r.plan)
	if e.Action == addFault {
		f, err := r.newFault(e.Kind, txnproto.NodeID(e.Node), e.At)
		if err != nil {
			return err
		}
		return r.setLongerPlan(append(plan, f), f)
	}
	if e.Fault < 0 || e.Fault >= len(plan) {
		return fmt.Errorf("edit: fault %d is not allowed: want one of the %d faults, counted from 0", e.Fault, len(plan))
	}
	f := &plan[e.Fault]
	switch e.Action {
	case undoFault:
		r.edited = f.At
		return r.setPlan(slices.Delete(plan, e.Fault, e.Fault+1))
	case endFault:
		if e.At <= f.At {
			return fmt.Errorf("edit: %v cannot end at %v: want a time after its start", f, e.At)
		}
		f.Duration = e.At - f.At
		return r.setPlan(plan)
	case deferFault:
		at, err := r.replicatedWithout(ctx, e.Fault)
		if err != nil {
			return err
		}
		r.cursor = at
	case moveFault:
	default:
		return fmt.Errorf("edit: action %q is not allowed: want add, end, move, undo or defer", e.Action)
	}
	r.edited, f.At = min(f.At, r.cursor), r.cursor
	return r.setLongerPlan(plan, *f)
}

// newFault returns a fault that outlasts the longest wait for an election.
func (r *request) newFault(kind string, node txnproto.NodeID, at time.Duration) (fault.Fault, error) {
	plan, err := fault.Parse(fmt.Sprintf("%s:%v@%v+%v", kind, node, at, 2*r.run.Faults().Timeouts().Election))
	if err != nil {
		return fault.Fault{}, err
	}
	return plan[0], nil
}

func (r *request) setLongerPlan(plan fault.Plan, changed fault.Fault) error {
	if end := r.recoveredAt(changed.At+changed.Duration, plan); r.run.Duration > 0 && end > r.run.Duration {
		r.set("duration", units.Duration(end))
	}
	return r.setPlan(plan)
}

// replicatedWithout returns when the followed transaction's decision is replicated, in the run without one fault.
func (r *request) replicatedWithout(ctx context.Context, position int) (time.Duration, error) {
	other := *r
	if err := other.setPlan(slices.Delete(slices.Clone(r.plan), position, position+1)); err != nil {
		return 0, err
	}
	h, err := other.record(ctx)
	if err != nil {
		return 0, err
	}
	if t := h.transaction(r.txn); t != nil {
		if d := t.decision(); d != nil && d.isCommitted() {
			return h.afterReplication(d), nil
		}
	}
	return 0, fmt.Errorf("even without this fault, no decision to commit %v is replicated", r.txn)
}

// whatIf suggests the fault, or the instant of a fault, that is likely to reverse a transaction's outcome. It returns
// nil if the coordinator's decision is not what the outcome depends on.
func whatIf(t *transaction) *Offer {
	d, f := t.decision(), t.coordinatorFault()
	deciding, decision := "deciding", "a decision"
	if d != nil && d.Kind == runevent.EntryStaging {
		deciding, decision = "staging", "a staging record"
	}
	switch {
	case len(t.Faults) == 0 && d != nil && t.outcome() == txnproto.Committed:
		return &Offer{
			fmt.Sprintf("What if %v crashes just after %s?", d.Node, deciding),
			Edit{Action: addFault, Kind: "crash", Node: int(d.Node), At: t.beforeReplication(d)},
		}
	case f == nil:
		return nil
	case t.outcome() == txnproto.Aborted:
		return &Offer{fmt.Sprintf("What if %s after %s is durable?", onset(f), decision), Edit{Action: deferFault, Fault: f.ID}}
	case t.outcome() == txnproto.Committed && d != nil && t.beforeReplication(d) < f.Begin:
		at := t.beforeReplication(d)
		return &Offer{fmt.Sprintf("What if %s %s earlier?", onset(f), lengthText(f.Begin-at)), Edit{Action: moveFault, Fault: f.ID, At: at}}
	default:
		return nil
	}
}
