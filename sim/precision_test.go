package sim_test

import (
	"strings"
	"testing"

	"interleave/reports"
)

// runPassing executes a run with these settings, and requires that it passes its checks.
func runPassing(t *testing.T, settings ...string) *reports.Result {
	t.Helper()
	r := runWith(t, append([]string{"protocol=2pl", "distribution=uniform"}, settings...)...)
	if r.Verdict != reports.VerdictOK {
		t.Fatal(r)
	}
	return r
}

// With --precision, a run ends as soon as its confidence interval is narrow enough, and a repeated run ends at the
// same event. A run that ends for another reason before it reaches the precision gets a note.
func TestPrecisionEndsARun(t *testing.T) {
	wide, narrow := runPassing(t, "precision=10%"), runPassing(t, "precision=0.02")
	for _, r := range []*reports.Result{wide, narrow} {
		if i := r.Confidence.Throughput; !i.Known() || i.Half > 0.1*i.Mean || len(r.Notes) > 0 || r.Committed < 1000 {
			t.Errorf("%d committed, %+v, notes %v", r.Committed, i, r.Notes)
		}
	}
	if i := narrow.Confidence.Throughput; i.Half > 0.02*i.Mean || narrow.Committed <= wide.Committed {
		t.Errorf("%d committed, %+v", narrow.Committed, i)
	}
	if again := runPassing(t, "precision=2%"); again.Digest != narrow.Digest {
		t.Error("the same spec ended elsewhere")
	}
	if short := runPassing(t, "precision=2%", "requests=500"); short.Committed != 500 || len(short.Notes) != 1 || !strings.Contains(short.Notes[0], "did not narrow to ±2%") {
		t.Errorf("%d committed, notes %v", short.Committed, short.Notes)
	}
}
