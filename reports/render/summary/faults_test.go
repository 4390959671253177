package summary

import (
	"bytes"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/internal/testutil/golden"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func summaryOf(t *testing.T, results ...*result.Result) string {
	t.Helper()
	var b bytes.Buffer
	if err := Write(&b, rank.ByThroughput, dimension.Layout{}, results, layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(b.String()) {
		if layout.Width(strings.TrimSuffix(line, "\n")) > layout.ScreenWidth && !strings.Contains(line, "reproduce:") {
			t.Errorf("line too wide: %s", line)
		}
	}
	return b.String()
}

func TestFaultSummaryGolden(t *testing.T) {
	degraded := fake.WithFaultPlan("occ", fake.CutLeader, 1, 500)
	degraded.Availability.Verdict, degraded.Availability.RecoveryNS = result.StillDegraded, nil
	degraded.Availability.Reason = result.DisplacedLeaders
	degraded.Availability.LastingLoss = &result.LastingLoss{Before: 2000, After: 1000, Cause: "leaders did not move back: n2 leads 2 shards instead of 1"}
	degraded.Checks[2] = result.Check{Name: "progress", Status: result.CheckSkipped, Detail: "deadlock detection is off"}
	compared := summaryOf(t, fake.WithFaultPlan("2pl", "none", 1, 1000), fake.WithFaultPlan("occ", "none", 1, 2000), fake.WithFaultPlan("2pl", fake.CutLeader, 1, 800), degraded)

	failed := fake.WithFaultPlan("2pl", "crash:n1@1s", 1, 10)
	failed.Verdict, failed.Why = result.VerdictDurability, "T7 was acknowledged as committed, but its write of key 3 on s1 was never installed"
	failed.Checks[1] = result.Check{Name: "durability", Status: result.CheckFailed, Detail: failed.Why}
	plans := summaryOf(t, fake.WithFaultPlan("2pl", "none", 1, 1000), fake.WithFaultPlan("2pl", fake.CutLeader, 1, 800), failed)

	long := strings.Repeat(fake.CutLeader+",", 4) + fake.CutLeader
	harmless, early := fake.WithFaultPlan("2pl", fake.CutLeader, 1, 1000), fake.WithFaultPlan("occ", fake.CutLeader, 1, 900)
	harmless.Availability = &result.Availability{Faults: harmless.Availability.Faults, MinOutageNS: 1e7, RecoveryNS: new(int64), DegradedNS: new(int64), Baseline: 1000, ElectionTimeoutNS: 1e9}
	harmless.Availability.Verdict, early.Availability.Verdict = result.Recovered, result.NoBaseline
	early.Availability.Baseline, early.Availability.RecoveryNS, early.Availability.DegradedNS = 0, nil, nil
	golden.Check(t, "faults.txt", strings.Join([]string{compared, plans, summaryOf(t, harmless, early), summaryOf(t, fake.WithFaultPlan("2pl", long, 1, 800))}, "----\n"))
}

func TestOutagesHaveIntervalsOverSeeds(t *testing.T) {
	var runs []*result.Result
	for _, protocol := range []string{"2pl", "occ"} {
		for i, outage := range []int64{1e9, 15e8, 2e9} {
			r := fake.WithFaultPlan(protocol, fake.CutLeader, i+1, float64(790+10*i))
			r.Availability.UnavailableNS = outage
			runs = append(runs, r)
		}
	}
	// The half-width is 4.303 standard deviations over √3.
	const row = "2pl 800 ±24.8 1.50 s ±1.24 s "
	words := func(runs ...*result.Result) string { return strings.Join(strings.Fields(summaryOf(t, runs...)), " ") }
	if text := words(runs...); !strings.Contains(text, row) {
		t.Errorf("three seeds: want %q:\n%s", row, text)
	}
	if text := words(runs[0], runs[3]); strings.Contains(text, "±") {
		t.Errorf("one seed: want no interval:\n%s", text)
	}
}

func TestCollapsesAreCountedOverSeeds(t *testing.T) {
	var runs []*result.Result
	for _, protocol := range []string{"2pl", "occ"} {
		for seed := 1; seed <= 5; seed++ {
			r := fake.WithFaultPlan(protocol, fake.CutLeader, seed, 800)
			r.Availability.Backlog = &result.Backlog{Verdict: result.Recovered}
			if protocol == "2pl" && seed > 1 {
				r.Availability.Verdict, r.Availability.RecoveryNS = result.Collapsed, nil
				r.Availability.Backlog = &result.Backlog{Verdict: result.Collapsed, ArrivalRate: 400, Throughput: 160, Blocking: 0.9}
			}
			runs = append(runs, r)
		}
	}
	text := summaryOf(t, runs...) + strings.Join(ranktext.Recoveries(rank.Compare(rank.ByThroughput, runs)), " ")
	for _, want := range []string{
		"4 of 5 collapsed", "on 4 of 5 seeds, 2pl ends up serving 160 of 400 arrivals per second; main overhead: lock wait 90%.",
		"The system collapses under `2pl` (4 of 5 seeds); the other cases recover.",
	} {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
			t.Errorf("want %q in:\n%s", want, text)
		}
	}
}
