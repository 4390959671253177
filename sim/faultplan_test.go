package sim_test

import (
	"strings"
	"testing"

	"interleave/reports"
)

func runPlan(t *testing.T, settings string) *reports.Result {
	t.Helper()
	return runOne(t, specOf(t, strings.Fields("protocol=2pl distribution=uniform clients=4 think=20ms "+settings)...)[0])
}

func TestEquivalentPlansHaveOneDigest(t *testing.T) {
	digests := map[string]bool{}
	for _, plans := range [][]string{
		{"seed=1", "fault=none"},
		{"crash=n1@200ms+1s", "fault=crash:n1@200ms+1s", "fault=crash:leader0@200ms+1s"},
		// The shard has no leader at 300ms, so the target leader1 still means its last leader, n2.
		{"fault=crash:n2@200ms+200ms,crash:n2@300ms+200ms", "fault=crash:leader1@200ms+200ms,crash:leader1@300ms+200ms"},
	} {
		var first string
		for i, plan := range plans {
			r := runPlan(t, "duration=1500ms warmup=100ms "+plan)
			mustBeOK(t, r)
			if digests[r.Digest] = true; i == 0 {
				first = r.Digest
			} else if r.Digest != first {
				t.Errorf("%s differs from %s", plan, plans[0])
			}
		}
	}
	if len(digests) != 3 {
		t.Errorf("%d digests, want 3", len(digests))
	}
}

func TestFaultNotes(t *testing.T) {
	for plan, want := range map[string]string{
		"pause:n1@2s version=0.11.0":     "pause:n1@2s did not start",
		"slow-disk:n1@50ms warmup=100ms": "started during the warm-up",
		"partition:leader0/n1@200ms+1ms": "had no effect: both sides were n1",
		"clock-jump=-500ms:n2@200ms":     "the clock of n2 jumped back by 500ms, but leases are safe only below 500ms",
		"clock-jump=-499ms:n2@200ms":     "",
	} {
		notes := strings.Join(runPlan(t, "ops=1 duration=500ms fault="+plan).Notes, "\n")
		if !strings.Contains(notes, want) || want == "" && notes != "" {
			t.Errorf("%s: notes %q, want %q", plan, notes, want)
		}
	}
}

func TestWatchdogWithFaults(t *testing.T) {
	const deadlock = "clients=8 keys=4 ops=3 param=2pl.detect=off fault=slow-disk:n1@200ms+1ms duration=1m"
	for settings, want := range map[string]reports.Verdict{
		deadlock: reports.VerdictDeadlocked,
		// These outages last longer than the stall timeout.
		"shards=1 think=1s fault=crash:nodes@1s+3m":                        reports.VerdictOK,
		"shards=1 think=10s election-timeout=3m fault=crash:leader0@1s+1s": reports.VerdictOK,
		"shards=1 fault=crash:nodes@200ms requests=1000":                   reports.VerdictStalled,
	} {
		if r := runPlan(t, settings); r.Verdict != want {
			t.Errorf("%s: verdict %s (%s), want %s", settings, r.Verdict, r.Why, want)
		}
	}
}
