package metric_test

import (
	"strings"
	"testing"

	"interleave/reports/result"
)

func TestPercentileNames(t *testing.T) {
	known := result.KnownMetrics()
	for text, want := range map[string]string{
		"P75": "p75", "long.p99.99": "long.p99.99", "latency_p97.50_ns": "p97.5", "latency.p05": "p5", "a.sql.p0.1": "a.sql.p0.1",
		"zone:tokyo.p95": "zone:tokyo.p95", "p99.9999999": "p99.9999999",
	} {
		if m, err := known.Parse(text); err != nil || m.String() != want || !m.NeedsHistogram() {
			t.Errorf("%s: got %v, %v, want %s", text, m, err, want)
		}
	}
	if m := known.MustParse("p99.0"); m != result.P99Metric.Metric || m.NeedsHistogram() {
		t.Errorf("p99.0 is %+v, want p99", m)
	}
	for text, want := range map[string]string{
		"p0": "above p0", "long.p101": "below p100", "p-5": "above p0", "p99,5": "such as", "p99.99999999": "7 decimals", "p100": `"max"`,
	} {
		if _, err := known.Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", text, err, want)
		}
	}
}
