package upgrade

import (
	"interleave/reports/result"
)

// copyFailed copies the fields that tell errors from intended rollbacks.
func copyFailed(stored, repeated *result.Result) {
	if stored.Failed == nil {
		stored.Failed, stored.Errors = repeated.Failed, repeated.Errors
		eachClass(stored, repeated, func(stored, repeated *result.Class) { stored.Errors = repeated.Errors })
	}
}

// deriveFlags covers release 0.10, whose flags also reflect faults, stalls and single classes.
func deriveFlags(stored, _ *result.Result) bool {
	unstable, overloaded := stored.Unstable, stored.Overloaded
	stored.StoreOutcome()
	return unstable != stored.Unstable || overloaded != stored.Overloaded
}

// InSearch returns a run of a stored search. A search can be replayed only under the rules by which it chose
// its runs, so those of releases before 0.10 keep their former outcomes.
func InSearch(r *result.Result) *result.Result {
	if !(change{release: "0.10"}).isAfter(r.Version) {
		return r
	}
	return r.WithFormerOutcome()
}
