package spec

import "interleave/txnproto"

// Under stopping-rule v1, a run takes longer if it shows a sign that its throughput may yet collapse. The setting collapse-guard says whether it
// may discount the signs that do not apply to it. The rules are in package steady.
const (
	collapseGuardName = "collapse-guard"
	guardAuto         = "auto"
	guardAlways       = "always"
)

func collapseGuardField() Field {
	return choiceField(Field{
		Name: collapseGuardName, Group: groupMeasure, single: true,
		Choices: oneOf(guardAuto, guardAlways),
		Help:    "under stopping-rule v1, when lock waits or many restarts lengthen a run to test for a late collapse: auto (not for the lock waits of calvin and slog, and less if pooled runs mostly wait in backoff) or always, the default up to version 0.7",
	}, func(r *Run) *string { return &r.CollapseGuard })
}

// CollapseExemptions reports which signs of a collapse r may discount: its lock waits, because it requests all the locks of a
// transaction at once and in a global order, and its restarts, if backoff has absorbed them. It is part of the simulator's
// implementation.
func CollapseExemptions(r *Run) (lockWaits, restarts bool) {
	if r.CollapseGuard != guardAuto || !r.Uses(collapseGuardName) {
		return false, false
	}
	return r.ordersGlobally(), r.PoolsSeeds()
}

func (r *Run) ordersGlobally() bool {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	return ok && p.OrdersGlobally
}

// chooseCollapseGuard sets collapse-guard even in a run that does not use it, because a nightly job may yet pool the run.
func (d defaults) chooseCollapseGuard(r *Run) {
	d.setAgain(collapseGuardName, r)
}
