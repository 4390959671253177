package verdicts

import (
	"fmt"
	"io"
	"math"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestAimsAtTheirThresholds(t *testing.T) {
	for _, c := range []struct {
		kind         *kind
		right, wrong verdict
		allowed      int // of 200 cases
	}{
		{beyondBound, inconclusive, passed, 2},
		{withinBound, passed, failed, 2},
		{withinBound, passed, inconclusive, 10},
		{comparedLoss, inconclusive, passed, 0},
		{nightlyLoss, failed, passed, 0},
		{otherSeeds, passed, failed, 2},
		{otherSeeds, passed, inconclusive, 4},
		{identicalRuns, passed, failed, 0},
		{identicalRuns, passed, inconclusive, 0},
	} {
		for _, wrong := range []int{c.allowed, c.allowed + 1} {
			var out strings.Builder
			s := newScore(&out)
			for range wrong {
				s.add(0, c.kind, c.wrong, "")
			}
			for range 200 - wrong {
				s.add(0, c.kind, c.right, "")
				s.add(0, uncertainBeyond, passed, "")
			}
			err := s.conclude()
			if listed := strings.Count(out.String(), "WRONG"); (err != nil) != (wrong > c.allowed) || listed != wrong {
				t.Errorf("%s: %d of 200 %v: %d are listed, and the error is %v", c.kind.title, wrong, c.wrong, listed, err)
			}
		}
	}
}

func TestAimsForTime(t *testing.T) {
	for _, c := range []struct {
		ratios []float64
		missed bool
	}{
		{[]float64{99, 5, 1, 1, 1, 1, 1.1, 1.1, 2, 2}, false},
		{[]float64{99, 5.1, 1, 1, 1, 1, 1.1, 1.1, 2, 2}, true},
		{[]float64{99, 5, 1, 1, 1, 1, 1.1, 1.2, 2, 2}, true},
	} {
		s := newScore(io.Discard)
		s.ratios = c.ratios
		if err := s.conclude(); (err != nil) != c.missed {
			t.Errorf("ratios %v: got error %v, want one: %v", c.ratios, err, c.missed)
		}
	}
}

func TestUnjudgedCommandFails(t *testing.T) {
	s := newScore(io.Discard)
	s.addError(0, io.EOF)
	if s.conclude() == nil {
		t.Error("got no error")
	}
}

func TestBoundsAroundTheTruth(t *testing.T) {
	names := map[*kind]string{beyondBound: "misses", withinBound: "meets", uncertainBeyond: "may miss", uncertainWithin: "may meet"}
	for _, c := range []struct {
		metric string
		truth  truth
		want   string
	}{
		{"p99", truth{mean: 10e6, standardError: 0.7e6}, "misses p99 < 8000us; meets p99 < 20000us"},
		{"p99", truth{mean: 10e6, standardError: 2e6}, "misses p99 < 5000us; meets p99 < 20000us"},
		{"p99", truth{mean: 10e6, standardError: 2.1e6}, "may miss p99 < 8000us; meets p99 < 20000us"},
		{"long.max", truth{mean: 10e6, atLeast: true}, "misses long.max < 8000us; may meet long.max < 20000us"},
		{"p99.9", truth{mean: math.Inf(1)}, "misses p99.9 < 3000us"},
		{"throughput", truth{mean: 100, standardError: 7}, "misses throughput > 125.00; meets throughput > 50.00"},
		{"throughput", truth{mean: 100, standardError: 26}, "may miss throughput > 125.00; may meet throughput > 50.00"},
		{"abort_ratio", truth{mean: 0.6}, "misses abort_ratio < 48.0000%"},
		{"starved", truth{}, "meets starved < 1.0000%"},
		{"unavailable", truth{}, "meets unavailable < 100000us"},
	} {
		var got []string
		for _, b := range casesFor(c.metric, c.truth, 1e6) {
			got = append(got, fmt.Sprint(names[b.kind], " ", b.bound))
		}
		if got := strings.Join(got, "; "); got != c.want {
			t.Errorf("%s of %v: got %q, want %q", c.metric, c.truth, got, c.want)
		}
	}
}

func TestTruthComesFromTheRightRuns(t *testing.T) {
	runs := func(latency, unfinished float64) (runs []values) {
		for _, v := range []float64{latency - 1, latency + 1} {
			runs = append(runs, values{"mean": v, "p99": v, "p99.9": v, "max": v, "committed": 1000, "unfinished": unfinished})
		}
		return runs
	}
	steady := truths{same: runs(10, 300), longer: runs(14, 600), open: true}
	growing := truths{same: runs(10, 300), longer: runs(30, 900), open: true}
	for _, c := range []struct {
		truths truths
		metric string
		want   truth
	}{
		{steady, "p99", truth{14, 1, false}},
		{steady, "max", truth{10, 1, false}},
		{steady, "p99.9", truth{14, 1, true}}, // Only one request of a run is slower.
		{truths{same: steady.same, longer: steady.longer, keepsLength: true}, "p99", truth{10, 1, false}},
		{truths{same: steady.same, longer: runs(16, 300), open: true}, "p99", truth{16, 1, true}},
		{truths{same: steady.same, open: true}, "p99", truth{10, 1, true}},
		{truths{same: runs(10, 5), open: true}, "p99", truth{10, 1, false}},
		{truths{same: steady.same, open: true}, "max", truth{10, 1, true}},
		{growing, "max", truth{mean: math.Inf(1)}},
		{growing, "committed", truth{mean: 1000}},
	} {
		if got := c.truths.of(c.metric); got != c.want {
			t.Errorf("%s of %+v: got %v, want %v", c.metric, c.truths, got, c.want)
		}
	}
}

func TestParseRuns(t *testing.T) {
	got, err := parseRuns([]byte(`protocol,seed,kind,class,metric,value
occ,1,run,all,latency_p99.9_ns,5
occ,1,run,phase:sale,throughput,7
occ,2,run,all,recovery_ns,9
occ,,mean,all,recovery_ns,9
`))
	if diff := cmp.Diff([]values{{"p99.9": 5, "phase:sale.throughput": 7}, {"recovery": 9}}, got); err != nil || diff != "" {
		t.Errorf("error %v, difference (-want +got):\n%s", err, diff)
	}
}
