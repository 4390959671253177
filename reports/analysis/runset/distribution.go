package runset

import (
	"slices"
	"strconv"

	"interleave/internal/base/param"
	"interleave/reports/result"
)

// Distribution is how a run chooses its keys.
type Distribution struct {
	Name  string // such as zipfian; "" if the workload has no choice
	Theta string // "" if the distribution has no such parameter
}

// DistributionOf returns the key distribution of a run, without what all its phases replace.
func DistributionOf(r *result.Result) Distribution {
	everyPhaseSets := func(name string) bool {
		return r.Phases != nil && !slices.ContainsFunc(r.Phases, func(p result.Phase) bool { return p.Settings[name] == "" })
	}
	if everyPhaseSets("distribution") {
		return Distribution{}
	}
	d := Distribution{Name: r.Setting("distribution")}
	if theta, err := strconv.ParseFloat(r.Setting("theta"), 64); err == nil && !everyPhaseSets("theta") {
		d.Theta = param.Value{Float: theta}.Format(param.Float)
	}
	return d
}

// String formats the distribution for a table cell: "zipfian 0.8".
func (d Distribution) String() string {
	if d.Theta == "" {
		return d.Name
	}
	return d.Name + " " + d.Theta
}
