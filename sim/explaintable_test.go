package sim_test

import (
	"regexp"
	"testing"

	"interleave/reports/render/sequence"
)

func TestExplainTableNamesTheClassAndLabelsMatrices(t *testing.T) {
	_, charts := explain(t, "protocol=2pl workload=smallbank replication=none network=rtt:a=1,rtt:a=2")
	_, rows := sequence.Table(charts)
	want := regexp.MustCompile(`^2pl network=1-zones-[0-9a-f]{6}: [a-z-]+$`)
	if len(rows) != 2 || !want.MatchString(rows[0][0]) || rows[0][0] == rows[1][0] {
		t.Errorf("rows are %q, want two with distinct names like %s", rows, want)
	}
}
