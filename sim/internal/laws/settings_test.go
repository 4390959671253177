package laws

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/kernel/rng"
	"interleave/sim/fuzz/fuzzer"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads"
)

// A command is the flags of simulate run, each as NAME=VALUE. Repeating a name makes a sweep.
type command []string

func (c command) with(flags ...string) command { return slices.Concat(c, flags) }

func (c command) without(names ...string) command {
	return slices.DeleteFunc(slices.Clone(c), func(flag string) bool {
		return slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(flag, name+"=") })
	})
}

// expand applies the flags to s, and then reads the testbed's configuration that the flag spec names.
func (c command) expand(s *spec.Spec) (_ []spec.Run, err error) {
	file := ""
	for _, flag := range c {
		if name, value, _ := strings.Cut(flag, "="); name == "spec" {
			file = value
		} else {
			err = errors.Join(err, s.Add(name, value))
		}
	}
	if file != "" {
		data, readErr := os.ReadFile(file)
		if readErr != nil {
			panic(readErr)
		}
		err = errors.Join(err, s.Load(file, data))
	}
	if err != nil {
		return nil, err
	}
	return s.Expand()
}

// printedCommand reads the command that results give for repeating r, as a shell would.
func printedCommand(r spec.Run) (c command) {
	for _, flag := range strings.Split(r.Command(), " --")[1:] {
		if name, value, ok := strings.Cut(flag, " "); ok {
			flag = name + "=" + strings.Trim(value, `'"`)
		}
		c = append(c, flag)
	}
	return c
}

const refused = "the settings are refused"

func (t *trial) runs(c command) []spec.Run {
	runs, err := c.expand(spec.New())
	t.exempt(err != nil, refused)
	return runs
}

// sweep saves r as a spec and overrides it with flags, which drops the settings that conflict with them.
func (t *trial) sweep(r spec.Run, flags ...string) []spec.Run {
	s := spec.New()
	saved, err := json.Marshal(r)
	if err = errors.Join(err, s.Load("run.json", saved)); err != nil {
		t.fail("the run's JSON is not a spec: "+err.Error(), r)
	}
	runs, err := command(flags).expand(s)
	t.exempt(err != nil, refused)
	return runs
}

func (t *trial) vary(r spec.Run, flags ...string) spec.Run { return t.sweep(r, flags...)[0] }

// valuesOf returns every setting and parameter that r uses, including those at their defaults.
func valuesOf(r spec.Run) (c command) {
	for _, f := range spec.Fields() {
		if f.Kind != spec.KindMap && !f.About && f.Name != "sql-files" && r.Uses(f.Name) && r.Get(f.Name) != "" {
			c = append(c, names.Shown(f.Name)+"="+r.Get(f.Name))
		}
	}
	for _, p := range txnproto.MustProtocol(r.Protocol).Params {
		value, given := r.Param[r.Protocol+"."+p.Name]
		if !given {
			value = p.Default
		}
		if value != "" {
			c = append(c, "param="+p.Name+"="+value)
		}
	}
	w, _ := workloads.Find(r.Workload) // the run is valid
	for _, p := range w.Params {
		value, given := r.WorkloadParam[p.Name]
		if !given && (p.Dist || p.Kind == txnproto.ParamDuration) {
			value = p.Default
		}
		if value != "" && r.Get(p.Name) == "" {
			c = append(c, "workload-param="+p.Name+"="+value)
		}
	}
	return c
}

const pointReads = "testdata/point-reads.sql" // three reads by primary key

var configurations = []string{
	"testdata/detect.h",
	"../../../examples/dbx1000-config.h",
	"../../../scripts/validity/measured/bamboo-ycsb.h",
	"../../spec/testdata/testbeds/benchbase-smallbank.xml",
	"../../testdata/testbeds/benchbase-ycsb-retry.xml",
	"../../testdata/testbeds/deneva-fork.h",
}

// draw returns random settings for one short run without faults.
func (t *trial) draw() command {
	return pick(t, t.fuzzed, t.fuzzed, t.fuzzed, t.fuzzed, t.saturated, t.converted, t.sql)()
}

func (t *trial) fuzzed() command { return t.fuzzedFor(pick(t, txnproto.Protocols()...).Name) }

func (t *trial) fuzzedFor(protocol string) command {
	c, err := fuzzer.Space{Seed: rng.Seed(t.random.Uint64()), Protocols: []string{protocol}, FaultFree: true}.Case(1)
	if err != nil {
		t.fail(err.Error())
	}
	r, _ := c.Run() // a drawn case is valid
	r.Requests = min(r.Requests, 400)
	return printedCommand(r)
}

// cluster returns the settings of c without its workload and its load.
func (c command) cluster() command {
	for _, f := range spec.Fields() {
		if f.Group == "Workload" {
			c = c.without(f.Name)
		}
	}
	return c.without("clients", "dedicated-clients", "think", "rate", "max-open", "mpl", "mpl-keep", "admission-order",
		"deadline", "attempt-timeout", "retry-buffer", "requests", "warmup").with("warmup=0s")
}

// saturated has queues for the CPUs that are longer than the default RPC timeout. Slow messages achieve that with
// hundreds of clients, where the default costs need thousands.
func (t *trial) saturated() command {
	return t.fuzzed().cluster().without("cpus", "cpu-message").with(
		"distribution=uniform", "ops=2", "cpus=1", "requests=800", pick(t, "clients=100", "clients=300"), pick(t, "cpu-message=200µs", "cpu-message=2ms"))
}

func (t *trial) converted() command {
	return command{"spec=" + pick(t, configurations...), "clients=8", "requests=300", "warmup=0s", fmt.Sprint("seed=", t.random.Uint64n(1e6))}
}

func (t *trial) sql() command {
	return t.fuzzed().cluster().with("workload=sql", "sql="+pick(t, pointReads, "simple-update", "tpcb-like+select-only"), "clients=4", "requests=150")
}
