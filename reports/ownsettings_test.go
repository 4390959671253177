package reports

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports/result"
)

// executed returns a serializable run at rate txn/s.
func executed(protocol string, rate float64, e result.Execution, settings ...any) *Result {
	r := figured(protocol, rate, 1, append([]any{"protocol", protocol, "logic", "client"}, settings...)...)
	r.Isolation.Promised, r.Execution = "serializable", &e
	return r
}

func summaryLine(t *testing.T, results ...*Result) string {
	t.Helper()
	var b strings.Builder
	if err := WriteAnswer(&b, results, Width); err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

func TestOwnDefaultsDoNotDivideARanking(t *testing.T) {
	procedures := result.Execution{Defaults: map[string]string{"logic": "node"}}
	parallel := result.Execution{Defaults: map[string]string{"leader-sync": "parallel"}}
	unreplicated := result.Execution{Unused: []string{"leader-sync"}}
	for name, c := range map[string]struct {
		results []*Result
		heads   []string
		labels  []string // of the last scene, the fastest first
	}{
		"logic": {
			[]*Result{executed("a", 100, result.Execution{}), executed("b", 200, procedures, "logic", "node")},
			nil,
			[]string{"b (stored procedures)", "a"},
		},
		"admission of stored procedures": {
			[]*Result{executed("a", 100, result.Execution{}), executed("b", 200, procedures, "logic", "node", "admission", "idle-cpu")},
			nil,
			[]string{"b (stored procedures)", "a"},
		},
		"swept logic": {
			[]*Result{executed("b", 100, result.Execution{}), executed("b", 200, procedures, "logic", "node")},
			[]string{"logic"},
			[]string{"b"},
		},
		"logic that follows the workload": {
			[]*Result{executed("b", 100, result.Execution{}, "workload", "x"), executed("b", 200, procedures, "logic", "node", "workload", "y")},
			[]string{"logic", "workload"},
			[]string{"b"},
		},
		"leader-sync, where it applies": {
			[]*Result{
				executed("a", 100, unreplicated, "replicas", 1), executed("b", 200, unreplicated, "replicas", 1),
				executed("a", 100, result.Execution{}, "replicas", 3), executed("b", 200, parallel, "replicas", 3, "leader-sync", "parallel"),
			},
			[]string{"replicas"},
			[]string{"b", "a"},
		},
		"former placement of leaders": {
			[]*Result{executed("a", 100, result.Execution{}, "leaders", "by-node"), executed("b", 200, result.Execution{})},
			nil,
			[]string{"b", "a"},
		},
		"swept placement of leaders": {
			[]*Result{executed("a", 100, result.Execution{}, "leaders", "by-node"), executed("a", 200, result.Execution{})},
			[]string{"leaders"},
			[]string{"a"},
		},
		"swept ordering zone": {
			[]*Result{executed("a", 100, result.Execution{}), executed("a", 200, result.Execution{}, "ordering-zone", "london")},
			[]string{"ordering-zone"},
			[]string{"a"},
		},
		"ordering zone that one protocol lacks": {
			[]*Result{executed("a", 100, result.Execution{}), executed("b", 200, result.Execution{}, "ordering-zone", "london")},
			nil,
			[]string{"b", "a"},
		},
		"failover of a service that one lacks": {
			[]*Result{executed("a", 100, result.Execution{Unused: []string{"service-failover"}}), executed("b", 200, result.Execution{}, "service-failover", false)},
			nil,
			[]string{"b", "a"},
		},
	} {
		o := NewOverview(c.results)
		var labels []string
		for _, e := range o.Scenes[len(o.Scenes)-1].Entries {
			if labels = append(labels, e.Label); e.Name != e.Runs[0].Setting("protocol") {
				t.Errorf("%s: a series is named %q", name, e.Name)
			}
		}
		if !slices.Equal(o.Heads, c.heads) || !slices.Equal(labels, c.labels) {
			t.Errorf("%s: groups by %q with rows %q, want %q and %q", name, o.Heads, labels, c.heads, c.labels)
		}
	}
}

func TestStoredProceduresInDifferencesAndCrossovers(t *testing.T) {
	var results []*Result
	for seed, noise := range []float64{0, 1, 3} {
		for clients, rate := range []float64{50, 200} {
			results = append(results, executed("a", 100, result.Execution{}, "seed", seed, "clients", clients+1),
				executed("b", rate+noise, result.Execution{Defaults: map[string]string{"logic": "node"}}, "logic", "node", "seed", seed, "clients", clients+1))
		}
	}
	if m := MeansOverSeeds(results)[1]; m.Protocol != "b" || m.Base != "a" || m.Settings["logic"] != "node" {
		t.Errorf("means of %s with %v are paired with %q, want those of b with logic node paired with a", m.Protocol, m.Settings, m.Base)
	}
	if got := (Ranking{}).Crossovers(results); len(got) != 1 || got[0].Protocol != "b" || got[0].Overtaken != "a" {
		t.Errorf("crossovers %+v, want b to overtake a", got)
	}
	if text, want := summaryLine(t, results...), "and b (stored procedures) at 2"; !strings.Contains(text, want) {
		t.Errorf("no %q in %s", want, text)
	}
}

func TestOverriddenSettingsAreNamed(t *testing.T) {
	for setting, values := range map[string][2]string{
		"timestamps": {"oracle", "clock"}, "write-path": {"buffered", "immediate"}, "read-path": {"follower", "lease"},
		"pipeline": {"false", "true"}, "logic": {"node", "client"}, "shards": {"3", "1"},
	} {
		for _, fixed := range values {
			system := figured("s", 100, 1, "protocol", "s")
			system.FixedSettings = map[string]string{"commit": "default", setting: fixed}
			text := summaryLine(t, executed("a", 200, result.Execution{}, setting, values[0]), system)
			if named := strings.Contains(text, "Settings that a protocol chooses itself: s "+setting+" "+fixed); named != (fixed != values[0]) {
				t.Errorf("%s %s beside %s: %s", setting, fixed, values[0], text)
			}
		}
	}
}

func TestCoordinatorLogIsABiasOnlyBesideTwoPhaseCommit(t *testing.T) {
	favoured, system := executed("a", 100, result.Execution{Commit: "coordinator-log"}), executed("s", 100, result.Execution{})
	favoured.Notes, system.FixedSettings = []string{storedCoordinatorLog}, map[string]string{"commit": "default"}
	for rival, want := range map[*Result]bool{
		executed("b", 100, result.Execution{Commit: "two-phase"}): true, executed("b", 100, result.Execution{Commit: result.NoCommitProtocol}): false, system: false,
	} {
		if text := summaryLine(t, favoured, rival); strings.Contains(text, "favours protocol a") != want {
			t.Errorf("want a bias: %v, in %s", want, text)
		}
	}
}

func TestOwnSettingsInALoadSearch(t *testing.T) {
	a, b := executed("a", 100, result.Execution{}), executed("b", 100, result.Execution{Commit: "coordinator-log", Defaults: map[string]string{"logic": "node"}}, "logic", "node")
	text := LimitsText(&Condition{Text: "p99 > 1s"}, []Limit{{Load: "clients", Carried: 1, At: []*Result{b}}}, []*Result{a, b}, 120)
	if !strings.Contains(text, "b (stored procedures)") || !strings.Contains(text, "b  commit coordinator-log") {
		t.Errorf("the settings of b are not named in\n%s", text)
	}
}
