package verdicts

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"
)

// bound is a condition on a metric. It is a lower bound on throughput, and an upper bound on any other metric.
type bound struct {
	metric string
	limit  float64
}

func isShare(metric string) bool { return metric == "abort_ratio" || metric == "starved" }

func (b bound) String() string {
	switch {
	case b.metric == "throughput":
		return fmt.Sprintf("throughput > %.2f", b.limit)
	case isShare(b.metric):
		return fmt.Sprintf("%s < %.4f%%", b.metric, 100*b.limit)
	default:
		return fmt.Sprintf("%s < %dus", b.metric, time.Duration(b.limit).Microseconds())
	}
}

// withRoom returns the bound that leaves a value the given factor of room. A factor below 1 gives a bound that the value
// misses. Nobody bounds a share or an outage by zero, so a bound with room is at least 1% or 100 ms there.
func withRoom(metric string, value, room float64) bound {
	if metric == "throughput" {
		return bound{metric, value / room}
	}
	least := 0.0
	if _, name := splitClass(metric); room > 1 && !isLatency(name) {
		least = float64(100 * time.Millisecond)
		if isShare(name) {
			least = 0.01
		}
	}
	return bound{metric, max(value*room, least)}
}

// isUsable reports whether a run could either meet or miss the bound.
func (b bound) isUsable() bool { return b.limit > 0 && (b.limit < 1 || !isShare(b.metric)) }

// boundCase is a bound with what is known of its right verdict.
type boundCase struct {
	bound
	kind *kind
}

// casesFor returns a bound that the truth exceeds by 25%, and one that the truth is within half of. If the truth is
// infinite, there is only the first, at three times the value of the base run.
func casesFor(metric string, t truth, base float64) []boundCase {
	room := 1 / 1.25
	// A noisy value is a hard case, so its bound moves further away to keep the right verdict known, but at most to half.
	if certain := 1 - 2.5*t.standardError/t.mean; certain >= 0.5 {
		room = min(room, certain)
	}
	beyond := boundCase{withRoom(metric, t.mean, room), beyondBound}
	within := boundCase{withRoom(metric, t.mean, 2), withinBound}
	misses, meets := t.above, t.below
	if metric == "throughput" {
		misses, meets = t.below, t.above
	}
	if !misses(beyond.limit) {
		beyond.kind = uncertainBeyond
	}
	if !meets(within.limit) {
		within.kind = uncertainWithin
	}
	cases := []boundCase{beyond, within}
	if math.IsInf(t.mean, 1) {
		cases = []boundCase{{withRoom(metric, base, 3), beyondBound}}
	}
	return slices.DeleteFunc(cases, func(c boundCase) bool { return !c.isUsable() })
}

// metrics draws five of the metrics that the base run has. One is of a class, a zone or a phase, and one of a fault, if
// there are any.
func (d drawer) metrics(base values) (chosen []string) {
	const wanted = 5
	add := func(candidates ...string) {
		candidates = slices.DeleteFunc(candidates, func(name string) bool {
			_, defined := base[name]
			return !defined || slices.Contains(chosen, name)
		})
		if len(candidates) > 0 {
			chosen = append(chosen, d.one(candidates...))
		}
	}
	var ofClasses []string
	for _, name := range slices.Sorted(maps.Keys(base)) {
		// With home regions, a run lists the class foreign although its workload has no such requests.
		if class, metric := splitClass(name); class != "" && class != "foreign." && isLatency(metric) && metric != "p99.9" {
			ofClasses = append(ofClasses, name)
		}
	}
	add(ofClasses...)
	add("recovery", "unavailable", "failover_max")
	for range wanted - len(chosen) {
		add("throughput", "throughput", "mean", "p50", "p99", "p99", "p99.9", "max", "abort_ratio", "starved")
	}
	return chosen
}

// tryBounds runs the command once with all its bounds, and asks simulate report for the verdict on each.
func (t *trial) tryBounds() error {
	var cases []boundCase
	var conditions []string
	for _, metric := range t.draw("metrics").metrics(t.base) {
		// The starved share of a growing queue has no true value: all requests become late, although none is overtaken.
		if metric == "starved" && t.truths.grows() {
			continue
		}
		for _, c := range casesFor(metric, t.truths.of(metric), t.base[metric]) {
			cases = append(cases, c)
			conditions = append(conditions, c.String())
		}
	}
	file := "base.json"
	if t.followUps {
		file = "required.json"
		if _, _, err := t.store(file, t.command.with("require", strings.Join(conditions, ","))); err != nil {
			return err
		}
	}
	for _, c := range cases {
		v, _, err := t.execute("report", file, "--require", c.String())
		if err != nil {
			return err
		}
		t.score.add(t.number, c.kind, v, fmt.Sprintf("%s  # truth %v, base run %.3g",
			t.command.with("require", c.String()), t.truths.of(c.metric), t.base[c.metric]))
	}
	return nil
}

// timeBound runs the command with one bound on both executables, and records the ratio of their CPU times. As users'
// bounds do, most leave room, a fifth are near the value of the base run, and a tenth are clearly missed.
func (t *trial) timeBound() error {
	d := t.draw("time")
	metric := d.one(d.metrics(t.base)...)
	room := 1.5 * math.Pow(10/1.5, d.Float64())
	if share := d.Float64(); share < 0.2 {
		room = d.between(0.8, 1.5)
	} else if share < 0.3 {
		room = d.between(0.3, 0.8)
	}
	b := withRoom(metric, t.base[metric], room)
	if !b.isUsable() {
		b = withRoom("throughput", t.base["throughput"], room)
	}
	c := t.command.with("require", b.String())

	before, now := program{path: t.before, dir: t.dir}, program{path: t.path, dir: t.dir}
	order := []*program{&before, &now}
	if t.number%2 == 1 { // Neither always gets the warmer caches.
		slices.Reverse(order)
	}
	for _, p := range order {
		if _, _, err := p.run(c, "answer"); err != nil {
			return err
		}
		t.cpu += p.cpu
	}
	t.score.addRatio(t.number, now.cpu.Seconds()/before.cpu.Seconds(), c)
	return nil
}
