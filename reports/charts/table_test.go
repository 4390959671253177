package charts

import (
	"slices"
	"strings"
	"testing"

	"interleave/internal/analysis/dimension"
	"interleave/reports"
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
		"time": "protocol,latency_mean_ns" + strings.ReplaceAll(" network cpu_queue cpu_service lock_wait disk replication commit_protocol"+
			" backoff admission think lost_attempts timestamp data_disk", " ", ",breakdown_"),
		"reasons": "protocol,abort_ratio" + strings.ReplaceAll(" deadlock wait-die wounded no-wait lock-timeout ts-order validation write-conflict"+
			" ssi-pivot cascade leader-change rpc-timeout cannot-lock constraint reconnaissance pending forward-validation", " ", ",aborts_"),
	}
	for name, change := range map[string]func(*reports.Result){ // order: each is tried alone
		"occ leads":    func(*reports.Result) {},
		"2pl leads":    func(r *reports.Result) { r.Throughput = 1 },
		"no commits":   func(r *reports.Result) { r.Throughput, r.Committed = 0, 0 },
		"other causes": func(r *reports.Result) { r.Aborts, r.Breakdown[5] = map[string]uint64{"ts-order": 1, "mine": 1}, 1e6 },
	} {
		for _, c := range loadSweep(dimension.Layout{}, change).All() {
			if want := "clients," + released[c.Kind] + ",digests,commands"; !strings.HasPrefix(c.Data.CSV(), want) {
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
