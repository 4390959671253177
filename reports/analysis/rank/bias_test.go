package rank_test

import (
	"testing"

	"interleave/reports/analysis/rank"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

// Both protocols give up equally many requests, so neither has done other work.
func TestBiasedValueDoesNotWin(t *testing.T) {
	for percent, want := range map[uint64]string{0: "2pl", 2: ""} {
		var runs []*result.Result
		for seed := range 5 {
			for i, protocol := range []string{"2pl", "occ"} {
				r := fake.Run(protocol, 1000, 10, "protocol", protocol, "seed", seed+1)
				r.Latency.P99NS, r.GivenUp = int64(i+1)*10e6+int64(seed)*1e4, r.Committed*percent/100
				runs = append(runs, r)
			}
		}
		s := rank.Compare(rank.ByP99, runs).Configurations[0].Standing()
		if s.Best() != want || (s.Verdict() == rank.Incomparable) != (want == "") {
			t.Errorf("with %d%% given up, the best is %q with the verdict %s, want %q", percent, s.Best(), s.Verdict(), want)
		}
	}
}
