package result

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Every CSV metric and top-level JSON number is in the metric table, and the reverse.
func TestMetricTable(t *testing.T) {
	r := &Result{
		Spec: []byte(`{"per-client":5}`), ProtocolExtra: map[string]uint64{"fast-path-commits": 20},
		Committed: 20, Misses: &Misses{}, Fairness: Fairness{new(1.0), new(1.0)}, Starvation: &Starvation{Threshold: &Threshold{}},
		Zones: &Zones{Locality: []Class{{Name: "local"}}}, FollowerReads: &FollowerReads{AtFollowers: 1}, RegionLoss: &RegionLoss{}, Peak: &Peak{Clients: 4},
		Availability: &Availability{Verdict: Recovered, Faults: []Fault{{}}, Failovers: []Failover{{}}, RecoveryNS: new(int64(1)), DegradedNS: new(int64(1)), ThroughputLost: new(0.1)},
	}
	r.Classes = []Class{{Name: "a", Committed: 20, LatencyHistogram: "KA==", Starvation: r.Starvation}, {Name: "idle"}}
	for _, m := range KnownMetrics() {
		_, err := KnownMetrics().Parse("a." + m.Name)
		if _, defined := m.Of(r); !defined {
			t.Errorf("%s is undefined: give the field that it reads a value in this test's result", m.Name)
		} else if _, class := r.Measure("a", m.Name); class != (err == nil) {
			t.Errorf("%s: defined for a class: %v, but parsed for one with the error %v", m.Name, class, err)
		}
	}
	var names []string
	for _, m := range r.Values(fixedMetrics) {
		names = append(names, m.Metric)
	}
	var fields map[string]any
	text, _ := json.Marshal(r)
	if err := json.Unmarshal(text, &fields); err != nil {
		t.Fatal(err)
	}
	for name, v := range fields { // order: independent cases
		if _, number := v.(float64); number {
			names = append(names, name)
		}
	}
	for _, name := range names {
		if m, err := KnownMetrics().Parse(name); err != nil || m.Name != name {
			t.Errorf("%s is read as %q, %v", name, m.Name, err)
		}
	}
	for _, name := range []string{"latency_p99_ns", "abort_ratio", "starved", "attempts_mean"} {
		if v, defined := r.Measure("idle", name); defined {
			t.Errorf("%s of a class without requests is %v", name, v)
		}
	}
}

// TestMetricsAreTheJSON holds the list of metrics to the fields of Result.
func TestMetricsAreTheJSON(t *testing.T) {
	var fields, listed []string
	for _, field := range reflect.VisibleFields(reflect.TypeFor[Result]()) {
		if tag, ok := field.Tag.Lookup("json"); ok {
			name, _, _ := strings.Cut(tag, ",")
			fields = append(fields, name)
		}
	}
	for _, m := range Fields() {
		listed = append(listed, m.Name)
		if m.Help == "" {
			t.Errorf("%s has no definition", m.Name)
		}
	}
	if d := cmp.Diff(fields, listed); d != "" {
		t.Error(d)
	}
}

func TestRareClassCannotHideItsStarvation(t *testing.T) {
	r := &Result{Committed: 1000, StarvedCount: 11, Starved: 0.011, Classes: []Class{{Name: "short", Committed: 990, Starved: 9}, {Name: "long", Committed: 10, Starved: 2}}}
	for name, want := range map[string]float64{ // order: independent cases
		"starved": 0.2, "starved_worst": 0.2, "long.starved": 0.2, "short.starved": 9.0 / 990, "starved_overall": 0.011,
	} {
		if got, defined := KnownMetrics().MustParse(name).Of(r); got != want || !defined {
			t.Errorf("%s is %v, want %v", name, got, want)
		}
	}
}

func TestRareClassCannotHideInAGroup(t *testing.T) {
	mixed := Class{
		Name: "x", Committed: 1000, Starved: 11, Starvation: &Starvation{Late: 14, ByAttempts: 4},
		ByClass: []ClassCounts{{"short", 990, 9, 9, 1}, {"long", 10, 2, 5, 3}},
	}
	r := &Result{
		Committed: 1000, StarvedCount: 11, Starved: 0.011, Starvation: mixed.Starvation,
		Classes: []Class{
			{Name: "short", Committed: 990, Starved: 9, Starvation: &Starvation{Late: 9, ByAttempts: 1}},
			{Name: "long", Committed: 10, Starved: 2, Starvation: &Starvation{Late: 5, ByAttempts: 3}},
		},
		Zones: &Zones{Clients: []Class{mixed}, Locality: []Class{mixed}}, Phases: []Phase{{Class: mixed, WindowNS: 1}},
	}
	for _, group := range []string{"", "zone:x.", "phase:x.", "x."} {
		for name, want := range map[string]float64{ // order: independent cases
			"starved": 0.2, "late": 0.5, "starved_by_attempts": 0.3, "starved_overall": 0.011, "late_overall": 0.014,
		} {
			m := KnownMetrics().MustParse(group + name)
			if got, defined := m.Of(r); got != want || !defined || r.PoolsClasses(m) {
				t.Errorf("%s is %v, want %v", m, got, want)
			}
		}
	}
}
