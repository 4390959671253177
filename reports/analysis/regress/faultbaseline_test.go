package regress

import (
	"testing"

	"interleave/reports/result"
)

func TestFaultBaselineOfEarlierVersionIsMatched(t *testing.T) {
	run := func(version, settings string) *result.Result {
		return &result.Result{Version: version, Spec: []byte(`{"fault":"none",` + settings + `}`)}
	}
	detecting := []*result.Result{
		run("0.7.0", `"seed":2,"failure-detection":true,"rpc-timeout":"50ms"`),
		run("0.7.0", `"seed":1,"failure-detection":true,"rpc-timeout":"50ms"`),
		run("0.7.0", `"seed":1,"failure-detection":true,"rpc-timeout":"400ms"`),
	}
	apart := []string{"fault", "failure-detection", "rpc-timeout", "seed"}
	groups, added := pairRuns(apart, []*result.Result{run("0.6.0", `"seed":1`)}, detecting)
	if pairs := groups[0].pairs; len(pairs) != 1 || pairs[0].new != detecting[1] || len(added) != 2 {
		t.Errorf("%d pairs and %d added runs, want the first run of the same seed, and 2", len(pairs), len(added))
	}
	for _, old := range []*result.Result{
		run("0.7.0", `"seed":1`),
		run("0.8.0", `"seed":1,"failure-detection":true,"rpc-timeout":"1s"`),
	} {
		if groups, _ := pairRuns(apart, []*result.Result{old}, detecting); len(groups[0].missing) != 1 {
			t.Errorf("%s of %s was matched, want it missing", old.Spec, old.Version)
		}
	}
}
