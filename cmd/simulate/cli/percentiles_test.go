package cli

import (
	"testing"

	"interleave/sim/pool/store"
)

func TestAnyPercentile(t *testing.T) {
	enterReleases(t, "0.6.0")
	const old = "report 0.6.0/results.json "
	wantOutput(t, old+"--metric p95", exitBadInput, "results before version 0.7 lack")
	wantOutput(t, old+"--charts latency-cdf --figures "+t.TempDir(), exitOK, "have no latency histogram")

	t.Chdir(t.TempDir())
	const run = "run --protocol 2pl --distribution uniform --replication none --ops 1 --clients 2 --requests 50 --warmup 0s "
	wantOutput(t, run+"--metric p75 --out new", exitOK, "p75 latency")
	wantOutput(t, "report new --metric p98 --format csv", exitOK, "latency_p95_ns", "latency_p98_ns")
	wantOutput(t, "report new --require p98<1s --format csv-wide", exitOK, ",latency_p98_ns")
	wantOutput(t, "report new --require p98.1<1s", exitFailed, "undefined (a run needs 53 commits)")
	wantOutput(t, "run --clients peak --subject-to p99.9999<1s", exitBadInput, "needs 2,000,000 requests")
	if !store.Exists("new", "figures/latency-cdf.pdf") {
		t.Error("want latency-cdf among the default figures")
	}
}
