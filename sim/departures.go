package sim

import (
	"interleave/internal/base/note"
	"interleave/txnproto"
)

// departureNotes returns a note for each way in which the simulated protocol differs from its published design, if
// the difference affected this run. It also notes reconnaissance, which published evaluations often omit.
func departureNotes(r *run) (notes []note.Note) {
	res, s := r.result, &r.spec
	summary := txnproto.RunSummary{
		Params: r.params, Setting: s.Get, Shards: s.Shards, Replicas: s.CopiesOfShard(), Zones: len(r.zones.Names), FullyReplicated: s.FullyReplicated(),
		Faults: s.HasFaults(), LeaderChanges: res.Resources.Elections,
		Commits: res.Committed, LockWaits: res.LockWaits, Aborts: res.Aborts, Counters: res.ProtocolExtra,
	}
	if r.ledger != nil {
		demand := r.ledger.Demand()
		summary.ReadOnlyCommits, summary.WriteCommits, summary.BlindWrites = demand.ReadOnlyCommits, demand.WriteCommits, demand.BlindWrites
	}
	for _, d := range r.protocol.Departures {
		if d.Applies == nil || d.Applies(&summary) {
			notes = append(notes, note.DesignDeparture.With(note.Args{Protocol: s.Protocol, Detail: r.text(d.Message())}))
		}
	}
	if r.clients.Reconnoitred() {
		notes = append(notes, note.Reconnaissance.With(note.Args{}))
	}
	return notes
}
