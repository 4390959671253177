package spec

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"interleave/internal/base/message"
	"interleave/internal/base/param"
	"interleave/internal/base/registry"
	"interleave/internal/base/settingtable"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
	"interleave/workloads"
	"interleave/workloads/pgbench"
	"interleave/workloads/phases"
)

// Traffic describes the requests of a run: its workload, with the parameters that it has in the run and in each phase,
// and the priorities and deadlines of its classes.
type Traffic struct{ run *Run }

// Traffic returns the requests of the run.
func (r *Run) Traffic() Traffic { return Traffic{r} }

// choosesByHome reports whether a parameter of the run's workload enables home regions.
func (t Traffic) choosesByHome() bool {
	has := func(name string) bool { return t.run.WorkloadParam[name] != "" && t.uses(name) }
	return has(workloads.MultiHomeParam) || has(workloads.ForeignHomeParam)
}

// NewWorkload creates the run's workload. With phases, it is that of the first phase which has all the classes.
func (t Traffic) NewWorkload() (txnproto.Workload, error) {
	set, err := t.NewWorkloads()
	if err != nil {
		return nil, err
	}
	return set.Main(), nil
}

// NewWorkloads creates the workloads of all phases.
func (t Traffic) NewWorkloads() (*phases.Set, error) {
	r := t.run
	start := atStart(r)
	start.WorkloadParam = r.WorkloadParam
	own, err := start.Traffic().newWorkload()
	if err != nil || !r.HasPhases() {
		return phases.Steady(own), err
	}
	set, instances := &phases.Set{}, map[string]int{}
	for i, p := range periodsOf(r) {
		given, key := &r.phases.list[i], fmt.Sprint(p.Run.WorkloadParam) // fmt sorts the keys
		if _, known := instances[key]; !known {
			instances[key] = len(set.Instances)
			w := own
			if !maps.Equal(p.Run.WorkloadParam, r.WorkloadParam) {
				p.Run.Clients = start.Clients
				if w, err = p.Run.Traffic().newWorkload(); err != nil {
					return nil, given.errorf("%v", message.Of(err))
				}
				err = phases.CheckData(own, w)
			}
			if err = cmp.Or(err, set.AddInstance(w)); err != nil {
				return nil, given.errorf("%s cannot be set, because %v: want settings that change only the requests", formatPhaseSettings(given.workloadSettings()), err)
			}
		}
		if err := set.AddPhase(instances[key], p.Weights); err != nil {
			return nil, given.errorf("%v", err)
		}
	}
	set.Join()
	return set, nil
}

// newWorkload is NewWorkload without the phases.
func (t Traffic) newWorkload() (txnproto.Workload, error) {
	r := t.run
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
func (t Traffic) limitsWaitsByDefault() bool {
	return slices.ContainsFunc(workloadParams(t.run.Workload), func(d param.Param) bool { return d.Name == workloads.WaitParam && d.Default != d.Choices[0] })
}

// scans reports whether the run's workload is known to scan. Whether SQL does depends on the plan of each statement.
func (t Traffic) scans() bool {
	if t.run.Workload == pgbench.Name {
		return true
	}
	set, err := t.NewWorkloads() // The validator reports an invalid workload.
	return err == nil && slices.ContainsFunc(set.Instances, func(w txnproto.Workload) bool {
		scanning, ok := w.(clienthook.Scanning)
		return ok && scanning.Scans()
	})
}

// operationShare returns the fraction of a kind of operation, such as read, even if the run only implies it.
func (t Traffic) operationShare(kind string) (share float64, ok bool) {
	if !slices.Contains(settingtable.OperationShares, kind) || t.run.WorkloadParam["classes"] != "" {
		return 0, false
	}
	w, _ := t.NewWorkload() // Expand has validated the run
	if mix, ok := w.(interface{ Share(string) (float64, bool) }); ok {
		return mix.Share(kind)
	}
	return 0, false
}

// defaultShare is the fraction of reads, and that of read-modify-writes, if a YCSB run gives no fractions. The workload
// chooses it, and a Run does not store it.
const defaultShare = "0.5"

// isSQL reports whether a workload is the built-in one that runs SQL scripts.
func isSQL(workload string) bool { return registry.Is(registry.Workload, workload, pgbench.Name) }

// distributions returns the key distribution of the run, and those of its phases.
func (t Traffic) distributions() []string {
	all := []string{t.run.WorkloadParam["distribution"]}
	for _, p := range t.run.phases.list {
		if d := p.get("distribution"); d != "" && !slices.Contains(all, d) {
			all = append(all, d)
		}
	}
	return all
}

// uses reports whether the workload has a parameter. The parameter of a key distribution is used only
// if that distribution is selected.
func (t Traffic) uses(name string) bool {
	declared := workloadParams(t.run.Workload)
	if !hasParam(declared, name) {
		return false
	}
	owners := distributionsWith[name]
	return len(owners) == 0 || slices.ContainsFunc(t.distributions(), func(d string) bool { return slices.Contains(owners, d) }) ||
		!hasParam(declared, "distribution") // without a key distribution, name is an ordinary workload parameter
}

// defaultOf returns the default of a parameter in the run. For a YCSB core workload (mix a to f), theta defaults
// to the value that YCSB uses.
func (t Traffic) defaultOf(name string) string {
	if name == "theta" && workloads.CoreDistribution(t.run.WorkloadParam["mix"]) != "" {
		return coreTheta
	}
	return t.declaredDefault(name)
}

func (t Traffic) declaredDefault(name string) string {
	if d := param.Find(workloadParams(t.run.Workload), name); d != nil {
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
