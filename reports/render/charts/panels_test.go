package charts

import (
	"fmt"
	"slices"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/render/overview"
)

func TestMultiHomeIsAnAxis(t *testing.T) {
	var all []*reports.Result
	for _, foreign := range []string{"0", "0.1"} {
		for _, multi := range []string{"0", "0.2", "0.5"} {
			all = append(all, &reports.Result{
				Spec:    fmt.Appendf(nil, `{"protocol":"2pl","workload-param":{"foreign-home":%q,"multi-home":%q},"seed":1}`, foreign, multi),
				Command: "simulate run", Verdict: reports.VerdictOK, Committed: 1, Throughput: 1,
			})
		}
	}
	var got []string
	for _, p := range New(overview.New(all)).panels {
		got = append(got, fmt.Sprint(p.title, ": ", p.axis.Name(), ticks(p.xs)))
	}
	want := []string{"workload-param foreign-home=0: multi-home[0 0.2 0.5]", "workload-param foreign-home=0.1: multi-home[0 0.2 0.5]"}
	if !slices.Equal(got, want) {
		t.Errorf("got the panels %q, want %q", got, want)
	}
}

func TestSettingThatFollowsTheWorkloadIsNoAxis(t *testing.T) {
	var all []*reports.Result
	for _, workload := range []string{`"workload":"ycsb","keys":100000`, `"workload":"smallbank","keys":18000`} {
		for _, rate := range []int{500, 2000} {
			all = append(all, &reports.Result{
				Spec:    fmt.Appendf(nil, `{"protocol":"2pl",%s,"rate":%d,"seed":1}`, workload, rate),
				Command: "simulate run", Verdict: reports.VerdictOK, Committed: 1, Throughput: 1,
			})
		}
	}
	if got := overview.New(all).View.Axis.Name(); got != "rate" {
		t.Errorf("got the axis %q, want rate", got)
	}
}

func ticks(xs []dimension.Value) (all []string) {
	for _, x := range xs {
		all = append(all, x.Tick())
	}
	return all
}
