package stepwise

import (
	"slices"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
)

// attributeWounds links each wounded transaction to the lock request that wounded it. The
// controller reports that request as a wait, because it is granted only after the rollback.
func (r *execution) attributeWounds() {
	steps := r.result.Steps
	for i := range steps {
		victim := &steps[i]
		if victim.reason != txnproto.Wounded {
			continue
		}
		for j := i - 1; j >= 0 && steps[j].At == victim.At; j-- {
			s := &steps[j]
			older := r.stamps.of[s.attempt] < r.stamps.of[victim.attempt]
			if s.Event == StepWaits && older && slices.Contains(s.For, victim.Txn) {
				s.wounds = append(s.wounds, victim.Txn)
				victim.by, victim.By = trace.Ref(s.Txn), s.Txn.String()
				r.stamps.compare(victim.attempt, s.attempt)
				break
			}
		}
	}
}

// placeVictims moves the abort of a deadlock victim directly after the wait that closed its cycle, if that cycle
// was gone when the abort was reported. A controller may resume other transactions before it answers the victim.
func (r *execution) placeVictims() {
	steps := r.result.Steps
	for i, victim := range steps {
		if victim.reason != txnproto.Deadlock || victim.cycle != nil {
			continue
		}
		j := i - 1
		for j >= 0 && !slices.Contains(steps[j].cycle, victim.Txn) && steps[j].Txn != victim.Txn {
			j--
		}
		if j < 0 || !slices.Contains(steps[j].cycle, victim.Txn) {
			continue
		}
		cycle, at := steps[j].cycle, slices.Index(steps[j].cycle, victim.Txn)
		victim.cycle = slices.Concat(cycle[at:], cycle[1:at+1]) // rotated to start at the victim
		victim.state, victim.At = steps[j].state, steps[j].At
		copy(steps[j+2:i+1], steps[j+1:i])
		steps[j+1] = victim
		for k := j + 1; k <= i && r.states.enabled; k++ {
			steps[k].state = steps[k].state.Without(victim.Txn)
		}
	}
}
