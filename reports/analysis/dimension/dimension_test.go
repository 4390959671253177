package dimension

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"testing"

	"interleave/reports/analysis/runset"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestPositions(t *testing.T) {
	for v, want := range map[Value]Position{
		{Setting: "ops", Text: "4"}:                                               {"", "4", 4, false},
		{Setting: "fsync", Text: "2ms"}:                                           {"", "2ms", 2e6, true},
		{Setting: "think", Text: "exp:1s"}:                                        {"exp:", "1s", 1e9, true},
		{Setting: "bandwidth", Text: "125MB"}:                                     {"", "125MB", 125e6, false},
		{Setting: "mpl", Text: "0"}:                                               {"", "0", math.Inf(1), false},
		{Setting: "mpl", Within: WorkloadParam, Text: "0"}:                        {"", "0", 0, false},
		{Setting: "fault", Text: "crash:n1"}:                                      {Prefix: "crash:n1"},
		{Setting: "name", Text: "inf"}:                                            {Prefix: "inf"},
		Keys.ValueIn(fake.Run("", 1, 1, "distribution", "zipfian", "theta", 0.8)): {"zipfian ", "0.8", 0.8, false},
		Keys.ValueIn(fake.Run("", 1, 1, "distribution", "zipfian")):               {Prefix: "zipfian"},
	} {
		if got := v.Position(); got != want || v.Zipfian() != (want.Prefix == "zipfian ") {
			t.Errorf("%+v: got %+v, zipfian %v", v, got, v.Zipfian())
		}
	}
}

// points parses configurations such as "ops=1 keys=5".
func points(configurations ...string) (all []Point) {
	for _, text := range configurations {
		var p Point
		for word := range strings.FieldsSeq(text) {
			name, value, _ := strings.Cut(word, "=")
			p = append(p, Value{Setting: name, Text: value})
		}
		all = append(all, p)
	}
	return all
}

func outline(a Axis, all []Point) string {
	text := a.Name() + ":"
	for _, p := range a.Panels(all) {
		var labels []string
		for _, x := range p.Xs {
			labels = append(labels, x.Label())
		}
		text += fmt.Sprint(" ", labels)
	}
	return text
}

func TestLongest(t *testing.T) {
	for _, c := range []struct {
		points []Point
		want   string
	}{
		{points("mpl=0", "mpl=8", "mpl=2"), "mpl: [2 8 unlimited]"},
		{points("ops=2 keys=1", "ops=1 keys=1", "ops=2 keys=2", "ops=1 keys=2"), "ops: [1 2] [1 2]"},
		{points("think=exp:2ms", "think=exp:1ms", "think=0s"), "think: [exp:1ms exp:2ms] []"},
		{points("network=lan", "network=2ms", "network=500µs"), "network: [] [500µs 2ms]"},
		{points("shards=2 machines=2", "shards=4 machines=4"), "nodes: [2 4]"},
		{points("workload=ycsb keys=100", "workload=bank keys=5"), ": [] []"},
	} {
		if a, _ := Longest(c.points, Dimension{}); outline(a, c.points) != c.want {
			t.Errorf("%v: got %q, want %q", c.points, outline(a, c.points), c.want)
		}
	}
}

func TestChosen(t *testing.T) {
	all := points("workload=ycsb keys=100 ops=2", "workload=ycsb keys=100 ops=1", "workload=bank keys=5 ops=2", "workload=bank keys=5 ops=1")
	for name, want := range map[string]string{"workload": "workload: [ycsb bank] [ycsb bank]", "ops": "ops: [1 2] [1 2]"} {
		if a := Chosen(all, Dimension{Setting: name}, name); outline(a, all) != want || a.Discrete != (name == "workload") {
			t.Errorf("got %q from %+v, want %q", outline(a, all), a, want)
		}
	}
}

func TestEachWorkloadParameterIsADimension(t *testing.T) {
	var results []*result.Result
	for _, nodes := range []int{1, 2, 4} {
		for _, remote := range []string{"0", "0.1"} {
			params := map[string]string{"warehouses": strconv.Itoa(4 * nodes), "remote-lines": remote, "variant": "standard"}
			results = append(results, fake.Run("", 1, 1, "machines", nodes, WorkloadParam, params))
		}
	}
	set := runset.New(results)
	for l, want := range map[Layout]string{
		{}:                "[{machines } {remote-lines workload-param}] [{warehouses workload-param}]",
		{X: "warehouses"}: "[{warehouses workload-param} {remote-lines workload-param}] [{machines }]",
	} {
		if got := fmt.Sprint(Conditions(set, set.Varying, l)); got != want {
			t.Errorf("%+v: got %s, want %s", l, got, want)
		}
	}
}
