package export

import (
	"fmt"
	"io"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// benchmarked lists the metrics on each line of Go benchmark output. The latency units end in "-ns", so that
// benchstat formats them as durations.
var benchmarked = []struct {
	unit string
	*result.Definition
}{{"commits/s", &result.ThroughputMetric}, {"mean-ns", &result.MeanLatencyMetric}, {"p99-ns", &result.P99Metric}, {"aborts/attempt", &result.AbortRateMetric}}

// WriteBenchmark writes a line for each result in Go's benchmark format (proposal 14313), which
// benchstat reads. The benchmark's name has the protocol and the varying settings except the seed, so
// runs with different seeds are samples of one benchmark.
func WriteBenchmark(w io.Writer, results []*result.Result) error {
	var b strings.Builder
	for _, f := range benchmarked {
		fmt.Fprintf(&b, "Unit %s better=%s\n", f.unit, f.Better)
	}
	results = result.Printable(results)
	names := result.SettingNames(results)
	apart := runset.Distinguishing(names, results)
	for _, r := range results {
		b.WriteString("BenchmarkRun/protocol=" + benchmarkName(r.Settings().ProtocolLabel))
		for _, n := range apart {
			if n != "protocol" && n != "seed" {
				b.WriteString("/" + n + "=" + benchmarkName(r.Setting(n)))
			}
		}
		fmt.Fprintf(&b, " %d", max(r.Committed, 1))
		for _, f := range benchmarked {
			if f.Definition != &result.ThroughputMetric && r.Committed == 0 {
				continue // undefined without commits
			}
			b.WriteString(" " + units.Exact(f.Value(r, metric.All)) + " " + f.unit)
		}
		if r.Peak != nil {
			b.WriteString(" " + runset.Clients(r) + " clients")
		}
		b.WriteString("\n")
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// benchmarkName removes the characters that would end a component of a benchmark's name.
func benchmarkName(value string) string {
	return strings.NewReplacer(" ", "", "/", "_", "\n", "").Replace(prose.OrNone(value))
}
