package spec

import "time"

// These are the values of the setting extend.
const (
	extendNone     = "none"
	extendWarmup   = "warmup"
	extendRequests = "requests"
	extendBoth     = "both"
)

// extension records which of Run.Warmup and Run.Requests are minimums that the run may extend. It also records
// the values that they had when they were marked as minimums. If a program later assigns a different value to
// either field, the mismatch turns off extension, and the run uses exactly the assigned value.
type extension struct {
	warmup, requests bool
	minWarmup        time.Duration
	minRequests      int
}

// extendField returns the setting extend. It must follow warmup and requests in the table, since it
// records their values.
func extendField() Field {
	f := Field{
		Name: "extend", Group: groupMeasure, Kind: KindChoice, single: true,
		Choices: oneOf(extendBoth, extendWarmup, extendRequests, extendNone),
		Help:    "what to extend until the run reaches steady state: warmup, requests, both or none (default: whichever of the two is not given)",
		get:     func(r *Run) string { return extendName(r.Length().ExtendsWarmup(), r.Length().ExtendsRequests()) },
	}
	choices := f.Choices()
	f.set = func(r *Run, s string) error {
		warmup, requests := s == extendBoth || s == extendWarmup, s == extendBoth || s == extendRequests
		if s != extendName(warmup, requests) {
			return unknownName("extend", s, choices)
		}
		setExtension(r, warmup, requests)
		return nil
	}
	return f
}

func extendName(warmup, requests bool) string {
	switch {
	case warmup && requests:
		return extendBoth
	case warmup:
		return extendWarmup
	case requests:
		return extendRequests
	default:
		return extendNone
	}
}

// setExtension marks the current values of Warmup and Requests as minimums, or as exact.
func setExtension(r *Run, warmup, requests bool) {
	r.extension = extension{warmup: warmup, requests: requests}
	if warmup {
		r.extension.minWarmup = r.Warmup
	}
	if requests {
		r.extension.minRequests = r.Requests
	}
}

// chooseExtension sets extend in a run whose other settings are chosen. By default, a run extends the
// settings that are not given.
func (d defaults) chooseExtension(r *Run) {
	warmup, requests := !d.given.has("warmup"), !d.given.has("requests")
	if d.given.has("extend") {
		warmup, requests = r.extension.warmup, r.extension.requests
	} else if d.given.hasPlanOrDetection() {
		// Runs with faults or failure detection are never extended, and the others of their sweep must be comparable with them.
		warmup, requests = false, false
	}
	setExtension(r, warmup && r.Length().canExtend(extendWarmup), requests && r.Length().canExtend(extendRequests))
}
