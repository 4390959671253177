package summary

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports/finding"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
)

func TestSummaryNamesTheVictimsOfEachProtocol(t *testing.T) {
	run := func(protocol string, short, long uint64, cause result.Starvation) *result.Result {
		r := fake.Run(protocol, 100, 1, "protocol", protocol)
		r.StarvedCount, r.Starved = short+long, float64(short+long)/1000
		r.Classes = []result.Class{
			{Name: "short", Committed: 900, Starved: short, Starvation: &cause},
			{Name: "long", Committed: 100, Starved: long, Starvation: &cause},
		}
		return r
	}
	runs := []*result.Result{run("2pl", 27, 4, result.Starvation{BlockingNS: 2, RestartsNS: 1}), run("occ", 0, 12, result.Starvation{RestartsNS: 1})}
	text := summaryLine(t, runs...) + prose.Breakable(detailsOf(runs).Starved[0])
	for _, want := range []string{
		"10% 0 4.0% occ", "10% 0 12% Starved", "worst first: occ long 12% by restarts 2pl long 4.0% by waiting, short 3.0% by waiting",
		"OCC, class long, 12% by restarts",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in %s", want, text)
		}
	}
	for _, r := range runs {
		r.Availability = &result.Availability{}
		r.Availability.Faults = slices.Grow(r.Availability.Faults, 1)[:1]
	}
	if text, want := summaryLine(t, runs...), "worst first: occ long 12% by restarts"; !strings.Contains(text, want) {
		t.Errorf("with faults: no %q in %s", want, text)
	}
}

func TestUndefinedStarvationHasItsReason(t *testing.T) {
	r := fake.Run("a", 100, 1)
	r.Starvation = &result.Starvation{Censored: true, Threshold: &result.Threshold{AfterNS: 40e9}}
	const reason = "a run of 10.0 s is too short; a threshold of 40.0 s needs 80.0 s"
	for _, text := range []string{summaryLine(t, r), prose.Breakable(strings.Join(detailsOf([]*result.Result{r}).Notes, " "))} {
		if !strings.Contains(text, reason) || strings.Contains(text, " 0%") {
			t.Errorf("want no share, but %q, in %s", reason, text)
		}
	}
}

func TestSeveralDeparturesTakeOneLine(t *testing.T) {
	r := fake.Run("a", 100, 1)
	for _, c := range [][2]string{{"is slow", "departure: 2pl is slow"}, {"is old", "2 departures from published designs (2pl): see --details"}} {
		r.AddNotes(finding.Note(finding.DesignDeparture, note.Args{Protocol: "2pl", Detail: c[0]}))
		if text := summaryLine(t, r); !strings.Contains(text, c[1]) || strings.Count(text, "departure") != 1 {
			t.Errorf("want only %q in %s", c[1], text)
		}
	}
}

func TestPeakTableShowsTheBoundedPercentile(t *testing.T) {
	r := fake.Run("a", 100, 1)
	r.Peak = &result.Peak{Clients: 4, SubjectTo: "p90 < 20ms"}
	r.Latency.Count, r.Latency.P90NS, r.Latency.P99NS = 1000, 18e6, 25e6
	if text := summaryLine(t, r); !strings.Contains(text, "18.0 ms") || strings.Contains(text, "25.0 ms") {
		t.Errorf("want p90 in place of p99: %s", text)
	}
}
