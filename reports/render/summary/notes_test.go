package summary

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/loadlimit"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

// Notes as release 0.4.0 stored them, without kinds.
const (
	storedFreeTimestamps  = "bias: the timestamp counter is free; --timestamps oracle adds a round trip"
	storedImmediateWrites = "bias: a round trip per write; try --write-path buffered"
	storedCoordinatorLog  = "bias: coordinator-log commit by default; --commit two-phase compares like with like"
)

// TestDecisiveNotesAreOnTheFirstScreen: each appears once, with its scope, beside other notes.
func TestDecisiveNotesAreOnTheFirstScreen(t *testing.T) {
	cpu, free := "bottleneck: CPUs", storedFreeTimestamps
	for _, c := range []struct {
		note string
		of   []int // among 2pl, to and si, on two seeds each
		want string
	}{
		{cpu, []int{0, 1, 2, 3, 4, 5}, cpu},
		{cpu, []int{2, 3}, cpu + " for protocol to"},
		{cpu, []int{3}, cpu + " for to, seed 2"},
		{cpu, []int{1, 3}, cpu + " in 2 of 6 runs, such as 2pl, seed 2"},
		{free, []int{2, 3, 4, 5}, free + " for protocols to and si"},
		{free, []int{0, 1, 2, 3, 4, 5}, ""},
		{storedCoordinatorLog, []int{2, 3}, storedCoordinatorLog + " for protocol to"},
		{storedImmediateWrites, []int{4, 5}, storedImmediateWrites + " for protocol si"},
		{storedImmediateWrites, []int{0, 1, 2, 3, 4, 5}, ""},
	} {
		var results []*result.Result
		for i := range 6 {
			r := fake.Run("a", 100, 1, "protocol", []string{"2pl", "to", "si"}[i/2], "seed", 1+i%2)
			if fake.SetNotes(r, "another note"); slices.Contains(c.of, i) {
				fake.SetNotes(r, "another note", c.note)
			}
			results = append(results, r)
		}
		var b strings.Builder
		if err := Write(&b, rank.ByThroughput, dimension.Layout{}, results, 120); err != nil {
			t.Fatal(err)
		}
		screen, count := b.String(), min(len(c.want), 1)
		if !strings.Contains(screen, c.want+"\n") || strings.Count(screen, c.note[:6]) != count || !strings.Contains(screen, "another note") {
			t.Errorf("want %q once, and the other note:\n%s", c.want, screen)
		}
		if notes := detailsOf(results).Notes; slices.Contains(notes, label.CapitalsIn(results, c.want)[0]) != (count == 1) {
			t.Errorf("want %q in the overview: %q", c.want, notes)
		}
	}
}

// TestFailedRunKeepsTheOtherRunsNotes: a protocol without commits is also no evidence of a bias.
func TestFailedRunKeepsTheOtherRunsNotes(t *testing.T) {
	const cpu, caveat = "bottleneck: CPUs", "caveat: triggers are ignored"
	plain, favoured, failed := fake.Run("a", 100, 1), fake.Run("b", 100, 1, "protocol", "rc"), fake.Run("c", 100, 1, "protocol", "sqlite")
	fake.SetNotes(favoured, storedFreeTimestamps, cpu, caveat)
	failed.Verdict, failed.Committed = result.VerdictLivelocked, 0
	fake.SetNotes(failed, cpu, caveat)
	for bias, results := range [][]*result.Result{{favoured, failed}, {plain, favoured, failed}} {
		var b strings.Builder
		if err := Write(&b, rank.ByThroughput, dimension.Layout{}, results, 120); err != nil {
			t.Fatal(err)
		}
		for note, want := range map[string]int{"adds a round trip for protocol rc": bias, cpu: 1, caveat: 1} {
			if got := strings.Count(b.String(), note); got != want {
				t.Errorf("%q appears %d times, want %d:\n%s", note, got, want, b.String())
			}
		}
	}
}

// TestMeasuredRunIsNoRival: it is not evidence of a bias, and does not pass the checks that it lacks.
func TestMeasuredRunIsNoRival(t *testing.T) {
	predicted, measured := fake.Run("a", 100, 1), fake.Run("b", 90, 1)
	fake.SetNotes(predicted, storedFreeTimestamps, storedImmediateWrites)
	predicted.Checks = []result.Check{{Name: "reads", Status: result.CheckPassed}, {Name: "replicas", Status: result.CheckPassed}}
	measured.Measured, measured.Checks = &result.Measurement{System: "PostgreSQL 15"}, predicted.Checks[:1]
	var b strings.Builder
	if err := Write(&b, rank.ByThroughput, dimension.Layout{}, []*result.Result{predicted, measured}, 120); err != nil {
		t.Fatal(err)
	}
	passed := (&runtext.Writer{Set: runset.New([]*result.Result{predicted, measured})}).Checks(result.CheckPassed)
	if screen := b.String(); strings.Contains(screen, "bias: ") || passed != "Passed: reads" {
		t.Errorf("want no bias, and only the check of reads:\n%s%s", screen, passed)
	}
}

