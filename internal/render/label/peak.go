package label

import "interleave/reports/result"

// PeakLimit says in a few words what limits the throughput of a peak.
func PeakLimit(p *result.Peak) string {
	switch {
	case p.Shape == result.PeakBounded:
		return "the condition"
	case p.Shape == result.PeakRising:
		return "nothing yet"
	case p.Shape == result.PeakNone:
		return ""
	case p.Limit == result.LimitStage:
		return p.Resource + " thread"
	case p.Limit == result.LimitResource:
		return p.Resource
	case p.Limit == result.LimitContention && p.Shape == result.PeakThrashing:
		return "contention (thrashes)"
	case p.Limit == result.LimitContention:
		return "contention"
	default:
		return "unknown"
	}
}
