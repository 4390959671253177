package nightly

import (
	"encoding/xml"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/units"
	"interleave/reports/result"
)

func TestTrendChartsAreWellFormed(t *testing.T) {
	for _, count := range []int{1, 2, 200} {
		d := mustOpen(t, t.TempDir())
		for i := range count {
			e := entry{Time: time.Date(2026, 1, 1+i, 2, 0, 0, 0, time.UTC).Format(time.RFC3339), ID: fmt.Sprint(i), Verdict: "ok", Commit: fmt.Sprintf("%07x", i*7919), CPURatio: 1 + float64(i%3)/100}
			for j, protocol := range []string{"2pl", "to", "occ", "si"} {
				for _, under := range []string{"uniform keys", "zipfian 0.8 keys"} {
					e.Runs = append(e.Runs, summary{under, protocol, 3600 * (1 - float64(i*j)/1000), 0.1, 9e6 * (1 + float64(i%(j+2))/50), 0, nil})
				}
			}
			if i%13 == 12 {
				e.Commits = []string{"abc1234 Grant <locks> faster", "def5678 Count what it costs"}
				e.Verdict, e.Findings = "worse", []string{"Compared with the baseline: REGRESSION  occ under uniform keys: throughput"}
			}
			d.entries = append(d.entries, e)
			if i == 20 {
				d.entries = append(d.entries, entry{Time: e.Time, ID: e.ID, Commit: e.Commit, Accepted: "locks cost what they cost"})
			}
		}
		if err := d.writeTrend(); err != nil {
			t.Fatal(err)
		}
		page, err := os.ReadFile(d.path(trendFile))
		if err != nil {
			t.Fatal(err)
		}
		charts := regexp.MustCompile(`(?s)<svg.*?</svg>`).FindAllString(string(page), -1)
		if len(charts) != 17 { // four in the legend, and eight in the table
			t.Errorf("%d nights: %d charts", count, len(charts))
		}
		for _, p := range charts {
			if err := xml.Unmarshal([]byte(p), new(struct{})); err != nil || strings.Contains(p, "NaN") || strings.Contains(p, "Inf") {
				t.Errorf("%d nights: %v: %s", count, err, p)
			}
		}
		if len(page) > 600_000 {
			t.Errorf("%d nights: the page has %d bytes", count, len(page))
		}
	}
}

func TestTrendShowsZeroThroughput(t *testing.T) {
	d := mustOpen(t, t.TempDir())
	for i, throughput := range []float64{1000, 0} {
		d.add(entry{Time: "2026-01-01T02:00:00Z", ID: fmt.Sprint(i), Runs: []summary{{Protocol: "2pl", Throughput: throughput}}})
	}
	must(t, d.writeTrend())
	wantText(t, readFile(t, d.path(trendFile)), "2pl: "+units.Rate(0)+" txn/s", ">0%<")
}

func TestTrendUsesTheColoursOfOtherCharts(t *testing.T) {
	const scenario = "zipfian 0.8 keys, network five-regions, ops 16, clients 256"
	d := mustOpen(t, t.TempDir())
	d.add(entry{Time: "2026-01-01T02:00:00Z", ID: "1", Runs: []summary{
		{Scenario: scenario, Protocol: "occ", Throughput: 1}, {Scenario: scenario, Protocol: "to parallel", Throughput: 1},
	}})
	must(t, d.writeTrend())
	wantText(t, readFile(t, d.path(trendFile)),
		`<g class="c2"><title>occ</title><path class="line d2"`, `<g class="c1"><title>to parallel</title><path class="line d1"`, "clients 256</text>")
}

func TestTrendOpensWithItsVerdictAndShowsAnEditOnce(t *testing.T) {
	f := oneSeed(t)
	f.nightAt(1000, nil)
	f.nightAt(1001, nil)
	f.spec += "ops: 3\n"
	for range 3 {
		f.nightAt(500, ErrRegression)
	}
	top, rest, _ := strings.Cut(f.file(trendFile), "<nav")
	wantText(t, top, "2027-01-07 02:00 UTC; the same for 3 nights, since 2027-01-05 02:00", "Edit: ops 10 → 3", ">−50.0%<",
		"<h1>Regression or failure: 1 configuration regressed since the baseline: 2pl under uniform keys; the spec has replaced 1 run of the baseline.</h1>")
	wantEqual(t, "rows and edits", []int{strings.Count(rest, "<tr><td"), strings.Count(rest, "Edit: ")}, []int{3, 1})
	f.accept("shorter")
	wantText(t, f.file(trendFile), "<h1>Accepted as the baseline: shorter", "new baseline: shorter")
	f.nightAt(500, nil)
	wantText(t, f.file(trendFile), "<h1>No regressions")
}

func TestTrendQualifiesAPass(t *testing.T) {
	f := oneSeed(t)
	wantText(t, f.file(trendFile), "<h1>Baseline recorded")
	f.nightAt(1001, nil)
	top, _, _ := strings.Cut(f.file(trendFile), "<nav")
	report := f.file(regexp.MustCompile(`href="(.*?)"`).FindStringSubmatch(top)[1])
	wantEqual(t, "the linked report", report, f.file("report.txt"))
	loss := regexp.MustCompile(`power\): ([\d.]+%)`).FindStringSubmatch(report)[1]
	wantText(t, top, "<h1>No regressions; a throughput loss below "+loss+" may go undetected.", "simulated · Interleave", "workload ycsb")
}

func TestLinesAreRelativeToTheirFirstValue(t *testing.T) {
	var nights []entry
	for _, s := range []summary{{Scenario: "other", P99NS: 1}, {P99NS: 4e6}, {Protocol: "other", P99NS: 1}, {P99NS: 5e6}, {P99NS: 5e6}, {P99NS: 3e6}} {
		nights = append(nights, entry{Time: "2026-01-01T02:00:00Z", Runs: []summary{s}})
	}
	all := lines(result.KnownMetrics().MustParse("p99"), "", map[string]int{"": 0}, nights)
	wantEqual(t, "values", all[0].values, []float64{0, 1, 0, 1.25, 1.25, 0.75})
	wantEqual(t, "markers", strings.Count(string(chart("", nights, nil, all)), `class="point"`), 3)
}

func TestALargeNightShowsItsLargestLoss(t *testing.T) {
	base, night := entry{Time: "2026-01-01T02:00:00Z"}, entry{}
	for i := range 21 {
		base.Runs = append(base.Runs, summary{Protocol: fmt.Sprint(i), Throughput: 100})
		night.Runs = append(night.Runs, summary{Protocol: fmt.Sprint(i), Throughput: float64(110 - i)})
	}
	rows := resultsOf(&night, &base).Rows
	wantEqual(t, "the rows", fmt.Sprint(len(rows), " ", rows[0].Series, " ", rows[0].Cells[2].Text), "8 20 −10.0%")
}

func TestResultsWithDeadlinesShowGoodput(t *testing.T) {
	f := newFixture(t)
	f.spec = smallSpec + "protocol: 2pl\ndeadline: 1s\n"
	f.expect(nil)
	wantText(t, f.file("report.txt"), "goodput  95% CI")
}
