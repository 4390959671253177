package tunereport

import (
	"math"
	"slices"
	"testing"

	"interleave/reports/analysis/stats"
)

// constrained returns a report that minimizes p99 under a relative bound on throughput. Each search is given as its
// p99 and its throughput, and has a bound of its own. The protocols are a, b and c.
func constrained(values ...[2]float64) *Report {
	r := &Report{Metrics: []Metric{{Name: "p99", Unit: Time}, {Name: "throughput", Unit: Rate, Maximize: true}}, Constraints: []string{"throughput >= 90%"}}
	for i, v := range values {
		c := Configuration{
			Metrics: map[string]stats.Interval{"p99": {Mean: v[0]}, "throughput": {Mean: v[1]}},
			Checks:  []Check{{Metric: "throughput", Met: true, Bound: 0.9 * v[1], BestCommand: "simulate run"}},
		}
		r.Best = append(r.Best, Best{Protocol: "abc"[i : i+1], Status: Unchanged, Isolation: "serializable", Default: c, Tuned: c})
	}
	return r
}

func TestRecommend(t *testing.T) {
	overTen := func(x, y *Best, m *Metric) bool { return math.Abs(x.Mean(m)-y.Mean(m)) > 10 }
	for _, c := range []struct {
		name   string
		values [][2]float64
		want   Recommendation
	}{
		{"alone", [][2]float64{{100, 100}}, Recommendation{Protocol: "a"}},
		{"a lead", [][2]float64{{150, 900}, {100, 100}, {111, 900}}, Recommendation{Protocol: "b", RunnerUp: "c"}},
		{"a tie", [][2]float64{{100, 100}, {101, 101}, {150, 900}}, Recommendation{Protocol: "b", RunnerUp: "a", TieBreak: "throughput"}},
		{"only the constrained gap is significant", [][2]float64{{100, 100}, {109, 111}}, Recommendation{Protocol: "b", RunnerUp: "a", TieBreak: "throughput"}},
		{"no gap is significant", [][2]float64{{100, 100}, {109, 109}}, Recommendation{Protocol: "a", RunnerUp: "b"}},
		{"equals", [][2]float64{{100, 100}, {100, 100}}, Recommendation{Protocol: "a", RunnerUp: "b"}},
	} {
		r := constrained(c.values...)
		r.Recommend(r.Scenarios()[0], overTen)
		if got := r.RecommendationIn(""); got != c.want {
			t.Errorf("%s: got %+v, want %+v", c.name, got, c.want)
		}
	}
}

func TestContenders(t *testing.T) {
	strong, missed := &Best{Status: Unchanged, Isolation: "serializable"}, &Best{Status: Infeasible, Isolation: "serializable"}
	weak, none := &Best{Status: Improved, Isolation: "snapshot"}, &Best{Status: Improved, Isolation: "none"}
	for i, c := range []struct{ searches, want []*Best }{
		{[]*Best{none, weak, missed, strong}, []*Best{strong}},
		{[]*Best{none, weak, missed}, []*Best{weak}},
		{[]*Best{none}, []*Best{none}},
		{[]*Best{missed}, nil},
	} {
		if got := Contenders(c.searches); !slices.Equal(got, c.want) {
			t.Errorf("case %d: got %v", i, got)
		}
	}
}

// The former lead, a, is 14% below the best throughput. The settings of c gained nothing.
func TestFormerReportGetsOneBound(t *testing.T) {
	r := constrained([2]float64{100, 1480}, [2]float64{100, 1685}, [2]float64{100, 1712})
	r.Best[2].Status, r.Best[2].Reason, r.Best[2].Tuned.Settings = NotSignificant, Tie, "retry=fixed"
	r.Best[0].Tuned.Metrics["p99"] = stats.Interval{Mean: 50}
	r.Leads = []Lead{{First: "a", Second: "b"}}
	r.deriveRecommendations()
	if got, want := r.RecommendationIn(""), (Recommendation{Protocol: "c", RunnerUp: "b", TieBreak: "throughput"}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	r.Leads, r.Recommendations = nil, nil
	if r.deriveRecommendations(); len(r.Recommendations) != 0 {
		t.Errorf("protocols that were not comparable have the recommendation %+v", r.Recommendations)
	}
}

func TestOneAcceptableProtocolIsEnough(t *testing.T) {
	for status, want := range map[Status]bool{Unchanged: false, Inconclusive: false, Unstable: true} { // order: independent cases
		if r := (Report{Best: []Best{{Status: Infeasible}, {Status: status}}}); r.Failed() != want {
			t.Errorf("%s: failed is not %v", status, want)
		}
	}
	if r := (Report{Best: []Best{{Status: Infeasible, Scenario: "ops 2"}, {Status: Improved}}}); !r.Failed() {
		t.Error("a scenario without an acceptable protocol does not fail")
	}
}
