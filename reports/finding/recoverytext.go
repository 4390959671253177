package finding

import (
	"fmt"
	"math"

	"interleave/internal/base/input"
	"interleave/internal/base/units"
	"interleave/reports/result"
)

func onSeeds(some, all int) string { return fmt.Sprintf("on %d of %d seeds, ", some, all) }

// unrecovered says how a side ended after its faults.
func unrecovered(c statement) string {
	if c.Seeds > 1 {
		c.side = onSeeds(int(math.Round(c.Value*float64(c.Seeds))), c.Seeds) + c.side
	}
	return c.side + " " + finalService(c.Ending, c.Backlog) + whyWorse(c.Ending, c.Backlog)
}

func finalService(end Ending, b *result.Backlog) string {
	switch loss := end.Loss; {
	case loss != nil:
		return "ends up at " + units.Rate(loss.After) + " txn/s, down from " + units.Rate(loss.Before)
	case b == nil:
		return "has not regained its throughput when the run ends"
	}
	serves := "ends up serving " + units.Rate(b.Throughput) + " of " + units.Rate(b.ArrivalRate) + " arrivals per second"
	backlog := "a backlog of " + units.Count(b.Final) + ", against a mean of " + units.Digits(b.Before) + " before the fault"
	switch {
	case b.Verdict == result.Collapsed, b.Verdict == result.Overloaded:
		return serves
	case end.KeepsUp: // the numbers would suggest a recovery
		return "keeps up, but the run does not show it staying at its former latency"
	case b.Verdict == result.Draining:
		return "is still draining " + backlog
	default:
		return serves + ", with " + backlog
	}
}

func whyWorse(end Ending, b *result.Backlog) string {
	switch {
	case b == nil && end.Loss != nil:
		return ", because " + input.Printable(end.Loss.Cause)
	case b != nil && b.Cause != "":
		return ", because " + input.Printable(b.Cause)
	case end.Reason == result.Chance && end.Verdict == result.Collapsed:
		return ", after a later collapse that no fault triggered"
	case end.Reason == result.ExcessLoad && b != nil && b.Before == 0:
		return "; to tell whether the fault is the cause, start it later"
	case end.Reason == result.ExcessLoad:
		return ", and did not sustain this load before the fault either"
	case end.Reason == result.LastingFault && end.Verdict == result.Overloaded:
		return ", because the load exceeds its capacity while the fault lasts"
	case end.Reason == result.LastingFault:
		return "; a fault is still in effect"
	default:
		return ""
	}
}

// Overhead formats the main cost of conflicts at the end of a run that did not recover, as in "lock wait 92%". It returns
// "" if conflicts are negligible.
func Overhead(b *result.Backlog) string {
	switch {
	case !b.EndsContended():
		return ""
	case b.Blocking >= b.Restarts:
		return "lock wait " + units.Share(b.Blocking)
	default:
		return "aborts and backoff " + units.Share(b.Restarts)
	}
}
