package page

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	_ "interleave/internal/testutil/ballast"
	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/render/charts"
	"interleave/reports/render/overview"
	"interleave/reports/render/sequence"
	"interleave/reports/result/fake"
)

// crossed returns a run of each of three protocols for every combination of values. An axis is a setting and its values.
// Each throughput is different, and has three digits. With the n-th protocol, it is highest at the n-th value of each axis
// but theta and workload. An axis of load must bracket these values, so it begins at 1 and has a fourth.
func crossed(axes ...string) (runs []*reports.Result) {
	for n, protocol := range []string{"2pl", "to", "occ"} {
		type point struct {
			settings string
			penalty  int
		}
		points := []point{{`"distribution":"zipfian"`, 0}}
		for _, axis := range axes {
			words := strings.Fields(axis)
			var longer []point
			for _, p := range points {
				for i, value := range words[1:] {
					next := point{fmt.Sprintf("%s,%q:%s", p.settings, words[0], value), p.penalty}
					if words[0] != "theta" && words[0] != "workload" && i != n%len(words[1:]) {
						next.penalty += 300
					}
					longer = append(longer, next)
				}
			}
			points = longer
		}
		for _, p := range points {
			runs = append(runs, fake.WithMetrics(protocol, p.settings, 1, [4]float64{float64(900 - p.penalty + len(runs)), 0.1, float64(len(runs)+100) * 1e6, 0}, 0.001))
			runs[len(runs)-1].Command = fmt.Sprint("simulate run ", len(runs))
		}
	}
	return runs
}

func TestChartsDrawTheNumbersOfTheTable(t *testing.T) {
	inTable := regexp.MustCompile(`<td[^>]*>(?:<small>\w+</small> )?(\d{3})(?: <|<)`)
	inChart := regexp.MustCompile(`(a8 8 (?:[^<]*<[^t])*)?[^<]*<?title>[^<]*: Throughput (\d{3})`)
	found := func(pattern *regexp.Regexp, text string, ringed bool) (values []string) {
		for _, m := range pattern.FindAllStringSubmatch(text, -1) {
			if !ringed || m[1] != "" {
				values = append(values, m[len(m)-1])
			}
		}
		slices.Sort(values)
		return slices.Compact(values)
	}
	for _, c := range []struct {
		x      string
		axes   []string
		ringed bool // the lines have all values, of which the table has the best
		count  int  // of the values in the table
		drawn  int  // of those, in the first charts
	}{
		{"", []string{"theta 0.3 0.6 0.9 1.2"}, false, 12, 12},
		{"", []string{"theta 0.3 0.6 0.9 1.2", "clients 1 4 16 64"}, false, 12, 12},
		{"", []string{"theta 0.3 0.9", "mpl 1 4 8 16"}, false, 6, 6},
		{"", []string{"theta 0.3 0.6 0.9 1.2", "log-batch 16 64", "mpl 1 2 4 8"}, false, 12, 12},
		{"", []string{"log-batch 16 32 64", "mpl 1 2 4 8"}, false, 3, 3},
		{"", []string{"mpl 1 2 4 8"}, true, 3, 3},
		{"", []string{`workload "bank" "queue"`, "mpl 1 2 4 8"}, true, 6, 3},
		{"protocol", []string{"mpl 1 2 4 8"}, false, 3, 3},
		{"theta", []string{"theta 0.3 0.9", "mpl 1 2 4 8"}, false, 6, 6},
		{"mpl", []string{"theta 0.3 0.9", "mpl 1 2 4 8"}, true, 6, 3},
	} {
		var b strings.Builder
		runs, by := crossed(c.axes...), overview.Ranking{}.WithLayout(dimension.Layout{X: c.x})
		if err := WriteWith(&b, runs, nil, About{}, by, sequence.Examples{}); err != nil {
			t.Fatal(err)
		}
		first, _, _ := strings.Cut(b.String(), "<nav")
		table, chart := found(inTable, first, false), found(inChart, first, c.ringed)
		outside := slices.ContainsFunc(chart, func(value string) bool { return !slices.Contains(table, value) })
		if len(table) != c.count || len(chart) != c.drawn || outside {
			t.Errorf("%q along %q: the table has %v, and the chart %v", c.axes, c.x, table, chart)
		}
		figures := charts.ForPaper(by.ChartOverview(runs)).Selected([]string{"throughput"})
		if !slices.ContainsFunc(figures, func(f charts.Chart) bool { return slices.Equal(found(inChart, f.SVG(), c.ringed), chart) }) {
			t.Errorf("%q along %q: no figure has %v", c.axes, c.x, chart)
		}
	}
}

func TestTheFigureOfTheBestValuesListsThem(t *testing.T) {
	figure := charts.ForPaper(overview.Ranking{}.ChartOverview(crossed("theta 0.3 0.6 0.9", "clients 1 4 16 64"))).All()[0]
	if got, want := figure.FileName()+": "+figure.Caption(), "throughput-zipfian-keys-best: zipfian keys, with the optimal number of clients for each"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	for _, want := range []string{"zipfian 0.3,1,2pl,0.3,900,", "zipfian 0.3,4,to,0.3,913,", "zipfian 0.9,16,occ,0.9,934,"} {
		if csv := figure.Data.CSV(); !strings.Contains(csv, want) {
			t.Errorf("%q is missing from\n%s", want, csv)
		}
	}
}

func TestColumnsOfDashesAreHiddenButSaved(t *testing.T) {
	row := func(texts ...string) (r charts.Row) {
		for _, text := range texts {
			r.Cells = append(r.Cells, charts.Cell{Shown: text, Raw: text})
		}
		return r
	}
	got := string(data(charts.Table{Heads: row("some", "none").Cells, Rows: []charts.Row{row("–", "–"), row("1", "–")}}, "", "x", true))
	if strings.Count(got, " hidden>") != 3 || !strings.Contains(got, " hidden>none<") {
		t.Errorf("want only the second column hidden in %s", got)
	}
}
