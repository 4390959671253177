package label

import (
	"cmp"
	"strings"

	"interleave/reports/analysis/peakload"
	"interleave/reports/result"
)

// PeakLimit says in a word or two what limits the throughput of a peak.
func PeakLimit(p *result.Peak) string {
	switch {
	case p.Shape == result.PeakBounded && peakload.RisesBeyond(p):
		return "condition"
	case p.Shape == result.PeakBounded: // the loads that miss the condition were no faster
		return "plateau"
	case p.Shape == result.PeakRising:
		return "nothing"
	case p.Shape == result.PeakNone:
		return ""
	case p.Limit == result.LimitContention, p.Limit == result.LimitBackoff:
		return string(p.Limit)
	case p.Resource == string(result.StationCPU):
		return "CPU"
	default:
		return cmp.Or(strings.ReplaceAll(p.Resource, "-", " "), "unknown")
	}
}
