package rank

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/reports/result"
	"interleave/reports/result/fake"
)

type option = func(*result.Result)

// run returns a serializable run in a closed loop. settings is its protocol, followed by any name=value. Both its
// throughput and its p99 latency have the given value, to within ±1.
func run(settings string, value float64, options ...option) *result.Result {
	words := strings.Fields(settings)
	fields := map[string]any{"protocol": words[0], "clients": 10, "seed": 1, "rate": 0, "per-client": 0}
	for _, word := range words[1:] {
		name, text, _ := strings.Cut(word, "=")
		if fields[name] = text; json.Valid([]byte(text)) {
			fields[name] = json.RawMessage(text)
		}
	}
	i := result.Interval{Mean: value, Half: 1}
	r := &result.Result{
		Verdict: result.VerdictOK, Isolation: result.Isolation{Promised: "serializable", Found: "serializable"},
		Throughput: value, Committed: 1000, Unfinished: 10, Latency: result.Latency{P99NS: int64(value)},
		Confidence: result.Confidence{Batches: 20, Throughput: i, P99NS: &i},
	}
	r.Spec, _ = json.Marshal(fields)
	for _, o := range options {
		o(r)
	}
	return r
}

func weak(r *result.Result)       { r.Isolation.Promised = "snapshot-isolation" }
func unisolated(r *result.Result) { r.Isolation.Promised = "none" }
func unsteady(r *result.Result)   { fake.Unsteady(r) }
func livelocked(r *result.Result) { r.Verdict = result.VerdictLivelocked }
func incorrect(r *result.Result)  { r.Verdict = result.VerdictIsolation }
func noCommits(r *result.Result)  { r.Committed = 0 }

func faulted(r *result.Result) {
	r.Availability = &result.Availability{}
	r.Availability.Faults = slices.Grow(r.Availability.Faults, 1)[:1]
}

func tooShort(r *result.Result) {
	fake.Unsteady(r)
	r.Evidence().Backlog.Grows, r.OldestNS = true, 1
}

func within(half float64) option {
	return func(r *result.Result) { r.Confidence.Throughput.Half, r.Confidence.P99NS.Half = half, half }
}

func peak(shape result.PeakShape, headroom float64) option {
	return func(r *result.Result) { r.Peak = &result.Peak{Clients: 10, Shape: shape, Headroom: headroom} }
}

// seeds returns a run for each value, on the seeds from first on.
func seeds(settings string, first int, values []float64, options ...option) (all []*result.Result) {
	for i, value := range values {
		all = append(all, run(fmt.Sprint(settings, " seed=", first+i), value, options...))
	}
	return all
}

func variant(by By, runs ...*result.Result) *Variant { return NewVariant(runs[0].Protocol(), by, runs) }

func compare(runs ...*result.Result) *Comparison { return Compare(ByThroughput, runs) }

func standing(by By, runs ...*result.Result) Standing {
	var conf Configuration
	for _, r := range runs {
		conf.Variants = append(conf.Variants, *variant(by, r))
	}
	return conf.Standing()
}

func by(t *testing.T, name string) By {
	t.Helper()
	parsed, err := Parse(name, nil)
	if err != nil {
		t.Fatal(err)
	}
	return parsed
}

func names(variants []Variant) (all []string) {
	for _, v := range variants {
		all = append(all, v.Name)
	}
	return all
}

func places(standings []Standing) (all []string) {
	for _, s := range standings {
		all = append(all, strings.Join(s.Texts(), "/"))
	}
	return all
}

// want compares the values, separated by spaces, with a text.
func want(t *testing.T, text string, values ...any) {
	t.Helper()
	if got := strings.TrimSuffix(fmt.Sprintln(values...), "\n"); got != text {
		t.Errorf("got %q, want %q", got, text)
	}
}
