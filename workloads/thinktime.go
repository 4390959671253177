package workloads

import (
	"slices"

	"interleave/internal/base/message"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
)

// A think time is a pause between two steps of a transaction, and some mixes never have those steps.

const singleOperations = "every transaction has one operation"

// IgnoredPauses implements clienthook.Pausing.
func (w *ycsb) IgnoredPauses() (ignored []clienthook.IgnoredPause) {
	ignore := func(name string, why message.Message) {
		ignored = append(ignored, clienthook.IgnoredPause{Name: name, Why: why})
	}
	var inheriting []class
	for _, c := range w.mix.classes {
		if !c.ownThink {
			inheriting = append(inheriting, c)
		} else if !c.think.IsZero() && !w.hasSeveralSteps(c) {
			ignore(opThinkName+" of class "+c.name, w.whyNoOpThink(c))
		}
	}
	switch {
	case w.opThink.IsZero():
	case len(inheriting) == 0:
		ignore(opThinkName, message.Text("every class sets its own"))
	case !slices.ContainsFunc(inheriting, w.hasSeveralSteps):
		ignore(opThinkName, w.whyNoOpThink(inheriting...))
	}
	if !w.writeThink.IsZero() && !slices.ContainsFunc(w.mix.classes, readsAndWrites) {
		ignore(writeThinkName, message.Text("no transaction both reads and writes"))
	}
	if !w.rmwThink.IsZero() && !w.mix.has(txnproto.Modify) {
		ignore(rmwThinkName, message.Text("the mix has no read-modify-write"))
	}
	return ignored
}

// whyNoOpThink explains why the given classes never pause. REQUIRES: none of them has several steps.
func (w *ycsb) whyNoOpThink(classes ...class) message.Message {
	if !slices.ContainsFunc(classes, modifies) || !w.rmwThink.IsZero() {
		return message.Text(singleOperations)
	}
	use := message.SettingValue("workload-param", rmwThinkName+"="+classes[0].think.String())
	if w.atomic {
		use = message.Sprintf("%v with writes=%s", use, writesInTurn)
	}
	return message.Sprintf("%s; to pause within a read-modify-write, use %v", singleOperations, use)
}

// hasSeveralSteps reports whether a transaction of c can have two steps with op-think between them. A read-modify-write
// is two steps only if the writes come last.
func (w *ycsb) hasSeveralSteps(c class) bool { return c.opsMax > 1 || w.last && modifies(c) }

// pausesEachOp reports whether c has a think time that keeps its operations from being sent together.
func (w *ycsb) pausesEachOp(c *class) bool {
	return !c.think.IsZero() || !w.rmwThink.IsZero() && modifies(*c)
}

func modifies(c class) bool { return c.shares[txnproto.Modify] > 0 }

// readsAndWrites reports whether one transaction of c can do both.
func readsAndWrites(c class) bool {
	has := func(writes bool) bool {
		return slices.ContainsFunc(shareKinds, func(k txnproto.OpKind) bool { return c.shares[k] > 0 && k.Writes() == writes })
	}
	return modifies(c) || c.opsMax > 1 && has(false) && has(true)
}

// IgnoredPauses implements clienthook.Pausing.
func (w *bank) IgnoredPauses() []clienthook.IgnoredPause {
	if w.think.IsZero() || w.audit < 1 || w.auditKeys > 1 {
		return nil
	}
	return []clienthook.IgnoredPause{{Name: opThinkName, Why: message.Text(singleOperations)}}
}
