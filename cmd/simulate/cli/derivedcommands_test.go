package cli

import (
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/settingtable"
	"interleave/internal/engine/policies"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads"
)

// This file derives the commands of TestReleasedCommands from the tables of settings and parameters. It may propose invalid
// ones, since only those that a release accepts are recorded. A change here affects only later recordings.

// sampleValues has values for the settings and parameters whose declarations suggest none, or none that suit a short run.
var sampleValues = map[string]string{
	"protocol": "2pl calvin cockroach", "workload": "ycsb bank", "mix": "a c e", "distribution": "uniform zipfian",
	"classes": "a:1:ops=1;b:1:ops=2 a:1:read=1;b:1:ops=2,rmw=1", "priority": "a=1 b=1", "transactions": "payment=1 new-order=1",
	"keys": "50 100", "theta": "0.5 0.9", "sql": "select-only simple-update", "start-time": "2000-01-01 2030-01-01",
	"clients": "2 3", "rate": "0 100", "requests": "2 3", "duration": "10ms 20ms", "warmup": "0s 1ms", "precision": "0",
	"extend": "none both", "max-virtual-time": "1h 2h", "deadline": "none 5us 1s", "starvation-after": "1ms 1s",
	"shards": "1 3", "replicas": "1 3", "machines": "3 4", "cpus": "0 4", "shared-cpus": "none all", "loss": "0 0.01",
	"network": "lan three-zones", "regions": "three-zones five-regions", "leaders": "any by-node",
	"client-zones": "all tokyo-1", "ordering-zone": "first tokyo-1", "txn-shards": "1 2",
	"fault": "none pause:n1@5ms+5ms", "crash": "n1@5ms+5ms n2@5ms+5ms", "election-timeout": "50ms 100ms",
	"lease": "40ms 50ms", "backoff-factor": "2 3", "every": "1 10", "hot-data": "0.1 0.2", "remote": "0 1",
	"phases": "a:10ms;b:10ms:ops=2,clients=1",
}

// sampleContexts has the flags that a setting or a parameter needs in all of its commands. The keys list their names.
var sampleContexts = map[string]string{
	"clock-drift clock-catch-up":           "--timestamps=clock",
	"priority dedicated-clients":           "--classes=a:1:ops=1;b:1:ops=2",
	"theta":                                "--distribution=zipfian",
	"salt":                                 "--distribution=scrambled-zipfian",
	"hot-data hot-ops every":               "--distribution=moving-hotspot",
	"percentile fraction":                  "--distribution=exponential",
	"remote":                               "--workload-param=txn-shards=2",
	"batch-checks":                         "--pipeline=true",
	"read-path staleness":                  "--protocol=si",
	"service-failover":                     "--timestamps=oracle --network=three-zones --fault=crash:zone=tokyo-1@5ms+5ms --replication=raft --duration=50ms",
	"deadline":                             "--cpus=0",
	"sql scale start-time":                 "--workload=sql",
	"full-replication ordering-zone":       "--protocol=slog --regions=three-zones",
	"multi-home foreign-home client-zones": "--regions=three-zones",
	"fault crash election-timeout lease rpc-timeout": "--replication=raft --duration=50ms",
}

// A variable is a setting or a parameter.
type variable struct {
	name, prefix string // The prefix and a value make a flag.
	values       []string
}

func newVariable(prefix string, d param.Param) variable {
	values := []string{d.Default}
	switch {
	case sampleValues[d.Name] != "":
		values = strings.Fields(sampleValues[d.Name])
	case d.Kind == param.Bool:
		values = []string{"false", "true"}
	case len(param.Choices(d)) > 0:
		values = slices.Clone(param.Choices(d))
	case d.Kind == param.Duration || d.Dist:
		values = append(values, "7ms")
	case d.Kind == param.Int:
		values = append(values, "2")
	default:
		values = append(values, "0.2")
	}
	if values[0] == "" {
		values[0] = strings.NewReplacer("7", "3", "2", "1").Replace(values[1])
	}
	return variable{d.Name, prefix, slices.DeleteFunc(values, func(v string) bool { return strings.Contains(v, " ") })}
}

func settingVariable(name string) variable {
	fields := spec.Fields()
	f := fields[slices.IndexFunc(fields, func(f spec.Field) bool { return f.Name == name })]
	d := param.Param{Name: name, Default: f.Default, Kind: param.String, Dist: f.Kind == spec.KindDist || f.Kind == spec.KindDuration}
	switch f.Kind {
	case spec.KindWhole:
		d.Kind = param.Int
	case spec.KindBool:
		d.Kind = param.Bool
	case spec.KindChoice:
		d.Choices = f.Choices()
	case spec.KindBytes:
		d.Choices = []string{"100MB", "1GB"}
	default:
	}
	return newVariable("--"+names.Shown(name)+"=", d)
}

// flags returns a flag for each value, and last the flags that sweep all of them.
func (v variable) flags() (all []string) {
	for _, value := range v.values {
		all = append(all, v.prefix+value)
	}
	return append(all, strings.Join(all, " "))
}

