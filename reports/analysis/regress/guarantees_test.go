package regress

import (
	"testing"

	"interleave/reports/result"
)

func TestLostGuaranteesFail(t *testing.T) {
	level := func(promised string, anomalies ...string) edit {
		return func(r *result.Result) {
			r.Isolation = result.Isolation{Promised: promised, Found: promised}
			for _, name := range anomalies {
				r.Isolation.Anomalies = append(r.Isolation.Anomalies, result.Anomaly{Name: name})
			}
		}
	}
	// Each of five seeds has so many cases.
	skews := func(n uint64) edit {
		return func(r *result.Result) {
			r.Isolation = result.Isolation{Promised: "snapshot", Found: "snapshot", Transactions: 2000}
			if n > 0 {
				r.Isolation.Anomalies = []result.Anomaly{{Name: "G2", Count: n}}
			}
		}
	}
	replicas := func(n string) edit {
		return func(r *result.Result) { r.Spec = append([]byte(`{"replicas":`+n+`,`), r.Spec[1:]...) }
	}
	stale := func(r *result.Result) {
		r.FollowerReads = &result.FollowerReads{Transactions: 9, Stale: 1, StalenessMaxNS: 1}
	}
	for name, c := range map[string]struct {
		old, new edit
		worse    bool
	}{
		"no isolation":           {level("serializable"), level("none"), true},
		"not strict":             {level("strict-serializable"), level("serializable"), true},
		"incomparable":           {level("snapshot"), level("repeatable-read"), true},
		"stronger":               {level("snapshot", "G2"), level("serializable"), false},
		"a new anomaly":          {level("snapshot"), level("snapshot", "G2"), true},
		"one in 32 by chance":    {skews(0), skews(1), false},
		"one in 1,024 by chance": {skews(0), skews(2), true},
		"a known anomaly":        {level("snapshot", "G2"), level("snapshot", "G2"), false},
		"still anomalous":        {level("none", "G2"), level("none", "G0"), false},
		"stale reads":            {level("serializable"), stale, true},
		"still stale":            {stale, stale, false},
		"fewer replicas":         {replicas("3"), replicas("1"), true},
		"further replicas":       {replicas("3"), replicas("5"), false},
	} {
		plain := level("serializable")
		expect(t, name, compared(t, fiveSeeds(plain, c.old), fiveSeeds(plain, c.new)).Worse(), c.worse)
	}
}
