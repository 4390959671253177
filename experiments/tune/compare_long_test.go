//go:build long

package tune

import (
	"math"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// This is the search of docs/guides/starvation.md, whose short runs overstate starvation.
func TestShortSearchCoversTheStarvationOfALongRun(t *testing.T) {
	const flags = "--protocol occ --classes short:9:ops=2;long:1:ops=20 --distribution zipfian --theta 0.9 --replication quorum"
	simulate := func(r spec.Run) *reports.Result {
		result, err := sim.Run(t.Context(), r, sim.Options{})
		if err != nil {
			t.Fatal(err)
		}
		return result
	}
	s, runs := specOf(t, flags+" --requests 2000")
	plan, err := New(s, runs, Options{Minimize: "starved", Vary: []string{"mpl=4,8", "mpl-keep"}, Budget: 40})
	if err != nil {
		t.Fatal(err)
	}
	report, err := plan.Run(func(_ string, jobs []pool.Job) (results []*reports.Result, _ error) {
		for _, job := range jobs {
			results = append(results, simulate(job.Spec))
		}
		return results, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	_, runs = specOf(t, flags+" --requests 50000")
	b, long := report.Best[0], result.StarvedMetric.Value(simulate(runs[0]), metric.All)
	if v := b.Default.Metrics["starved"]; math.Abs(v.Mean-long) > v.Half || -b.Change.Mean-b.Change.Half > long {
		t.Errorf("a long run starves %v, but the default is %v and the change %v", long, v, b.Change)
	}
}
