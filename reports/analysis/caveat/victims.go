package caveat

import (
	"cmp"
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/result"
)

// countsVictims has the metrics that count a slow request once, however long it waits.
var countsVictims = []string{metric.Starved, metric.StarvedOverall, metric.StarvedCount, metric.Late, metric.LateOverall, metric.StarvedByAttempts}

// muchLonger is the factor from which the longer waits of victims offset their smaller number.
const muchLonger = 2

// OfVictims returns a trade-off if m counts slow requests, and those of s wait much longer than the rival's. A longer
// backoff has that effect. REQUIRES: s is ahead of its rival in m.
//
// Both the mean wait of the victims and the tail of all requests must be longer. The mean alone also rises if the mildest
// cases are cured, and the tail alone varies with the length of a run.
func OfVictims(m metric.Metric, s, rival Side) finding.Caveats {
	if !slices.Contains(countsVictims, m.Name) {
		return nil
	}
	c := finding.Caveat{Kind: finding.TradeOff, Side: s.Name, Rival: rival.Name}
	if m.OfWorstClass() && s.Runs[0].HasClasses() {
		c.Group = runset.WorstClassIn(m, s.Runs)
	} else if m.Class != metric.All {
		c.Group = m.Class
	}
	own, other := s.waits(c.Group), rival.waits(c.Group)
	switch {
	case own.victim <= muchLonger*other.victim:
		return nil
	case own.p999 > muchLonger*other.p999:
		c.Metric, c.Value, c.RivalValue = "p99.9", own.p999, other.p999
	case own.longest > muchLonger*other.longest: // the victims are too few for the percentile, or are unfinished
		c.Metric, c.Value, c.RivalValue = "max", own.longest, other.longest
	default:
		return nil
	}
	return finding.Caveats{c}
}

// waits describes the slow requests of a group, in nanoseconds. An unfinished victim counts with its age.
type waits struct {
	victim        float64 // the mean over the starved requests
	p999, longest float64 // means over the seeds
}

func (s Side) waits(group string) (w waits) {
	var victims, total uint64
	seeds := float64(len(s.Runs))
	for _, r := range s.Runs {
		k := groupIn(r, group)
		starved := cmp.Or(k.Starvation, &result.Starvation{})
		victims += k.Starved
		total += uint64(starved.BlockingNS + starved.RestartsNS + starved.OtherNS)
		w.p999 += float64(k.Latency.P999NS) / seeds
		w.longest += float64(max(k.Latency.MaxNS, starved.SlowestNS)) / seeds
	}
	w.victim = stats.Ratio(total, victims)
	return w
}
