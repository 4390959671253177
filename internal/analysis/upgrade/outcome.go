package upgrade

import (
	"interleave/reports/result"
)

// InSearch returns a run of a stored search. A search can be replayed only under the rules by which it chose
// its runs, so those of releases before 0.10 keep their former outcomes.
func InSearch(r *result.Result) *result.Result {
	if !(change{release: "0.10"}).isAfter(r.Version) {
		return r
	}
	return r.WithFormerOutcome()
}
