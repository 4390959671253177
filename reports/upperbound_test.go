package reports

import (
	"strings"
	"testing"
)

// besideUpperBound returns runs of the protocols at 100, 200, ... txn/s, and then one of none, with lost updates.
func besideUpperBound(protocols ...string) []*Result {
	var results []*Result
	for i, p := range append(protocols, "none") {
		r := figured(p, float64(100*(i+1)), 1, "protocol", p)
		r.Isolation.Promised, r.Checks = "serializable", []Check{{Name: "reads", Status: CheckPassed}}
		r.Standard = &Standard{Counts: "orders", PerMinute: r.Throughput}
		if p == "none" {
			r.Isolation.Promised, r.Isolation.Anomalies = "none", []Anomaly{{Name: "lost-update", Count: 3}}
		}
		results = append(results, r)
	}
	return results
}

func TestUpperBoundInTheSummary(t *testing.T) {
	notes := func(note string, of ...int) func([]*Result) {
		return func(results []*Result) {
			for _, i := range of {
				results[i].Notes = []string{note}
			}
		}
	}
	const bound = 4
	for _, c := range []struct {
		change    func([]*Result)
		want, not string
	}{
		{notes(""), "checks passed; upper bound has anomalies", "isolation and data checks passed"},
		{func(rs []*Result) { rs[bound].Isolation.Anomalies = nil }, "isolation and data checks passed", "has anomalies"},
		{func(rs []*Result) {
			rs[bound].Checks = append(rs[bound].Checks, Check{Name: "invariant", Status: CheckSkipped, Detail: "violated"})
		}, "Passed: reads", "Skipped"},
		{notes(""), "Orders per minute: 100 to 400.", "to 500"},
		{notes("too short", bound), "note: none (no isolation): too short", "note: none:"},
		{notes(storedImmediateWrites, bound), "guarantees no isolation", "bias:"},
		{notes(storedImmediateWrites, 1, bound), "handicaps occ;", "and none"},
		{notes(storedFreeTimestamps, 0, 1, 2, 3), "guarantees no isolation", "bias:"},
	} {
		results := besideUpperBound("2pl", "occ", "to", "mvto")
		c.change(results)
		var b strings.Builder
		if err := WriteAnswer(&b, results, 120); err != nil {
			t.Fatal(err)
		}
		if text := b.String(); !strings.Contains(text, c.want) || strings.Contains(text, c.not) {
			t.Errorf("want %q and not %q in\n%s", c.want, c.not, text)
		}
	}
}

func TestUpperBoundInALoadSearch(t *testing.T) {
	text := LimitsText(&Condition{Text: "p99 > 1s"}, nil, besideUpperBound("2pl"), 120)
	if want := "Protocol none guarantees no isolation. Anomalies in 1 run: lost-update"; !strings.Contains(text, want) {
		t.Errorf("no %q in\n%s", want, text)
	}
}
