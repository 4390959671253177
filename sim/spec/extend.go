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
		get:     func(r *Run) string { return extendName(r.ExtendsWarmup(), r.ExtendsRequests()) },
	}
	choices := f.Choices()
	f.set = func(r *Run, s string) error {
		warmup, requests := s == extendBoth || s == extendWarmup, s == extendBoth || s == extendRequests
		if s != extendName(warmup, requests) {
			return unknownName("extend", s, choices)
		}
		r.extend(warmup, requests)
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

// extend marks the current values of Warmup and Requests as minimums, or as exact.
func (r *Run) extend(warmup, requests bool) {
	r.extension = extension{warmup: warmup, requests: requests}
	if warmup {
		r.extension.minWarmup = r.Warmup
	}
	if requests {
		r.extension.minRequests = r.Requests
	}
}

// ExtendsWarmup reports whether Warmup is a minimum, which the run extends until its initial transient
// is over. Changing Warmup disables the extension.
func (r *Run) ExtendsWarmup() bool {
	return r.extension.warmup && r.extension.minWarmup == r.Warmup && r.canExtend(extendWarmup)
}

// ExtendsRequests reports whether Requests is a minimum, which the run extends until its confidence
// intervals are reliable. Changing Requests disables the extension.
func (r *Run) ExtendsRequests() bool {
	return r.extension.requests && r.extension.minRequests == r.Requests && r.canExtend(extendRequests)
}

// canExtend reports whether the run could extend a setting. Finite workloads, phases and fault plans have no
// steady state to wait for, and duration and precision are stopping rules of their own.
func (r *Run) canExtend(setting string) bool {
	if setting != extendWarmup && setting != extendRequests {
		return false
	}
	finite := r.PerClient > 0 || workloadInfo(r.Workload).Requests > 0
	return !finite && !r.changesOverTime() && !r.HasFaults() && !r.DetectsFailures() && (setting == extendWarmup || r.Duration == 0 && r.Precision == 0)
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
	r.extend(warmup && r.canExtend(extendWarmup), requests && r.canExtend(extendRequests))
}
