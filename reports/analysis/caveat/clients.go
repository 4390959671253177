package caveat

import (
	"math"
	"slices"
	"strconv"

	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/steady"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

// clientLimit finds out whether the arrivals of an open loop wait for one of a given number of clients, in all zones or in
// some. That does not count if something else holds the clients up: an outage, an admission limit, a saturated resource, or conflicts that
// keep the protocol from sustaining the load.
func (s Side) clientLimit() finding.Caveats {
	first := s.Runs[0]
	rate, clients, mpl := first.Settings().Rate, first.Settings().Clients, first.Settings().MPL
	for i := range first.Phases { // The clients must suffice for the busiest phase.
		rate = max(rate, first.Phases[i].Rate)
	}
	heldUp := func(r *result.Result) bool { return r.Faulted() || runset.Bottlenecked(r) }
	if rate == 0 || first.Settings().AddClients || 0 < mpl && mpl < clients || slices.ContainsFunc(s.Runs, heldUp) {
		return nil
	}
	groups := []string{""}
	for _, zone := range first.ZoneClasses() {
		groups = append(groups, zone.Name)
	}
	worst, longest, everywhere := finding.Caveat{}, 0.0, true
	for _, group := range groups {
		waited, service := s.admissionWait(group)
		if waited < runset.NoticeableWait {
			everywhere = false
		} else if service >= longest {
			worst, longest = finding.Caveat{Kind: finding.ClientLimit, Group: group, Value: waited, Clients: clients}, service
		}
	}
	if worst.Kind == "" {
		return nil
	}
	if everywhere {
		worst.Group = ""
		worst.Value, _ = s.admissionWait("")
	}
	switch more := s.helpfulClients(rate * longest); {
	case more > 0:
		worst.Advice = note.Changes{}.Set("clients", strconv.Itoa(more))
	case steady.Of(s.Runs...).Sustained():
		worst.Detail = finding.Contended
	default:
		return nil
	}
	return finding.Caveats{worst}
}

// helpfulClients returns a number of clients that would shorten the wait for one, or 0 if conflicts are the limit. The
// clients then act as admission control, and more of them may be worse.
//
// By Little's law, the mean number of busy clients is the arrival rate times the service time. A zone's share of the
// clients equals its share of the arrivals, so busy is that number for the slowest zone.
func (s Side) helpfulClients(busy float64) int {
	const headroom, leastGain = 10, 1.25
	var conflicts, blocked, completed float64 // the first two are shares of the service time
	for _, r := range s.Runs {
		n := float64(len(s.Runs))
		service := 1 - r.Breakdown.Share(wire.PartAdmission)
		restarts := r.Breakdown.Share(wire.PartBackoff) + r.Breakdown.Share(wire.PartLostAttempts)
		conflicts += runset.ConflictShare(r) / service / n
		blocked += (runset.ConflictShare(r) - restarts) / service / n
		completed += steady.CompletionRate(r) / n
	}
	if conflicts >= result.Contended {
		return 0
	}
	given := s.Runs[0].Settings()
	// Lock waits grow with up to the square of the requests in progress, and then thrash. If the arrivals need more
	// growth than that allows, only a bounded number of clients helps.
	if room := math.Sqrt(result.Contended / blocked); blocked > 0 && given.Rate > room*completed {
		if room < leastGain {
			return 0
		}
		return int(math.Ceil(room * float64(given.Clients)))
	}
	enough := headroom * max(given.Clients, 1) // idle clients cost nothing
	for float64(enough) < 2*busy {
		enough *= headroom
	}
	return enough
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
