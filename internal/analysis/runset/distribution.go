package runset

import "interleave/reports/result"

// Distribution is how a run chooses its keys.
type Distribution struct {
	Name  string // such as zipfian; "" if the workload has no choice
	Theta string // "" if the distribution has no such parameter
}

// DistributionOf returns the key distribution of a run.
func DistributionOf(r *result.Result) Distribution {
	return Distribution{r.Setting("distribution"), r.Setting("theta")}
}

// String formats the distribution for a table cell: "zipfian 0.8".
func (d Distribution) String() string {
	if d.Theta == "" {
		return d.Name
	}
	return d.Name + " " + d.Theta
}
