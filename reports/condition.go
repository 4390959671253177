package reports

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/input"
	"interleave/internal/names"
)

// Condition is a bound that a metric of a run may cross, such as p99 > 50ms.
type Condition struct {
	Text   string // as it was given
	name   string // of the metric, in it
	metric string // a measure of the whole run
	above  bool   // it holds above the bound, else below
	bound  float64
}

// shortMetrics are names that people say, with the measures that they mean.
var shortMetrics = map[string]string{
	"mean": "latency_mean_ns", "latency": "latency_mean_ns", "p50": "latency_p50_ns", "p90": "latency_p90_ns",
	"p99": "latency_p99_ns", "p99.9": "latency_p99.9_ns", "max": "latency_max_ns",
}

// conditionMetrics returns all names that a condition takes.
func conditionMetrics() []string {
	var known []string
	for short := range shortMetrics { // order: sorted below
		known = append(known, short)
	}
	slices.Sort(known)
	one := 1.0
	for _, m := range (&Result{Fairness: Fairness{&one, &one}, Starvation: &Starvation{}}).measures(nil) {
		known = append(known, m.metric)
	}
	return known
}

// ParseCondition reads METRIC > VALUE, or <. The metric is one of --format csv, or one of the
// short names of latencies; the value has the unit that it is printed with: 50ms, 10%, 900.
func ParseCondition(text string) (*Condition, error) {
	text = input.Unquote(text)
	at := strings.IndexAny(text, "<>")
	if at < 0 {
		return nil, errors.New("want METRIC > VALUE or METRIC < VALUE, such as 'p99 > 50ms'")
	}
	c := &Condition{above: text[at] == '>', name: strings.Join(strings.Fields(text[:at]), " ")}
	c.Text = c.name + " " + text[at:at+1] + " " + strings.TrimSpace(text[at+1:])
	name := strings.ReplaceAll(strings.ToLower(c.name), " ", "_")
	known := conditionMetrics()
	if !slices.Contains(known, name) {
		hint := ""
		if n := names.Nearest(name, known); n != "" {
			hint = fmt.Sprintf(" (did you mean %q?)", n)
		}
		return nil, fmt.Errorf("metric %q is unknown%s: want p50, p99, mean, abort_ratio, throughput, starved, or another metric of --format csv", name, hint)
	}
	c.metric = name
	if long, ok := shortMetrics[name]; ok {
		c.metric = long
	}
	value := strings.TrimSpace(text[at+1:])
	var err error
	if strings.HasSuffix(c.metric, "_ns") {
		var d time.Duration
		d, err = time.ParseDuration(input.Duration(value))
		c.bound = float64(d)
	} else {
		number, percent := strings.CutSuffix(value, "%")
		c.bound, err = strconv.ParseFloat(input.Number(strings.TrimSuffix(strings.TrimSpace(number), "/s")), 64)
		if percent {
			c.bound /= 100
		}
	}
	if err != nil || math.IsNaN(c.bound) || math.IsInf(c.bound, 0) || c.bound < 0 {
		want := "a number or a percentage, such as 900 or 10%"
		if strings.HasSuffix(c.metric, "_ns") {
			want = "a duration, such as 50ms"
		}
		return nil, fmt.Errorf("%s %q is not allowed: want %s", name, value, want)
	}
	return c, nil
}

// value is the mean of the metric over runs that differ in their seeds.
func (c *Condition) value(runs []*Result) float64 {
	sum := 0.0
	for _, r := range runs {
		for _, m := range r.measures(nil) {
			if m.class == wholeRun && m.metric == c.metric {
				sum += m.value
				break
			}
		}
	}
	return sum / float64(len(runs))
}

// keptUp is the share of the arrivals that must end for a load to be carried: of 2,000 that
// arrive by chance, a tenth less is more than four standard deviations.
const keptUp = 0.9

// notCarried says why a run does not carry its load, whatever the metric is: it has failed,
// or more requests arrive than end. "": it does.
func notCarried(r *Result) string {
	rate, _ := strconv.ParseFloat(r.Setting("rate"), 64) // 0 in a closed loop
	ended := float64(r.Committed+r.RolledBack+r.GivenUp) / (float64(max(r.WindowNS, 1)) / 1e9)
	switch {
	case r.Verdict.Failed():
		return "run failed: " + r.Verdict.label()
	case ended < keptUp*rate:
		return "saturated at " + formatRate(ended) + "/s"
	case r.Unstable:
		return "unstable (growing backlog)"
	default:
		return ""
	}
}

// Holds reports whether the condition holds for the mean of runs that differ in their
// seeds, or one of them does not carry its load at all.
func (c *Condition) Holds(runs []*Result) bool {
	if slices.ContainsFunc(runs, func(r *Result) bool { return notCarried(r) != "" }) {
		return true
	}
	if c.above {
		return c.value(runs) > c.bound
	}
	return c.value(runs) < c.bound
}
