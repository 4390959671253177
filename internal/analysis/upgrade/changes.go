package upgrade

import (
	"strings"

	"interleave/internal/base/semver"
	"interleave/reports/result"
)

// A change is one way in which the report of a search differs from that of the release before.
type change struct {
	release string // the major and minor version that made the change

	// correctedFields are the fields in the report of a search that are now derived differently from the same runs. Each
	// is a path without list indexes, in which * matches any text. The path of a list or an object only allows it to be
	// absent or to have another length; a final * also allows its contents to differ.
	correctedFields []string
	search          string // the name of that report; see SameReport
}

// changes is in ascending order of release.
var changes = []change{
	{release: "0.8", search: "sensitivity", correctedFields: []string{
		"*.low", "*.high", "*.p_value", "*.threshold.*", "*.status", "*.reason", "*.undecided_at*",
	}},
	{release: "0.8", search: "calibration", correctedFields: []string{
		"rows.predicted_half_width*", "costs.low", "costs.high", "costs.status", "costs.uncertain", "uncertain.*",
	}},
	{release: "0.8", search: "tuning", correctedFields: []string{"*.half_width", "*.significant", "best.status", "leads"}},
	{release: "0.9", search: "tuning", correctedFields: []string{"caveats*"}},
	{release: "0.9", search: "sensitivity", correctedFields: []string{"questions.caveats*", "*.reason"}},
	{release: "0.10", search: "tuning", correctedFields: []string{"caveats*", "best.status", "best.reason"}},
	{release: "0.10", search: "sensitivity", correctedFields: []string{"questions.caveats*", "*.reason"}},
	{release: "0.11", search: "tuning", correctedFields: []string{"caveats*"}},
	{release: "0.11", search: "sensitivity", correctedFields: []string{"questions.caveats*", "*.reason"}},
}

// RankedByMix reports whether r is from the release in which the mix of dedicated clients could keep a protocol from
// winning in the metric of one class. Its stored searches chose their runs by that rule, so its results keep it.
func RankedByMix(r *result.Result) bool { return strings.HasPrefix(r.Version, "0.8.") }

// UsedFormerPeakRule reports whether r is from a release whose search for the peak did not predict the capacity of a
// resource. Only that search gives the same loads again.
func UsedFormerPeakRule(r *result.Result) bool { return semver.Compare(r.Version, "0.10.0") < 0 }
