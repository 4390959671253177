package runset

import (
	"slices"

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
	s := r.Settings()
	everyPhaseSets := func(name string) bool {
		return r.Phases != nil && !slices.ContainsFunc(r.Phases, func(p result.Phase) bool { return p.Settings[name] == "" })
	}
	if everyPhaseSets("distribution") {
		return Distribution{}
	}
	if s.Theta == nil || everyPhaseSets("theta") {
		return Distribution{Name: s.Distribution}
	}
	return Distribution{s.Distribution, param.Value{Float: *s.Theta}.Format(param.Float)}
}

// String formats the distribution for a table cell: "zipfian 0.8".
func (d Distribution) String() string {
	if d.Theta == "" {
		return d.Name
	}
	return d.Name + " " + d.Theta
}
