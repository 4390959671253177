// Package outcome defines the symptoms that keep the numbers of a run, or of runs that differ only in their seeds, from being
// taken at face value. A failed check, which is the verdict of a result, is one of them.
//
// The detectors of a run record what they have observed as its [Evidence]. result.Result.Outcome is a pure function of
// that evidence and of the run's metrics, and steady.Of combines the outcomes of seeds. The [Flags] of a result's JSON are
// derived from the outcome when it is written, and become its evidence when it is read.
package outcome

import "math/bits"

// Outcome is a set of symptoms. The most serious one is its cause, and decides its kind. The zero value is healthy.
type Outcome uint16

// The symptoms, from the most serious to the least.
const (
	NoProgress     Outcome = 1 << iota // the run stopped completing requests
	ShutOut                            // some clients of a closed loop are never served
	GrowingBacklog                     // without a fault, the backlog grows without bound
	FailedCheck                        // the run failed a check, or reached a limit
	Collapse                           // after its faults, it no longer serves a load that it served before
	OverCapacity                       // with faults or phases, it lacks the capacity for its load
	NoRecovery                         // it ended before it had recovered from its faults, or from the backlog of a phase
	TooShort                           // the backlog grows, but only a longer run can show whether it does so without bound
	MostlyLate                         // most requests exceed their threshold
	LateClass                          // most requests of one class do, although they are not starved
	FailedRequests                     // over MaxFailed of the requests ended without their work done
	Trend                              // the values depend on the length of the run
	ShortWindow                        // the warm-up or the window is so short that all seeds share a bias
)

// The groups of symptoms that have a common consequence.
const (
	// Unstable runs are not ranked.
	Unstable = NoProgress | GrowingBacklog
	// NotSteady runs have no confidence intervals over seeds, and their values are marked. Runs with faults are not meant to
	// be steady, so their symptoms are not among these.
	NotSteady = Unstable | TooShort | Trend
	// FallsBehind runs do not sustain their load, or are too short to show that they do.
	FallsBehind = Unstable | TooShort | Collapse | OverCapacity
	// Overloaded runs delay most requests of a class, or of all classes.
	Overloaded = OverCapacity | MostlyLate | LateClass
)

// MaxFailed is the largest share of failed requests that p99 does not hide.
const MaxFailed = 0.01

// names has the name of each symptom, and the kind of outcome that it causes.
var names = [...]struct{ symptom, kind string }{
	{"no-progress", "unstable"},
	{"shut-out", "shut-out"},
	{"growing-backlog", "unstable"},
	{"failed-check", "failed"},
	{"collapse", "collapsed"},
	{"over-capacity", "overloaded"},
	{"no-recovery", "not-recovered"},
	{"ageing-requests", "too-short"},
	{"mostly-late", "overloaded"},
	{"late-class", "overloaded"},
	{"failed-requests", "failed-requests"},
	{"trend", "unsteady"},
	{"short-window", "short-window"},
}

// All has every symptom.
const All Outcome = 1<<len(names) - 1

// Has reports whether o has any of the symptoms.
func (o Outcome) Has(symptoms Outcome) bool { return o&symptoms != 0 }

// Cause returns the most serious symptom, or 0.
func (o Outcome) Cause() Outcome { return o & -o }

// Kind names the outcome as a whole.
func (o Outcome) Kind() string {
	if o == 0 {
		return "ok"
	}
	return names[bits.TrailingZeros16(uint16(o))].kind
}

// Symptoms names the symptoms, beginning with the cause.
func (o Outcome) Symptoms() (all []string) {
	for i, name := range names {
		if o.Has(1 << i) {
			all = append(all, name.symptom)
		}
	}
	return all
}
