package sim_test

import (
	"strings"
	"testing"
)

// A warm-up that is short relative to the latency of the requests gets a note on initialization bias.
func TestShortWarmupIsNoted(t *testing.T) {
	const slow = "workload-param=op-think=50ms "
	for settings, want := range map[string]string{
		slow + "warmup=100ms": "the warm-up of 100ms is too short, so the results have initialization bias: use --warmup 1.9s",
		slow + "warmup=2s":    "",
		slow + "warmup=0s":    "the warm-up of 0s is too short",
		"warmup=100ms":        "",
		"workload=queue warmup=1ms workload-param=op-think=50ms": "", // a finite workload has no steady state
	} { // order: the cases are independent
		all := append(strings.Fields(settings), "protocol=2pl", "replication=none", "requests=60", "clients=2")
		if !strings.Contains(settings, "workload=") {
			all = append(all, "distribution=uniform")
		}
		res := runOne(t, specOf(t, all...)[0])
		mustBeOK(t, res)
		if got := strings.Join(res.Notes, "; "); !strings.HasPrefix(got, want) || want == "" && strings.Contains(got, "warm-up") {
			t.Errorf("%s: mean latency %d ns, notes %q, want %q", settings, res.Latency.MeanNS, got, want)
		}
	}
}

// An adaptive backoff grows with the latency of requests, but only up to backoff-max. A run whose mean latency
// exceeds that limit gets a note.
func TestCappedBackoffIsNoted(t *testing.T) {
	for settings, want := range map[string]bool{
		"retry=adaptive backoff-max=2ms":                 true,
		"retry=adaptive backoff-max=1m":                  false,
		"retry=exponential backoff-max=2ms":              false,
		"retry=adaptive backoff-max=2ms keys=1000000000": false, // no attempt aborts, so there is no backoff
	} { // order: the cases are independent
		all := append([]string{"protocol=occ", "distribution=uniform", "replication=none", "requests=200", "keys=60", "clients=8"}, strings.Fields(settings)...)
		res := runOne(t, specOf(t, all...)[0])
		mustBeOK(t, res)
		if got := strings.Join(res.Notes, "; "); strings.Contains(got, "exceeds --backoff-max 2ms") != want {
			t.Errorf("%s: mean latency %d ns, %d attempts aborted, notes %q", settings, res.Latency.MeanNS, res.AbortedAttempts, got)
		}
	}
}
