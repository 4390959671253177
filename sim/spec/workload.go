package spec

import (
	"errors"
	"fmt"
	"slices"

	"interleave/internal/base/param"
	"interleave/internal/base/registry"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads"
	"interleave/workloads/pgbench"
)

// NewWorkload creates the run's workload. With phases, it is that of the first phase which has all the classes.
func (r *Run) NewWorkload() (txnproto.Workload, error) {
	set, err := r.NewWorkloads()
	if err != nil {
		return nil, err
	}
	return set.Main(), nil
}

// newWorkload is NewWorkload without the phases.
func (r *Run) newWorkload() (txnproto.Workload, error) {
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

// limitsWaitsByDefault reports whether the workload has the parameter wait, and its default is not to block.
func (r *Run) limitsWaitsByDefault() bool {
	return slices.ContainsFunc(workloadParams(r.Workload), func(d param.Param) bool { return d.Name == workloads.WaitParam && d.Default != d.Choices[0] })
}

// defaultShare is the fraction of reads, and that of read-modify-writes, if a YCSB run gives no fractions. The workload
// chooses it, and a Run does not store it.
const defaultShare = "0.5"

// isSQL reports whether a workload is the built-in one that runs SQL scripts.
func isSQL(workload string) bool { return registry.Is(registry.Workload, workload, pgbench.Name) }

// workloadConfig is a workload's declared parameters, and their values in one run.
type workloadConfig struct {
	declared []txnproto.Param
	values   map[string]string
	phases   []phase
}

func (r *Run) workload() workloadConfig {
	return workloadConfig{workloadParams(r.Workload), r.WorkloadParam, r.phases.list}
}

// distributions returns the key distribution of the run, and those of its phases.
func (w workloadConfig) distributions() []string {
	all := []string{w.values["distribution"]}
	for i := range w.phases {
		if d := w.phases[i].get("distribution"); d != "" && !slices.Contains(all, d) {
			all = append(all, d)
		}
	}
	return all
}

// uses reports whether the workload has a parameter. The parameter of a key distribution is used only
// if that distribution is selected.
func (w workloadConfig) uses(name string) bool {
	if !hasParam(w.declared, name) {
		return false
	}
	owners := distributionsWith[name]
	return len(owners) == 0 || slices.ContainsFunc(w.distributions(), func(d string) bool { return slices.Contains(owners, d) }) ||
		!hasParam(w.declared, "distribution") // without a key distribution, name is an ordinary workload parameter
}

// defaultOf returns the default of a parameter in the run. For a YCSB core workload (mix a to f), theta defaults
// to the value that YCSB uses.
func (w workloadConfig) defaultOf(name string) string {
	if name == "theta" && workloads.CoreDistribution(w.values["mix"]) != "" {
		return coreTheta
	}
	return w.declaredDefault(name)
}

func (w workloadConfig) declaredDefault(name string) string {
	if d := param.Find(w.declared, name); d != nil {
		return d.Default
	}
	return ""
}

// distributionsWith maps the name of a parameter to the key distributions that have it. It is
// precomputed, because a sweep consults it for every run.
var distributionsWith = func() map[string][]string {
	owners := map[string][]string{}
	for _, c := range rng.Choosers() {
		for _, p := range c.Params {
			owners[p.Name] = append(owners[p.Name], c.Name)
		}
	}
	return owners
}()

// workloadParamKeys returns the keys in assignments of the named workload parameters.
func workloadParamKeys(names []string) []string {
	keys := slices.Clone(names)
	for i, name := range keys {
		if !shorthands[name] {
			keys[i] = "workload-param." + name
		}
	}
	return keys
}
