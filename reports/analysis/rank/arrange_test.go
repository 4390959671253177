package rank_test

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestBaselineIsComparedAtEveryValue(t *testing.T) {
	etcd := fake.Point("etcd", `"clients":1`, 1, 50, 1)
	etcd.FixedSettings = map[string]string{"shards": "1"}
	for want, results := range map[string][]*result.Result{
		"1ms: spanner 2pl; 7ms: 2pl spanner; ": {
			fake.Point("spanner", `"clock-skew":"1ms"`, 1, 300, 1), fake.Point("2pl", `"clients":1`, 1, 200, 1), fake.Point("spanner", `"clock-skew":"7ms"`, 1, 100, 1),
		},
		"1ms 2: spanner 2pl etcd; 7ms 4: spanner 2pl etcd; ": {
			fake.Point("spanner", `"clock-skew":"1ms","shards":2`, 1, 300, 1), fake.Point("spanner", `"clock-skew":"7ms","shards":4`, 1, 300, 1),
			etcd, fake.Point("2pl", `"shards":2`, 1, 200, 1), fake.Point("2pl", `"shards":4`, 1, 200, 1),
		},
		"clock 1ms: to; clock 7ms: to; counter: to; ": {
			fake.Point("to", `"timestamps":"clock","clock-skew":"1ms"`, 1, 1, 1), fake.Point("to", `"timestamps":"clock","clock-skew":"7ms"`, 1, 1, 1),
			fake.Point("to", `"timestamps":"counter"`, 1, 1, 1),
		},
	} {
		got := ""
		for _, s := range rank.Compare(rank.ByThroughput, results).Configurations {
			got += strings.TrimSpace(strings.Join(s.Texts(), " ")) + ":"
			for _, e := range s.InRankOrder() {
				got += fmt.Sprint(" ", e.ID)
			}
			got += "; "
		}
		if got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestOwnDefaultsDoNotDivideARanking(t *testing.T) {
	procedures := result.Execution{Defaults: map[string]string{"logic": "node"}}
	parallel := result.Execution{Defaults: map[string]string{"leader-sync": "parallel"}}
	unreplicated := result.Execution{Unused: []string{"leader-sync"}}
	for name, c := range map[string]struct {
		results []*result.Result
		heads   []string
		labels  []string // of the last scene, the fastest first
	}{
		"logic": {
			[]*result.Result{fake.Executed("a", 100, result.Execution{}), fake.Executed("b", 200, procedures, "logic", "node")},
			nil,
			[]string{"b (stored procedures)", "a"},
		},
		"admission of stored procedures": {
			[]*result.Result{fake.Executed("a", 100, result.Execution{}), fake.Executed("b", 200, procedures, "logic", "node", "admission", "idle-cpu")},
			nil,
			[]string{"b (stored procedures)", "a"},
		},
		"swept logic": {
			[]*result.Result{fake.Executed("b", 100, result.Execution{}), fake.Executed("b", 200, procedures, "logic", "node")},
			[]string{"logic"},
			[]string{"b"},
		},
		"logic that follows the workload": {
			[]*result.Result{fake.Executed("b", 100, result.Execution{}, "workload", "x"), fake.Executed("b", 200, procedures, "logic", "node", "workload", "y")},
			[]string{"logic", "workload"},
			[]string{"b"},
		},
		"leader-sync, where it applies": {
			[]*result.Result{
				fake.Executed("a", 100, unreplicated, "replicas", 1), fake.Executed("b", 200, unreplicated, "replicas", 1),
				fake.Executed("a", 100, result.Execution{}, "replicas", 3), fake.Executed("b", 200, parallel, "replicas", 3, "leader-sync", "parallel"),
			},
			[]string{"replicas"},
			[]string{"b", "a"},
		},
		"former placement of leaders": {
			[]*result.Result{fake.Executed("a", 100, result.Execution{}, "leaders", "by-node"), fake.Executed("b", 200, result.Execution{})},
			nil,
			[]string{"b", "a"},
		},
		"swept placement of leaders": {
			[]*result.Result{fake.Executed("a", 100, result.Execution{}, "leaders", "by-node"), fake.Executed("a", 200, result.Execution{})},
			[]string{"leaders"},
			[]string{"a"},
		},
		"swept ordering zone": {
			[]*result.Result{fake.Executed("slog", 100, result.Execution{}, "full-replication", "sync"), fake.Executed("slog", 200, result.Execution{}, "full-replication", "sync", "ordering-zone", "london")},
			[]string{"ordering-zone"},
			[]string{"slog"},
		},
		"ordering zone that one protocol lacks": {
			[]*result.Result{fake.Executed("a", 100, result.Execution{}), fake.Executed("b", 200, result.Execution{}, "ordering-zone", "london")},
			nil,
			[]string{"b", "a"},
		},
		"failover of a service that one lacks": {
			[]*result.Result{fake.Executed("a", 100, result.Execution{Unused: []string{"service-failover"}}), fake.Executed("b", 200, result.Execution{}, "service-failover", false)},
			nil,
			[]string{"b", "a"},
		},
	} {
		o := rank.Compare(rank.ByThroughput, c.results)
		var labels []string
		for _, e := range o.Configurations[len(o.Configurations)-1].InRankOrder() {
			if labels = append(labels, e.Name); e.ID != e.Runs[0].Setting("protocol") {
				t.Errorf("%s: a series is named %q", name, e.ID)
			}
		}
		if !slices.Equal(o.Swept, c.heads) || !slices.Equal(labels, c.labels) {
			t.Errorf("%s: groups by %q with rows %q, want %q and %q", name, o.Swept, labels, c.heads, c.labels)
		}
	}
}

func TestPartsAreRankedLikeProtocols(t *testing.T) {
	results := slices.Concat(fake.CommitSweep("2pl", `"clients":1,`), fake.CommitSweep("2pl", `"clients":2,`))
	want := []string{"2pl parallel", "2pl default-commit"}
	if got := entryNames(results); len(got) != 2 || !slices.Equal(got[0], want) || !slices.Equal(got[1], want) {
		t.Errorf("scenes are %q, want %q for each number of clients", got, want)
	}
	if best := rank.Compare((rank.By{}), results).Configurations[0].Standing().Best(); best != want[0] {
		t.Errorf("%q is best, want %q", best, want[0])
	}
	m := runset.MeansOverSeeds(results)[1]
	at := slices.IndexFunc(m.Figures, func(f result.SeedFigure) bool { return f.Metric == "throughput" })
	if d := m.Figures[at].Difference; m.Protocol != "2pl" || m.Base != "2pl" || !maps.Equal(m.BaseParts, map[string]string{"commit": "default"}) || d == nil || math.Abs(d.Mean-10) > 1e-3 {
		t.Errorf("%s differs by %v from %s %v, want by 10 from 2pl with the default commit", m.Protocol, d, m.Base, m.BaseParts)
	}
}

func entryNames(results []*result.Result) (scenes [][]string) {
	for _, s := range rank.Compare(rank.ByThroughput, results).Configurations {
		var names []string
		for _, e := range s.InRankOrder() {
			names = append(names, e.ID)
		}
		scenes = append(scenes, names)
	}
	return scenes
}
