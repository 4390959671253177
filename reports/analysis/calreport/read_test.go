package calreport

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports/result"
)

func TestEveryMetricIsReadByItsKey(t *testing.T) {
	known := result.KnownMetrics()
	all := slices.Clone(known)
	for _, name := range []string{"p95", "p99.99", "long.p99", "transfer.sql.throughput", "fsyncs/commit"} {
		all = append(all, known.MustParse(name))
	}
	for _, m := range all {
		if read, err := metricsOf([]string{Key(m)}); err != nil || Key(read[0]) != Key(m) || read[0].Title() != m.Title() || read[0].Unit != m.Unit {
			t.Errorf("%s is read as %v: %v", Key(m), read, err)
		}
	}
}

const withoutLabels = `{"format_version": 1, "version": "0.7.0", "fitted": {"cpu": 2}, "pairs": {"total": 0, "in_order": 0},
	"costs": [{"name": "cpu", "status": "imprecise", "factor": 2, "settings": {}}],
	"accuracy": {"throughput": {"rows": 1, "median_error": 0, "mean_error": 0, "largest_error": 0, "bias": 0}}, "rows": [
	{"file_rows": [2], "settings": {"protocol": "2pl", "ops": 2, "keys": 10000000, "2pl.victim": "oldest"}, "measured": {"latency_p50_ns": 1},
		"used_for_fit": true, "predicted": {}, "command": ""},
	{"file_rows": [3], "settings": {"protocol": "occ", "ops": 2, "keys": 10, "rows": "Mine = occ"}, "measured": {"throughput": 1},
		"used_for_fit": false, "predicted": {}, "command": ""}]}`

func TestReadDerivesWhatAnEarlierReleaseLacks(t *testing.T) {
	r, err := Read([]byte(withoutLabels))
	if err != nil {
		t.Fatal(err)
	}
	got := slices.Concat(r.MetricKeys, r.Facts, []string{r.Rows[0].Protocol, r.Rows[0].Label, r.Rows[1].Label})
	want := []string{"throughput", "latency_p50_ns", "simulated", "Interleave 0.7.0", "2pl", "victim=oldest keys=10000000", "Mine keys=10"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestReadRefusesADamagedReport(t *testing.T) {
	for _, c := range [][3]string{
		{`"format_version": 1`, `"format_version": 2`, "unsupported format_version"},
		{`[2]`, `[]`, "row 1: file_rows is empty"},
		{`"factor": 2`, `"factor": 0`, "want positive numbers"},
		{`"factor": 2`, `"factor": 1e200`, "out of range"},
		{`{"rows": 1,`, `{"rows": 0,`, "accuracy has 1 entries"},
		{`"median_error": 0, `, ``, "accuracy.throughput.median_error: the field is missing"},
		{`latency_p50_ns`, `speed`, `metric "speed" is unknown`},
		{`"rows": [`, `"other": [`, "rows is empty"},
	} {
		if _, err := Read([]byte(strings.Replace(withoutLabels, c[0], c[1], 1))); err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%s: got %v, want %q", c[1], err, c[2])
		}
	}
}
