package caveat

import (
	"slices"
	"strconv"

	"interleave/internal/analysis/runset"
	"interleave/internal/base/note"
	"interleave/reports/result"
	"interleave/txnproto/wire"
)

// noticeableWait is the share of latency from which the wait for a client counts. It is small because few requests bear
// all of that wait, so that it raises the tail of the latency long before the mean.
const noticeableWait = 0.02

// clientLimit finds out whether the arrivals of an open loop wait for a client, in all zones or in some. That does not
// count if something else holds the clients up: an outage, an admission limit or a saturated resource.
func (s Side) clientLimit() List {
	first := s.Runs[0]
	rate, clients, mpl := first.Settings().Rate, first.Settings().Clients, first.Settings().MPL
	heldUp := func(r *result.Result) bool { return r.Faulted() || runset.Bottlenecked(r) }
	if rate == 0 || 0 < mpl && mpl < clients || slices.ContainsFunc(s.Runs, heldUp) {
		return nil
	}
	groups := []string{""}
	for _, zone := range first.ZoneClasses() {
		groups = append(groups, zone.Name)
	}
	worst, longest, everywhere := Caveat{}, 0.0, true
	for _, group := range groups {
		waited, service := s.admissionWait(group)
		if waited < noticeableWait {
			everywhere = false
		} else if service >= longest {
			worst, longest = Caveat{Kind: ClientLimit, Group: group, Value: waited, Clients: clients}, service
		}
	}
	if worst.Kind == "" {
		return nil
	}
	if everywhere {
		worst.Group = ""
		worst.Value, _ = s.admissionWait("")
	}
	if runset.ConflictShare(first) >= runset.Contended*(1-first.Breakdown.Share(wire.PartAdmission)) {
		return List{worst} // The clients also act as admission control, so more of them may be worse.
	}
	// By Little's law, the mean number of busy clients is the arrival rate times the service time. A zone's share of the
	// clients equals its share of the arrivals, so the slowest zone decides. Idle clients cost nothing.
	const headroom = 10
	enough := headroom * max(clients, 1)
	for float64(enough) < 2*rate*longest {
		enough *= headroom
	}
	worst.Advice = note.Changes{}.Set("clients", strconv.Itoa(enough))
	return List{worst}
}

// admissionWait returns the share of a group's latency before admission, and the mean time after it in seconds.
func (s Side) admissionWait(group string) (share, service float64) {
	for _, r := range s.Runs {
		k := groupIn(r, group)
		waited := k.Breakdown.Share(wire.PartAdmission)
		share += waited / float64(len(s.Runs))
		service += float64(k.Latency.MeanNS) * (1 - waited) / 1e9 / float64(len(s.Runs))
	}
	return share, service
}
