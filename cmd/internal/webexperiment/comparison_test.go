package webexperiment

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/cmd/internal/webtext"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/charts"
	"interleave/reports/render/overview"
	"interleave/reports/render/summary"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
)

// sweepOf returns runs with the given throughputs, at the values 2, 4, 6 and so on of the setting in the format.
func sweepOf(protocol, format string, throughputs ...float64) (all []*reports.Result) {
	for i, rate := range throughputs {
		all = append(all, fake.WithMetrics(protocol, fmt.Sprintf(format, 2*(i+1)), 1, [4]float64{rate, 0.1, 1e6, 0}, 0.01))
	}
	return all
}

func TestTheBestValueOfEachSeriesIsRinged(t *testing.T) {
	for format, want := range map[string][]string{`"mpl":%d`: {"2PL at 4", "TO at 6", "OCC at 4"}, `"ops":%d`: nil} { // order: each is tried alone
		results := slices.Concat(sweepOf("2pl", format, 100, 500, 300), sweepOf("to", format, 100, 400, 700), sweepOf("occ", format, 200, 201, 200))
		p := comparisonView(results, nil, &timelineLinks{listed: true}).Pages[0]
		for _, c := range p.Charts {
			var got []string
			for i, line := range c.Lines {
				for j, v := range line {
					if v.Optimum {
						got = append(got, p.Sweep.Series[i].Short+" at "+p.Sweep.Points[j].Label)
					}
				}
			}
			if !slices.Equal(got, want) {
				t.Errorf("%s by %s: got rings around %q, want %q", c.Title, p.Sweep.Title, got, want)
			}
		}
	}
}

func TestNotesNameProtocolsAsTheTableDoes(t *testing.T) {
	results := slices.Concat(sweepOf("2pl", `"ops":%d`, 100, 200), sweepOf("to", `"ops":%d`, 300, 400))
	for _, r := range results[2:] {
		r.AddNotes(finding.Note(finding.LinkSaturated, note.Args{}))
	}
	notes := comparisonView(results, nil, &timelineLinks{listed: true}).Notes
	if len(notes) != 1 || !strings.Contains(notes[0], "TO") {
		t.Errorf("got %q, want one note that names TO", notes)
	}
}

// The x-axis is that of ops, which has more values. A ring on each point of the page for the better mpl would mislead.
func TestOptimaAcrossPagesAreNotRinged(t *testing.T) {
	results := slices.Concat(sweepOf("2pl", `"mpl":2,"ops":%d`, 300, 200, 100), sweepOf("2pl", `"mpl":4,"ops":%d`, 900, 800, 700))
	if optima := arrange(results).Optima(); len(optima) != 3 || optima[0].Outcome != rank.Decided {
		t.Fatalf("want a decided optimum for each value of ops, got %d optima", len(optima))
	}
	for _, p := range comparisonView(results, nil, &timelineLinks{listed: true}).Pages {
		if line := p.Charts[0].Lines[0]; len(line) != 3 || slices.ContainsFunc(line, func(v value) bool { return v.Optimum }) {
			t.Errorf("want three points without rings, got %+v", line)
		}
	}
}

func TestTheFirstPageHasTheValuesOfTheTable(t *testing.T) {
	const few, many = `"log-batch":2,"ops":%d`, `"log-batch":4,"ops":%d`
	results := slices.Concat(sweepOf("2pl", few, 900, 800, 700, 600), sweepOf("2pl", many, 950, 300, 200, 100),
		sweepOf("to", few, 400, 350, 250, 150), sweepOf("to", many, 850, 750, 650, 50))
	for i, r := range results {
		r.Command = fmt.Sprint("simulate run --seed ", i) // It links a chart to its files.
	}
	v := comparisonView(results, charts.New(overview.Ranking{}.ChartOverview(results)).All(), &timelineLinks{listed: true})
	p := v.Pages[v.Focus]
	for i, line := range p.Charts[0].Lines {
		row := v.Answer.Tables[0].Rows[i]
		for j, at := range line {
			if at.Text != row.Cells[j+1].Text || row.Cells[0].Text != p.Sweep.Series[i].Short {
				t.Errorf("%s at %s: the chart has %s, and the table %+v", p.Sweep.Series[i].Short, p.Sweep.Points[j].Label, at.Text, row)
			}
		}
	}
	got := fmt.Sprint(p.Title, len(p.Charts[0].Lines), p.Charts[0].Files[0].Name, len(p.Charts[0].Files), len(v.Pages[1].Charts[0].Files))
	if want := fmt.Sprint("With the optimal log-batch for each", 2, "throughput-best", 1, 1); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOneAnswerCoversAllPages(t *testing.T) {
	const level, apart = `"ops":2,"mpl":%d`, `"ops":8,"mpl":%d`
	results := slices.Concat(sweepOf("2pl", level, 100, 200, 300), sweepOf("to", level, 100, 200, 300),
		sweepOf("2pl", apart, 50, 20, 40), sweepOf("to", apart, 50, 90, 60))
	v := comparisonView(results, nil, &timelineLinks{listed: true})
	if diff := cmp.Diff(summary.Build(arrange(results), summary.Page(webtext.Browser)).Answer, v.Answer); diff != "" {
		t.Error(diff)
	}
	for _, row := range v.Answer.Tables[0].Rows {
		if row.Heading == "" && v.Series[row.Series].Style.Marker == "" {
			t.Errorf("%+v has no marker", row)
		}
	}
	if cursor := v.Pages[v.Focus].Sweep.Cursor; v.Focus != 0 || cursor != 1 {
		t.Errorf("the view opens point %d of page %d, which is not where the best values differ most", cursor, v.Focus)
	}
	p := v.Pages[2]
	if rows := p.Sections[0].Blocks[0].Table.Rows; len(rows) != 9 {
		t.Errorf("want the values of two protocols under each of three subheadings, got %+v", rows)
	}
	got, want := p.Charts[0].Lines[0][0], p.Sections[0].Blocks[0].Table.Rows[1].Cells[1]
	if got.Text != want.Text || got.Interval != want.Interval || got.Interval == "" {
		t.Errorf("the throughput is %+v in its chart, but %+v in the table", got, want)
	}
}
