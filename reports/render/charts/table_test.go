package charts

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/dimension"
)

// The headings are those of release 0.8.0, which left out the components of latency and the reasons that did not occur.
func TestCSVPositionsDependOnlyOnTheCommand(t *testing.T) {
	released := map[string]string{
		"throughput": "protocol,throughput,throughput_half_width",
		"aborts":     "protocol,abort_ratio,abort_ratio_half_width",
		"latency":    "protocol,latency_p99_ns,latency_p99_ns_half_width",
		"starvation": "protocol,starved,starved_half_width",
		"keys":       "protocol,key,waits,wait_ns,aborts,waits_per_commit,aborts_per_commit",
		"over-time":  "from_ns,2pl commits,2pl aborted_attempts,occ commits,occ aborted_attempts,step_ns",
		"load-curve": "protocol,source,peak,excluded,load,throughput,throughput_half_width,latency_p99_ns,latency_p99_ns_half_width," +
			"latency_mean_ns,latency_mean_ns_half_width",
		"latency-cdf": "protocol,class,committed,latency_p10_ns,latency_p25_ns,latency_p50_ns,latency_p75_ns,latency_p90_ns,latency_p95_ns," +
			"latency_p99_ns,latency_p99.9_ns,latency_p99.99_ns,latency_max_ns,starvation_after_ns,unfinished,oldest_unfinished_ns",
	}
	for name, change := range map[string]func(*reports.Result){ // order: each is tried alone
		"occ leads":    func(*reports.Result) {},
		"2pl leads":    func(r *reports.Result) { r.Throughput = 1 },
		"no commits":   func(r *reports.Result) { r.Throughput, r.Committed = 0, 0 },
		"other causes": func(r *reports.Result) { r.Aborts, r.Breakdown[5] = map[string]uint64{"ts-order": 1, "mine": 1}, 1e6 },
	} {
		for _, c := range loadSweep(dimension.Layout{}, change).All() {
			if want := "clients," + released[c.Kind] + ",digests,commands"; c.Kind != "time" && c.Kind != "reasons" && !strings.HasPrefix(c.Data.CSV(), want) {
				t.Errorf("%s: %s does not begin with %s:\n%s", name, c.FileName(), want, c.Data.CSV())
			}
			var order []string
			for _, row := range c.Data.Rows {
				if row.Cells[0].Raw == "8" {
					order = append(order, row.Runs[0].Protocol())
				}
			}
			if !slices.IsSorted(order) {
				t.Errorf("%s: %s has the rows %v", name, c.FileName(), order)
			}
		}
	}
}

// Version 0.8.0 had a column only for what occurred, so fixed positions would move those of every existing script.
func TestBreakdownsKeepTheirReleasedColumnsFirst(t *testing.T) {
	s := loadSweep(dimension.Layout{}, func(r *reports.Result) { r.Aborts, r.Breakdown[5] = map[string]uint64{"ts-order": 1, "mine": 1}, 1e6 })
	for want, g := range map[string]Group{ // order: independent cases
		"clients,protocol,abort_ratio,aborts_deadlock,aborts_ts-order,aborts_write-conflict,aborts_mine,digests,commands,aborts_wait-die,":                           s.Reasons(),
		"clients,protocol,latency_mean_ns,breakdown_network,breakdown_lock_wait,breakdown_replication,breakdown_lost_attempts,digests,commands,breakdown_cpu_queue,": s.Time(),
	} {
		if got := g.Charts[0].Data.CSV(); !strings.HasPrefix(got, want) {
			t.Errorf("want %s in:\n%s", want, got)
		}
	}
}
