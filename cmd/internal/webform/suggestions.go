package webform

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/cmd/internal/weblink"
	"interleave/experiments/tune"
	"interleave/internal/kernel/rng"
	"interleave/sim/spec"
)

// Task is a kind of experiment.
type Task struct {
	Command string `json:"command"`
	Label   string `json:"label"`
	// Start has the fields that a link gets when the user first chooses the task. They keep a search to a few dozen
	// runs for each protocol.
	Start string `json:"start"`
	// Fields lists the fields that a link loses when the user chooses another task.
	Fields []string `json:"fields"`
	// Candidates are the settings that a search offers to try.
	Candidates []string `json:"candidates"`
	// WithoutCandidates says what a search does if the link names none.
	WithoutCandidates string `json:"withoutCandidates"`
	DefaultBudget     string `json:"defaultBudget"`
}

func tasks() []Task {
	return []Task{
		{Command: "run", Label: "Compare", Start: "seed=1..3", Fields: []string{"seed", "chart", "together"}},
		{
			Command: "tune", Label: "Tune", Start: "vary=backoff,backoff-max&budget=40",
			Fields:            weblink.Flags["tune"],
			Candidates:        strings.Fields("backoff backoff-max jitter retry mpl"),
			WithoutCandidates: "With none checked, all that can be tuned are tried, including the protocols' parameters.",
			DefaultBudget:     strconv.Itoa(tune.DefaultBudget),
		},
		{
			Command: "sensitivity", Label: "Test the ranking", Start: "vary=clients,backoff", Fields: weblink.Flags["sensitivity"],
			Candidates:        strings.Fields("clients ops backoff keys rmw shards network fsync"),
			WithoutCandidates: "With none checked, every setting that has its default is tried. That takes several hundred runs.",
		},
	}
}

// Objective is a metric that a search can optimize, or rank by. The first is the default.
type Objective struct {
	Metric string `json:"metric"`
	Label  string `json:"label"`
	Field  string `json:"field"` // of a link that tunes: maximize or minimize
}

var objectives = []Objective{
	{"throughput", "Highest throughput", "maximize"},
	{"p95", "Lowest p95 latency", "minimize"},
	{"p99", "Lowest p99 latency", "minimize"},
	{"abort_ratio", "Lowest abort rate", "minimize"},
	{"starved", "Least starvation", "minimize"},
	{"goodput", "Highest goodput", "maximize"},
	{"missed", "Fewest missed deadlines", "minimize"},
}

var commonlyVaried = []string{"theta", "clients", "ops", "keys", "read", "mpl", "backoff", "shards", "network", "fsync"}

// typicalValues keeps enough contention for protocols to differ while something else is varied.
var typicalValues = map[string]string{"theta": "0.9"}

// sweeps has ranges that are wide enough to show a trend. The other settings get the values that a test of the ranking
// would try.
var sweeps = map[string]string{
	"theta":           "0 0.3 0.6 0.9 1.2",
	"clients":         "4 8 16 32 64",
	"ops":             "2 4 8 16",
	"keys":            "100 1000 10000 100000",
	"read":            "0.2 0.5 0.8 0.95",
	"update":          "0 0.25 0.5",
	"rmw":             "0.05 0.2 0.5 0.8",
	"insert":          "0 0.05 0.2",
	"scan":            "0 0.05 0.2",
	"rate":            "100 200 400 800",
	"mpl":             "2 4 8 16 24",
	"backoff":         "100µs 1ms 10ms 100ms",
	"backoff-factor":  "1.2 1.5 2 4",
	"attempt-timeout": "50ms 200ms 1s",
	"deadline":        "50ms 100ms 200ms 500ms",
	"shards":          "1 2 3 6",
	"network":         "100µs 1ms 10ms",
	"regions":         "three-zones five-regions",
	"workload":        "ycsb smallbank bank",
	"fsync":           "100µs 1ms 10ms",

	"dedicated-clients": "", // The default workload has only one class.
}

// suggestSweep returns values for a sweep of a setting, or nil. run is a run of base.
func suggestSweep(f *spec.Field, base *spec.Spec, run *spec.Run) []string {
	if values, ok := sweeps[f.Name]; ok {
		return strings.Fields(values)
	}
	if choices := choicesOf(f); choices != nil {
		return choices
	}
	alternatives, _ := base.AlternativesTo(run, f.Name, "") // The settings of the measurement have none.
	values := []string{run.Get(f.Name)}
	for _, a := range alternatives {
		if len(a.Changes) == 1 && !slices.Contains(values, a.Changes[0].Value) {
			values = append(values, a.Changes[0].Value)
		}
	}
	if len(values) == 1 || values[0] == "" {
		return nil
	}
	slices.SortStableFunc(values, func(a, b string) int { return cmp.Compare(magnitude(a), magnitude(b)) })
	return values
}

// magnitude orders numbers and durations. It is 0 for any other value.
func magnitude(value string) float64 {
	if d, err := rng.ParseDist(value); err == nil {
		return float64(d.Mean())
	}
	x, _ := strconv.ParseFloat(value, 64)
	return x
}
