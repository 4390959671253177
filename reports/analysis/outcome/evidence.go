package outcome

import (
	"interleave/internal/base/message"
	"interleave/reports/result/note"
)

// Evidence is what the detectors have observed about the steadiness of a run, and what its metrics do not show. Each field
// has one detector, and nothing resets it.
type Evidence struct {
	Backlog       note.Backlog   // the requests in progress at the end
	Transient     note.Transient // a first part of the window with another throughput
	Drifts        bool           // the latency of an open loop has not settled
	FallingBehind string         // the resource that cannot keep up with background writes

	// Disturbed says that the run is not meant to be steady, because of a finite workload, phases, a fault or a failover.
	Disturbed bool
	Stopped   string // the verdict of a failure that ended the window
	Stalled   bool   // a check found no progress, even if a more serious failure is the verdict

	// Stated is the only evidence of a result that was read, because JSON lacks the observations. It is nil otherwise.
	Stated *Flags
}

// Flags are the JSON fields that summarize the outcome of a run.
type Flags struct {
	Unsteady   string
	Unstable   bool
	Overloaded bool
}

// Steadiness returns GrowingBacklog, Trend or 0.
func (e Evidence) Steadiness() Outcome {
	switch {
	case e.Stalled:
		return GrowingBacklog
	case e.Disturbed && e.Stopped == "":
		return 0
	case e.Backlog.Grows, e.FallingBehind != "", e.Stated != nil && e.Stated.Unstable:
		return GrowingBacklog
	case e.Backlog.Ages, e.Transient.Length > 0, e.Drifts, e.Stopped != "", e.Stated != nil && e.Stated.Unsteady != "":
		return Trend
	default:
		return 0
	}
}

// Reason words the most telling sign that the run is not steady, or returns "" if there is none.
func (e Evidence) Reason() string {
	switch {
	case e.Stopped != "":
		return "the run ended with the verdict " + e.Stopped
	case e.Disturbed:
		return ""
	case e.FallingBehind != "":
		return note.FallingBehind(message.Text(e.FallingBehind)).String()
	case e.Drifts:
		return note.DriftingLatency
	case e.Backlog.Grows, e.Backlog.Ages:
		return e.Backlog.String()
	case e.Transient.Length > 0:
		return e.Transient.String()
	case e.Stated != nil:
		return e.Stated.Unsteady
	default:
		return ""
	}
}
