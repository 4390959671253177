package reports

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports/result"
)

const cutLeader = "partition:leader0@1s+3s"

// planned fabricates a run under a fault plan, with an outage of 1.5 s unless that is none.
func planned(protocol, plan string, seed int, throughput float64) *Result {
	r := &Result{
		Spec:    fmt.Appendf(nil, `{"protocol":%q,"workload":"ycsb","fault":%q,"seed":%d}`, protocol, plan, seed),
		Command: "simulate run --fault " + plan, Digest: "d", Verdict: VerdictOK, Committed: 100, Throughput: throughput,
		Isolation: Isolation{Promised: "serializable", Found: "serializable"},
		Classes:   []Class{{Committed: 100, Starved: 24}}, StarvedCount: 24, Starved: 0.24,
	}
	if plan == "none" {
		return r
	}
	r.Spec = bytes.Replace(r.Spec, []byte(`"seed"`), []byte(`"lease":"100ms","seed"`), 1)
	r.Checks = []Check{{Name: "isolation", Status: CheckPassed}, {Name: "durability", Status: CheckPassed}, {Name: "progress", Status: CheckPassed}}
	r.SetAvailability(&Availability{
		Faults:        []Fault{{Name: "partition:leader0", Targets: "n1", FromNS: 1e9, ToNS: 4e9}},
		UnavailableNS: 15e8, Outages: []Outage{{FromNS: 1e9, ToNS: 25e8}}, RecoveryNS: new(int64(16e8)), DegradedNS: new(int64(1e8)), Baseline: 1000,
		Failovers: []Failover{{Shard: "s1", From: "n1", To: "n2", ElectedNS: 24e8, DurationNS: 14e8}}, ElectionTimeoutNS: 1e9,
	})
	return r
}

func summaryOf(t *testing.T, results ...*Result) string {
	t.Helper()
	var b bytes.Buffer
	if err := WriteAnswer(&b, results, Width); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(b.String()) {
		if layout.Width(strings.TrimSuffix(line, "\n")) > Width && !strings.Contains(line, "reproduce:") {
			t.Errorf("line too wide: %s", line)
		}
	}
	return b.String()
}

func TestFaultSummaryGolden(t *testing.T) {
	degraded := planned("occ", cutLeader, 1, 500)
	degraded.Availability.RecoveryNS = nil
	degraded.Availability.LastingLoss = &LastingLoss{Before: 2000, After: 1000, Cause: "leaders did not move back: n2 leads 2 shards instead of 1"}
	degraded.Checks[2] = Check{Name: "progress", Status: CheckSkipped, Detail: "deadlock detection is off"}
	compared := summaryOf(t, planned("2pl", "none", 1, 1000), planned("occ", "none", 1, 2000), planned("2pl", cutLeader, 1, 800), degraded)

	failed := planned("2pl", "crash:n1@1s", 1, 10)
	failed.Verdict, failed.Why = VerdictDurability, "T7 was acknowledged as committed, but its write of key 3 on s1 was never installed"
	failed.Checks[1] = Check{Name: "durability", Status: CheckFailed, Detail: failed.Why}
	plans := summaryOf(t, planned("2pl", "none", 1, 1000), planned("2pl", cutLeader, 1, 800), failed)

	long := strings.Repeat(cutLeader+",", 4) + cutLeader
	harmless, early := planned("2pl", cutLeader, 1, 1000), planned("occ", cutLeader, 1, 900)
	harmless.Availability = &Availability{Faults: harmless.Availability.Faults, MinOutageNS: 1e7, RecoveryNS: new(int64), DegradedNS: new(int64), Baseline: 1000, ElectionTimeoutNS: 1e9}
	early.Availability.Baseline, early.Availability.RecoveryNS, early.Availability.DegradedNS = 0, nil, nil
	golden(t, "faults.txt", strings.Join([]string{compared, plans, summaryOf(t, harmless, early), summaryOf(t, planned("2pl", long, 1, 800))}, "----\n"))
}

func TestThroughputLostPairsEqualSettings(t *testing.T) {
	results := []*Result{
		planned("2pl", "none", 1, 1000), planned("2pl", "none", 2, 2000),
		planned("2pl", cutLeader, 1, 750), planned("2pl", cutLeader, 2, 1000), planned("2pl", cutLeader, 3, 1), planned("occ", cutLeader, 1, 1),
	}
	var file, csv bytes.Buffer
	if err := WriteJSON(&file, results, ""); err != nil {
		t.Fatal(err)
	}
	read, err := ReadJSON(&file)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []float64{0.25, 0.5, 0, 0} {
		if got, defined := result.ThroughputLostMetric.Lookup(read[2+i]); got != want || defined != (want != 0) {
			t.Errorf("run %d lost %v, want %v", 2+i, got, want)
		}
	}
	if results[2].Availability.ThroughputLost != nil {
		t.Error("writing changed the result")
	}
	if err := WriteCSV(&csv, results); err != nil {
		t.Fatal(err)
	}
	for _, row := range []string{"run,all,throughput_lost,0.25,", "mean,all,throughput_lost,0.375,", "run,all,recovery_ns,1600000000,", "run,all,degraded_ns,100000000,"} {
		if !strings.Contains(csv.String(), row) {
			t.Errorf("no CSV row with %s", row)
		}
	}
	// A stored loss does not outlive its baseline.
	if got := summaryOf(t, read[2]); strings.Contains(got, "25%") {
		t.Errorf("without the baseline:\n%s", got)
	}
}
