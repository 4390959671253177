package pool

import (
	"context"
	"maps"
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/analysis/outcome"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
)

func runsOf(t *testing.T, settings string) []spec.Run {
	t.Helper()
	s := spec.New()
	for setting := range strings.FieldsSeq(settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	return runs
}

func execute(t *testing.T, e Engine, r spec.Run, mode Mode) *reports.Result {
	t.Helper()
	job := NewJob(r)
	job.Mode = mode
	result, err := e.Execute(context.Background(), job, nil)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// The oracle is hashicorp/raft itself.
func TestModelEqualsLibrary(t *testing.T) {
	const short = "distribution=zipfian requests=50 clients=8 warmup=10ms "
	for _, settings := range []string{
		short + "ops=3 protocol=" + suite.Choose(t, "2pl,calvin,spanner,percolator,cockroach,foundationdb,etcd", "all"),
		short + "protocol=occ machines=5 replicas=1,2,4,5",
		short + "protocol=occ machines=5 replicas=2,5 leader-sync=parallel fsync=exp:2ms",
		short + "protocol=mv2pl read-path=read-index,follower network=five-regions machines=5 replicas=5 classes=reader:1:ops=2,read=1;writer:1:ops=2,update=1",
		short + "protocol=2pl loss=0.05 bandwidth=10MB",
		// The distant follower's first heartbeat can overtake the request for its vote.
		short + "protocol=si read-path=read-index network=lognormal:1ms,3 seed=1..6",
		// Batches are full, and a distant follower is far behind after the election.
		"protocol=occ distribution=uniform requests=1000 warmup=0s clients=400 ops=1 update=1 shards=1 leader-sync=serial,parallel " + distantFollower("20"),
	} {
		for _, r := range runsOf(t, settings) {
			if r.Design().Leaderless() {
				continue
			}
			if !sim.HasExactModel(&r) {
				t.Fatalf("%s has no exact model", r.Command())
			}
			if result := execute(t, sim.Run, r, OnBoth); result.Verdict.Failed() || result.RaftModel {
				t.Errorf("%s: verdict %s (%s), on the model: %t", r.Command(), result.Verdict, result.Why, result.RaftModel)
			}
		}
	}
}

// distantFollower places the third of three replicas a round trip of ms away from everything else.
func distantFollower(ms string) string {
	return "leaders=a client-zones=a network=" + strings.ReplaceAll("rtt:a=0.1/0.1/X;b=0.1/0.1/X;c=X/X/0.1", "X", ms)
}

func hasCheck(r *reports.Result, name string) bool {
	return slices.ContainsFunc(r.Checks, func(c result.Check) bool { return c.Name == name })
}

func TestModelReportsOnlyItsOwnChecks(t *testing.T) {
	t.Chdir(t.TempDir())
	const short = "protocol=2pl distribution=uniform duration=50ms warmup=0s "
	for settings, model := range map[string]bool{short: true, short + "fault=pause:n1@1ms+1ms": false, short + "data-dir=d": false} {
		r := execute(t, sim.Run, runsOf(t, settings)[0], OnModel)
		if r.RaftModel != model || hasCheck(r, result.ReplicasCheck) == model {
			t.Errorf("%s: on the model: %t, with checks %v", settings, r.RaftModel, r.Checks)
		}
	}
}

func TestReplayFindsADifference(t *testing.T) {
	for field, change := range map[string]func(*reports.Result){
		"digest":    func(r *reports.Result) { r.Digest = "0" },
		"resources": func(r *reports.Result) { r.Resources.Fsyncs++ },
		"unsteady":  func(r *reports.Result) { r.Evidence().Stated = &outcome.Flags{Unsteady: "x"} },
	} {
		faulty := func(ctx context.Context, s spec.Run, o sim.Options) (*reports.Result, error) {
			r, err := sim.Run(ctx, s, o)
			if o.RaftModel || s.Replication == "quorum" {
				change(r)
			}
			return r, err
		}
		for _, run := range runsOf(t, "protocol=2pl distribution=uniform requests=50 warmup=0s replication=raft,quorum") {
			r := execute(t, faulty, run, OnBoth)
			if r.Verdict != result.VerdictModelDiffers || !strings.Contains(r.Why, field) || !strings.Contains(r.Why, run.CommandStating("simulate verify")) {
				t.Errorf("%s on %s: verdict %s (%s)", field, run.Replication, r.Verdict, r.Why)
			}
		}
	}
}

func TestChooseModes(t *testing.T) {
	const one = "protocol=2pl distribution=uniform "
	for settings, want := range map[string]map[Mode]int{
		one + "seed=1..8":                      {AsSpecified: 8},
		one + "seed=1..9":                      {OnModel: 8, OnBoth: 1},
		one + "seed=1..51":                     {OnModel: 48, OnBoth: 3},
		one + "seed=1..9 replication=none":     {AsSpecified: 9},
		one + "seed=1..9 fault=crash:n1@1s+1s": {AsSpecified: 9},
	} {
		runs, got := runsOf(t, settings), map[Mode]int{}
		modes := ChooseModes(runs)
		for i := range runs {
			got[modes.Of(&runs[i])]++
		}
		if slices.Reverse(runs); !maps.Equal(got, want) || !maps.Equal(modes, ChooseModes(runs)) {
			t.Errorf("%s: modes %v, want %v in any order of the runs", settings, got, want)
		}
	}
}
