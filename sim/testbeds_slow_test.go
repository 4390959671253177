//go:build slow

package sim_test

import "testing"

// The abort ratio must be much lower if each BenchBase terminal has its own TPC-C districts. Some attempts still
// abort, because New-Order transactions conflict on stock rows, which they lock in arbitrary order.
func TestBenchBaseTerminalsShareNoDistrict(t *testing.T) {
	abortRatio := func(flags string) float64 {
		run, _ := convertTestbed(t, testbedFile(t, "benchbase-tpcc-districts.xml"), "--requests 300 --warmup 5ms --extend none "+flags)
		res := runOne(t, run)
		mustBeOK(t, res)
		return res.AbortRatio
	}
	if divided, shared := abortRatio(""), abortRatio("--workload-param variant=standard"); divided > 0.2 || shared < 0.4 {
		t.Errorf("the abort ratio is %.2f with divided districts and %.2f with shared ones, want below 0.2 and above 0.4", divided, shared)
	}
}
