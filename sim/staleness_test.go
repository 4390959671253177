package sim_test

import (
	"slices"
	"testing"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/txnproto"
)

func init() {
	p := *txnproto.MustProtocol("si")
	p.Name, p.FreshReads = "broken-fresh-si", true
	txnproto.Register(&p)
}

// A snapshot whose timestamp comes from a counter includes all acknowledged commits. A snapshot whose timestamp
// comes from a slow clock can miss some (Du, Elnikety and Zwaenepoel 2013), although it satisfies snapshot
// isolation.
func TestFreshReadsAreChecked(t *testing.T) {
	for timestamps, want := range map[string]reports.Verdict{"counter": reports.VerdictOK, "clock clock-skew=15ms": reports.VerdictStaleRead} {
		r := runFaulty(t, "protocol=broken-fresh-si distribution=uniform keys=100 ops=2 read=0.7 update=0.2 scan=0.1 clients=16 requests=200 warmup=0s replication=quorum timestamps="+timestamps)
		if r.Verdict != want || !slices.ContainsFunc(r.Checks, func(c result.Check) bool { return c.Name == "staleness" }) {
			t.Errorf("timestamps %s: %s: %s; checks %v", timestamps, r.Verdict, r.Why, r.Checks)
		}
	}
}
