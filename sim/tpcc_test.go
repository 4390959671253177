package sim_test

import (
	"strings"
	"testing"

	"interleave/reports/analysis/gate"
)

func TestJanusVariantDeclaresItsKeys(t *testing.T) {
	for _, protocol := range []string{"calvin", "2pl-ordered"} {
		r := runWith(t, "workload=tpcc", "protocol="+protocol, "replication=none", "clients=20", "warmup=0s", "requests=80",
			"workload-param=warehouses=2", "workload-param=variant=janus")
		mustBeOK(t, r)
		if notesReconnaissance(r) || len(r.Aborts) > 0 {
			t.Errorf("%s: the aborts %v and the notes %q: want no abort and no reconnaissance", protocol, r.Aborts, r.Notes)
		}
	}
}

// The requests that have committed are fast, but most are rejected, wait in a queue that keeps growing, or are unfinished.
func TestOverloadedTPCCMissesItsLatencyLimits(t *testing.T) {
	for settings, want := range map[string]gate.Verdict{
		"rate=100 duration=4s":                         gate.Met,
		"clients=60 network=3ms duration=2s warmup=0s": gate.Inconclusive,
		"rate=3000 duration=500ms":                     gate.Missed,
		"rate=3000 duration=500ms max-open=50":         gate.Missed,
	} {
		r := runWith(t, strings.Fields("protocol=2pl workload=tpcc replication=none clients=8 workload-param=warehouses=1 "+settings)...)
		if got := gate.JudgeResponse(r.Standard.Responses[0], r); got != want {
			t.Errorf("%s: New-Order has the verdict %d under the outcome %v, want %d", settings, got, r.Outcome(), want)
		}
		if got := r.Standard.Responses[0].OK; got != (want == gate.Met) {
			t.Errorf("%s: New-Order is stored with ok %t, but has the verdict %d", settings, got, want)
		}
	}
}
