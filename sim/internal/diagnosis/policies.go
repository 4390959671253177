package diagnosis

import (
	"slices"

	"interleave/internal/base/registry"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

// notePriorities says which parts of the run ignore the priorities of its classes.
func (r *run) notePriorities() {
	// Below this share of the latency, the order of the queue is of little use to any class.
	const longQueue = 0.05
	if !r.Used.Priorities {
		return
	}
	order := r.Settings.Policies.Admission
	byArrival := order == "fifo" || registry.Is(registry.Admission, order, "lifo")
	hasLongQueue := (r.Settings.MPL > 0 || r.Settings.Rate > 0) && r.share(wire.PartAdmission) >= longQueue
	// If the simulator chooses the number of clients, the queue for them is no part of the user's system.
	hasOwnQueue := r.Settings.MPL > 0 || !r.Used.AutomaticClients
	queueUses := !byArrival && r.Used.Policies.Reordered && hasLongQueue && hasOwnQueue
	// Nothing tells whether another module's policy reads them.
	policyMayUse := slices.ContainsFunc(r.Extensions, func(e registry.Extension) bool { return e.Kind.IsPolicy() })
	if !r.Protocol.Priorities && !queueUses && !policyMayUse {
		r.note(finding.PrioritiesIgnored, note.Args{})
	}
	if hasLongQueue && byArrival {
		r.note(finding.QueueIgnoresPriorities, note.Args{Changes: note.Changes{}.Set("admission-order", "priority")})
	}
}

// notePolicies records what the policies get for free: key hints, and the time to decide. A comparison makes a caveat of
// that. The built-in policies take no hints.
func (r *run) notePolicies() {
	for _, p := range r.Settings.Policies.Selected() {
		registered := slices.ContainsFunc(r.Extensions, func(e registry.Extension) bool { return e.Kind.IsPolicy() && e.Name == p.Name })
		switch args := (note.Args{Subject: p.Name}); {
		case !registered:
		case !p.Hints:
			r.note(finding.FreeDecisions, args)
		case r.Used.Policies.Hinted:
			r.note(finding.KeyHints, args)
		default:
			r.note(finding.NoKeyHints, args)
		}
	}
	if r.Used.Policies.Hinted && r.Settings.Policies.FreshKeys && r.result.AbortedAttempts > 0 {
		r.note(finding.RetriesWithoutHints, note.Args{})
	}
}
