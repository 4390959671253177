package laws

import (
	"slices"
	"strings"

	"interleave/sim/spec"
)

// companies are dimensions of a sweep. Faults and seeds are not among them: a fault plan's baseline gets its failure
// detection, and several seeds share one measurement window.
var companies = []command{
	{"protocol=aria", "protocol=silo", "protocol=2pl"},
	{"protocol=postgres", "protocol=sqlite", "protocol=spanner"},
	{"protocol=polaris", "protocol=bamboo", "protocol=calvin"},
	{"clients=4", "clients=64"},
	{"nodes=3", "nodes=6"},
	{"shards=1", "shards=4"},
	{"replicas=1", "replicas=3"},
	{"cpus=2", "cpus=4"},
	{"ops=2", "ops=16"},
	{"workload=ycsb", "workload=tpcc", "workload=bank"},
	{"distribution=uniform", "distribution=zipfian"},
	{"read=0.5", "read=0.9"},
	{"retry=immediate", "retry=fixed"},
	{"rate=0", "rate=1000"},
	{"warmup=2ms", "warmup=1s"},
	{"fsync=0s", "fsync=1ms"},
}

// anyCompany requires that a sweep has the runs that each of its rows has alone. So must its saved spec, and the runs
// that a search derives from it. Equal settings give equal results, so nothing is simulated.
func anyCompany(t *trial) {
	file := func() command { return command{"spec=" + pick(t, append(configurations, "testdata/batched.h")...)} }
	first, second := pick(t, companies...), pick(t, companies...)
	nameOf := func(c command) string { return c[0][:strings.IndexByte(c[0], '=')] }
	t.exempt(nameOf(first) == nameOf(second), "the two dimensions are the same")
	base := pick(t, file, file, file, t.fuzzed)().without(nameOf(first), nameOf(second))
	sweep, s, saved := slices.Concat(base, first, second), spec.New(), spec.New()
	runs, err := sweep.expand(s)
	t.exempt(err != nil, refused)
	what := "the sweep --" + strings.Join(sweep, " --")
	equal := func(a, b spec.Run) bool { return a.Identity() == b.Identity() }
	for _, a := range first {
		for _, b := range second {
			alone, _ := base.with(a, b).expand(spec.New()) // A sweep skips or ignores what is refused alone.
			for _, r := range alone {
				if !slices.ContainsFunc(runs, func(o spec.Run) bool { return equal(r, o) }) {
					t.fail(what+" lacks the run of --"+a+" --"+b, r)
				}
			}
		}
	}
	for _, r := range runs {
		if unchanged, err := s.Vary(&r); err != nil || !equal(r, unchanged) {
			t.fail("a search changes a run of "+what, r)
		}
	}
	if err := saved.Load("saved.yaml", []byte(s.YAML())); err != nil {
		t.fail(what + " cannot be saved: " + err.Error())
	}
	if again, _ := saved.Expand(); !slices.EqualFunc(runs, again, equal) {
		t.fail(what + " has other runs than its saved spec")
	}
}
