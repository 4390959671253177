package spec

import (
	"errors"
	"fmt"
	"slices"

	"interleave/internal/base/registry"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/workloads"
	"interleave/workloads/pgbench"
)

// NewWorkload makes the run's workload.
func (r *Run) NewWorkload() (txnproto.Workload, error) {
	generators := r.Clients
	if r.Rate > 0 {
		generators = 1
	}
	w, err := workloads.New(r.Workload, r.WorkloadParam, generators)
	var dependent interface{ Under(protocol string) error }
	if errors.As(err, &dependent) {
		err = fmt.Errorf("workload %s: %w", r.Workload, dependent.Under(r.Protocol))
	}
	return w, err
}

// WaitClause is the workload's parameter wait, "" where operations wait, or it has none.
func (r *Run) WaitClause() string {
	for _, d := range workloadParams(r.Workload) {
		if d.Name != workloads.WaitParam {
			continue
		}
		w, given := r.WorkloadParam[d.Name]
		if !given {
			w = d.Default
		}
		if w != d.Choices[0] {
			return w
		}
	}
	return ""
}

// runsSQL reports whether the workload is the built-in one of SQL scripts.
func (r *Run) runsSQL() bool { return registry.Is(registry.Workload, r.Workload, pgbench.Name) }

// uses reports whether the run's workload has the parameter name, and its
// distribution too when it is one of a distribution's.
func (r *Run) uses(name string) bool {
	if !hasParam(workloadParams(r.Workload), name) {
		return false
	}
	owners := distributionsWith(name)
	return len(owners) == 0 || slices.Contains(owners, r.WorkloadParam["distribution"]) ||
		!hasParam(workloadParams(r.Workload), "distribution") // the name then has another meaning
}

// paramDefault is the default of a workload parameter in this run: a core mix has YCSB's theta.
func (r *Run) paramDefault(name string) string {
	if name == "theta" && workloads.CoreDistribution(r.WorkloadParam["mix"]) != "" {
		return coreTheta
	}
	return workloadDefault(r.Workload, name)
}

// distributionsWith names the distributions of keys that have the parameter name.
func distributionsWith(name string) []string { return distributionsBy[name] }

// distributionsBy is by parameter: laying out the runs of a sweep asks for it often.
var distributionsBy = func() map[string][]string {
	by := map[string][]string{}
	for _, c := range rng.Choosers() {
		for _, p := range c.Params {
			by[p.Name] = append(by[p.Name], c.Name)
		}
	}
	return by
}()

// keysOfParams returns under which keys a spec has a workload's parameters.
func keysOfParams(names []string) []string {
	keys := slices.Clone(names)
	for i, name := range keys {
		if !shorthands[name] {
			keys[i] = "workload-param." + name
		}
	}
	return keys
}
