package charts

import (
	"fmt"
	"strings"
	"testing"

	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestTimeSeriesShowASeedThatCollapses(t *testing.T) {
	var runs []*result.Result
	for i, verdict := range []result.Recovery{result.Recovered, result.Collapsed, result.Recovered} {
		r := fake.WithFaultPlan("2pl", fake.CutLeader, i+1, 800)
		r.Availability.Verdict, r.Availability.Backlog = verdict, &result.Backlog{Verdict: verdict}
		r.OverTime = result.OverTime{StepNS: 1e9, Commits: []uint64{1}, Aborts: []uint64{0}, Arrivals: []uint64{2}, Backlog: []uint64{1}}
		runs = append(runs, r)
	}
	chart := New(overview.New(runs)).OverTime()[0].Charts[1]
	if text := fmt.Sprint(chart.Description()); chart.Title != "Backlog (requests), seed 2" || !strings.Contains(text, "1 of 3 seeds") {
		t.Errorf("%s: %s; want seed 2, with its caveat", chart.Title, text)
	}
}
