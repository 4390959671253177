// Package upgrade converts the results of earlier releases to the current form. The table in changes.go records
// what each release changed, and the functions of this package are derived from it.
//
// Code that matches or repeats stored runs calls [Result] once, when it receives them. result.ReadJSON does not: other
// programs rely on the fields as they were stored, and simulate report writes them back unchanged.
//
// An upgrade never invents a measurement. One that a release did not make stays absent, as it is in a run to which it
// does not apply, and [Comparable] keeps it out of a verification.
//
// The defaults of each release are in sim/spec/releases.go. Notes that were stored only as text are recovered by
// note.Decode, which also serves other modules, and findings/retirednotes.go has the kinds that no run reports any more.
package upgrade

import (
	"encoding/json"
	"slices"

	"interleave/internal/base/semver"
	"interleave/reports/result"
)

// Result returns a stored result in the current form: with its version, the current names of the flags in its
// command, and the kinds of its stations. It returns a copy if it has to convert anything.
func Result(stored *result.Result) *result.Result {
	r := stored
	for _, c := range changes {
		if c.convert != nil && c.isAfter(stored.Version) {
			r = new(*r)
			c.convert(r)
		}
	}
	return r
}

// Results applies Result to each element.
func Results(stored []*result.Result) []*result.Result {
	results := make([]*result.Result, len(stored))
	for i, r := range stored {
		results[i] = Result(r)
	}
	return results
}

// Redefinition names measurements whose definition a release has changed.
type Redefinition struct {
	Release      string // such as 0.4
	Measurements string // such as "outages and recovery times"
}

// Comparable prepares an upgraded result for a comparison with a repetition of its run. It returns a copy of stored
// that has the values of repeated wherever the two cannot be expected to agree: in the fields that stored lacks, and
// in those that were redefined after its release. It also returns those redefinitions.
func Comparable(stored, repeated *result.Result) (*result.Result, []Redefinition, error) {
	r, err := deepCopy(stored)
	if err != nil {
		return nil, nil, err
	}
	var redefinitions []Redefinition
	for _, c := range changes {
		if c.added != nil {
			c.added(r, repeated)
		}
		if c.redefined != nil && c.isAfter(stored.Version) && c.redefined(r, repeated) && c.measurements != "" {
			redefinitions = append(redefinitions, Redefinition{c.release, c.measurements})
		}
	}
	return r, redefinitions, nil
}

// ValueCorrected reports whether a metric was corrected after the given version.
func ValueCorrected(metric, version string) bool {
	return slices.ContainsFunc(changes, func(c change) bool { return slices.Contains(c.correctedValues, metric) && c.isAfter(version) })
}

// IntervalCorrected reports whether the confidence interval of a metric over seeds was corrected after the given
// version, which therefore derived another interval from the same results.
func IntervalCorrected(metric string, ofDifference bool, version string) bool {
	return slices.ContainsFunc(changes, func(c change) bool {
		return slices.Contains(c.correctedIntervals, metric) && c.ofDifferences == ofDifference && c.isAfter(version)
	})
}

// isAfter reports whether the change was made after the given version of a result. The first release recorded no
// version. A malformed one counts as current.
func (c change) isAfter(version string) bool {
	return version == "" || semver.IsValid(version) && semver.Compare(version, c.release) < 0
}

// deepCopy returns a copy of the fields of r that are stored in JSON.
func deepCopy(r *result.Result) (*result.Result, error) {
	text, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	c := &result.Result{}
	return c, json.Unmarshal(text, c)
}