func TestOverriddenSettingsAreNamed(t *testing.T) {
	for setting, values := range map[string][2]string{
		"timestamps": {"oracle", "clock"}, "write-path": {"buffered", "immediate"}, "read-path": {"follower", "lease"},
		"pipeline": {"false", "true"}, "logic": {"node", "client"}, "shards": {"3", "1"},
	} {
		for _, fixed := range values {
			system := fake.Run("s", 100, 1, "protocol", "s")
			system.FixedSettings = map[string]string{"commit": "default", setting: fixed}
			text := summaryLine(t, fake.Executed("a", 200, result.Execution{}, setting, values[0]), system)
			if named := strings.Contains(text, "Settings that a protocol chooses itself: s "+setting+" "+fixed); named != (fixed != values[0]) {
				t.Errorf("%s %s beside %s: %s", setting, fixed, values[0], text)
			}
		}
	}
}

func TestOwnSettingsInALoadSearch(t *testing.T) {
	a, b := fake.Executed("a", 100, result.Execution{}), fake.Executed("b", 100, result.Execution{Commit: "coordinator-log", Defaults: map[string]string{"logic": "node"}}, "logic", "node")
	found := &loadlimit.Report{Condition: "p99 > 1s", Limits: []loadlimit.Limit{{Load: "clients", Carried: 1, At: []*result.Result{b}}}, Runs: []*result.Result{a, b}}
	text := Limits(found, LimitsTable(found, 120), prose.Printer{Width: 120})
	if !strings.Contains(text, "b (stored procedures)") || !strings.Contains(text, "b  commit coordinator-log") {
		t.Errorf("the settings of b are not named in\n%s", text)
	}
}

// besideUpperBound returns runs of the protocols at 100, 200, ... txn/s, and then one of none, with lost updates.
func besideUpperBound(protocols ...string) []*result.Result {
	var results []*result.Result
	for i, p := range append(protocols, "none") {
		r := fake.Run(p, float64(100*(i+1)), 1, "protocol", p)
		r.Isolation.Promised, r.Checks = "serializable", []result.Check{{Name: "reads", Status: result.CheckPassed}}
		r.Standard = &result.Standard{Counts: "orders", PerMinute: r.Throughput}
		if p == "none" {
			r.Isolation.Promised, r.Isolation.Anomalies = "none", []result.Anomaly{{Name: "lost-update", Count: 3}}
		}
		results = append(results, r)
	}
	return results
}

func TestUpperBoundInTheSummary(t *testing.T) {
	notes := func(note string, of ...int) func([]*result.Result) {
		return func(results []*result.Result) {
			for _, i := range of {
				fake.SetNotes(results[i], note)
			}
		}
	}
	const bound = 4
	for _, c := range []struct {
		change    func([]*result.Result)
		want, not string
	}{
		{notes(""), "checks passed; upper bound has anomalies", "isolation and data checks passed"},
		{func(rs []*result.Result) { rs[bound].Isolation.Anomalies = nil }, "isolation and data checks passed", "has anomalies"},
		{func(rs []*result.Result) {
			rs[bound].Checks = append(rs[bound].Checks, result.Check{Name: "invariant", Status: result.CheckSkipped, Detail: "violated"})
		}, "checks passed", "Skipped"},
		{notes(""), "Orders per minute: 100 to 400.", "to 500"},
		{notes("too short", bound), "note: none (no isolation): too short", "note: none:"},
		{notes(storedImmediateWrites, bound), "guarantees no isolation", "bias:"},
		{notes(storedImmediateWrites, 1, bound), "buffered for protocols occ and none", "2pl and"},
		{notes(storedFreeTimestamps, 0, 1, 2, 3), "guarantees no isolation", "bias:"},
	} {
		results := besideUpperBound("2pl", "occ", "to", "mvto")
		c.change(results)
		var b strings.Builder
		if err := Write(&b, rank.ByThroughput, dimension.Layout{}, results, 120); err != nil {
			t.Fatal(err)
		}
		if text := b.String(); !strings.Contains(text, c.want) || strings.Contains(text, c.not) {
			t.Errorf("want %q and not %q in\n%s", c.want, c.not, text)
		}
	}
}

func TestUpperBoundInALoadSearch(t *testing.T) {
	runs := besideUpperBound("2pl")
	limits := []loadlimit.Limit{{Load: "clients", Carried: 1, At: runs[:1]}, {Load: "clients", Carried: 1, At: runs[1:]}}
	found := &loadlimit.Report{Condition: "p99 > 1s", Runs: runs, Limits: limits}
	text := Limits(found, LimitsTable(found, 120), prose.Printer{Width: 120})
	if want := "Protocol none guarantees no isolation. Anomalies in 1 run: lost-update"; !strings.Contains(text, want) {
		t.Errorf("no %q in\n%s", want, text)
	}
}
