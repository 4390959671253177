package why

import (
	"slices"
	"strconv"
	"time"

	"interleave/internal/base/settingtable"
	"interleave/internal/base/units"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// This file chooses the load and the length of the runs of a control.

const (
	heavyFactor   = 16     // A heavy load has so many times the clients.
	heavyRequests = 12_000 // Its runs complete at most about so many requests, including those of the warm-up.
)

// isClosedLoop reports whether the clients of a run send requests as fast as they are served, and never run out of them.
func isClosedLoop(r *result.Result) bool {
	return r.Settings().Rate == 0 && r.Settings().PerClient == 0 && r.Unfinished > 0
}

// followsTimetable reports whether faults or phases fix the length of a run.
func followsTimetable(r *result.Result) bool { return r.Faulted() || r.Phases != nil }

func givesClients(p Pair) bool {
	return p.Leader.Runs[0].Settings().IsExplicit("clients") || p.Rival.Runs[0].Settings().IsExplicit("clients")
}

// heavyLoad returns the changer that multiplies the clients, or nil if the rows have no common number of them to multiply.
//
// A run that thrashes never becomes steady, and the stopping rule would extend it for minutes. Each run therefore has a fixed
// duration, in which its CPUs and its clients can complete heavyRequests.
func heavyLoad(p Pair) changer {
	clients := p.Leader.Runs[0].Settings().Clients
	for _, v := range p.sides() {
		r := v.Runs[0]
		isAdjustable := isClosedLoop(r) && !followsTimetable(r) && r.Peak == nil && !r.Settings().DedicatedClients
		if !isAdjustable || r.Settings().Clients != clients || v.Throughput().Mean == 0 {
			return nil
		}
	}
	return func(r *result.Result) note.Changes {
		highestRate := max(r.Throughput, 1) / max(runset.HighestUtilization(r), 1.0/heavyFactor)
		duration := units.ThreeDigits(time.Duration(heavyRequests / highestRate * float64(time.Second)))
		return note.Changes{}.Set("clients", strconv.Itoa(heavyFactor*clients)).
			Set("warmup", units.Duration(units.ThreeDigits(duration/4))).Set("duration", units.Duration(duration))
	}
}

// withOneClient is the last resort for a workload whose conflicts no setting removes.
func withOneClient(r *result.Result) note.Changes {
	if withoutConflicts(r) != nil || !isClosedLoop(r) || followsTimetable(r) || r.Peak != nil {
		return nil
	}
	return setTo("1", "clients")(r)
}

// equalLoad returns the changer that gives two rows at their peaks the lower of their loads, which both can sustain. It returns
// nil if they are not at their peaks, or have the same load.
func equalLoad(p Pair) changer {
	if p.Leader.Runs[0].Peak == nil || p.Rival.Runs[0].Peak == nil {
		return nil
	}
	lowest, highest := runset.ClientRange(slices.Concat(p.Leader.Runs, p.Rival.Runs))
	if lowest == highest {
		return nil
	}
	return func(r *result.Result) note.Changes {
		if r.Settings().Clients == lowest {
			return nil
		}
		return note.Changes{}.Set("clients", strconv.Itoa(lowest))
	}
}

var defaultWarmup, _ = time.ParseDuration(settingtable.Default("warmup"))

// withAutomaticLength returns a changer that also leaves the length of a changed run to the stopping rule, if that has a fixed
// duration, a long fixed warm-up, or the length of a run at its peak. Without a cost, it might otherwise complete hundreds of
// times as many requests.
func withAutomaticLength(change changer) changer {
	return func(r *result.Result) note.Changes {
		changes, s := change(r), r.Settings()
		hasLongWindow := s.Duration > 0 || r.Peak != nil
		hasLongWarmup := s.Warmup > defaultWarmup && (s.Text("extend") == "none" || s.Text("extend") == "requests")
		if changes == nil || !isClosedLoop(r) || followsTimetable(r) || !hasLongWindow && !hasLongWarmup {
			return changes
		}
		if hasLongWindow {
			changes = changes.Set("requests", settingtable.Default("requests"))
		}
		return changes.Set("warmup", settingtable.Default("warmup")).Set("extend", "both")
	}
}