// commands gives v each of its values, and sweeps it, both in an ordinary run and in one that gives little cause for an
// effect. It then sweeps v under each value of the variables that decide its effect, and together with them.
func (v variable) commands(context string, deciders []variable) (lines []string) {
	for users, flags := range sampleContexts { // order: at most one matches
		if slices.Contains(strings.Fields(users), v.name) {
			context += " " + flags
		}
	}
	flags := v.flags()
	sweep := flags[len(flags)-1]
	flags = append(flags, "--mix=c --shards=1 "+sweep)
	for _, decider := range deciders {
		for _, condition := range decider.flags() {
			flags = append(flags, condition+" "+sweep)
		}
	}
	for _, f := range flags {
		lines = append(lines, shortCommand("run "+context+" "+f))
	}
	return lines
}

// shortCommand adds the flags of a very short run, unless the line has others in their place.
func shortCommand(line string) string {
	for _, usual := range [][]string{
		{"--protocol=2pl"},
		{"--distribution=uniform", "--workload="},
		{"--replication=quorum"},
		{"--clients=2"},
		{"--requests=2", "--duration=", "--per-client="},
		{"--warmup=0s"},
	} {
		name, _, _ := strings.Cut(usual[0], "=")
		if !slices.ContainsFunc(append(usual[1:], name+"="), func(other string) bool { return strings.Contains(line, other) }) {
			line += " " + usual[0]
		}
	}
	var args []string
	for _, arg := range strings.Fields(line + " --jobs=1 --format=json") {
		if !slices.Contains(args, arg) { // A repeated value would be refused.
			args = append(args, arg)
		}
	}
	return strings.Join(args, " ")
}

// paramCommands returns the commands for the parameter d of an owner, which the context selects.
func paramCommands(context, flag string, d param.Param, siblings []param.Param) (lines []string) {
	of := func(d param.Param) variable { return newVariable(flag+"="+d.Name+"=", d) }
	if other := param.Find(siblings, d.Requires.Param); other != nil {
		lines = of(d).commands(context, []variable{of(*other)})
		if !d.Requires.Above { // The further conditions matter once this one holds.
			context += " " + of(*other).prefix + d.Requires.Value
		}
	}
	var deciders []variable
	for _, need := range d.Needs {
		switch other := param.Find(siblings, need.On); {
		case other != nil:
			deciders = append(deciders, of(*other))
		case need.On == "":
			deciders = append(deciders, settingVariable("mix"))
		default:
			deciders = append(deciders, settingVariable(need.On))
		}
	}
	return append(lines, of(d).commands(context, deciders)...)
}

// searchCommands varies the conditional parameters of 2pl under a workload without conflicts. A search has dozens of runs,
// so one protocol stands for all.
func searchCommands() (lines []string) {
	for _, d := range txnproto.MustProtocol("2pl").Params {
		values := d.Name + "=" + strings.Join(newVariable("", d).values[:2], ",")
		for _, search := range []string{
			"tune --budget=40 --vary=" + values, "tune --budget=40 --vary=mpl=0,1 --param=" + values,
			"sensitivity --protocol=2pl,occ --vary=" + values, "sensitivity --protocol=2pl,occ --vary=clients=1 --param=" + values,
		} {
			lines = append(lines, shortCommand(search+" --mix=c --ops=1 --shards=1 --replication=none"))
		}
	}
	return lines
}

func derivedCommands() []string {
	lines := searchCommands()
	for _, f := range spec.Fields() {
		row := settingtable.Named(f.Name)
		if row.Name == "" || f.Kind == spec.KindMap { // The first kind names output files, or describes the comparison.
			continue
		}
		var deciders []variable
		for _, name := range row.RequiredSettings() {
			deciders = append(deciders, settingVariable(name))
		}
		lines = append(lines, settingVariable(row.Name).commands("", deciders)...)
	}

	seen := map[string]bool{} // A declaration that several owners share is tried under the first.
	addOwner := func(context, flag string, params []param.Param) {
		lines = append(lines, shortCommand("run "+context))
		for _, d := range params {
			if key := d.Name + d.Default + d.Help; !seen[key] {
				seen[key] = true
				lines = append(lines, paramCommands(context, flag, d, params)...)
			}
		}
	}
	for _, p := range txnproto.Protocols() {
		addOwner("--protocol="+p.Name, "--param", p.Params)
	}
	for _, p := range policies.All() {
		switch {
		case p.NewRetry != nil:
			addOwner("--retry="+p.Name, "--param", p.Params)
		case p.NewAdmission != nil:
			addOwner("--mpl=1 --admission-order="+p.Name, "--param", p.Params)
		default:
			addOwner("--param=queue="+p.Name, "--param", p.Params)
		}
	}
	for _, w := range workloads.Workloads() {
		addOwner(strings.TrimSuffix("--workload="+w.Name, "--workload=ycsb"), "--workload-param", w.Params)
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}
