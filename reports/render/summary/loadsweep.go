package summary

import (
	"math"
	"slices"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
)

// isLoadSweep reports whether a comparison in throughput raises the arrival rate. All protocols that sustain a rate have
// the same throughput, so their latencies take its place.
func isLoadSweep(c *rank.Comparison) bool {
	isClosed := func(r *result.Result) bool { return r.Setting("rate") == "0" }
	return c.By.Default() && slices.Contains(c.Swept, "rate") && !c.Faulted() && !result.HasDeadlines(c.Results...) &&
		!slices.ContainsFunc(c.Results, isClosed)
}

// loadTable has the p99 latency of each row by arrival rate, and its highest throughput. It has at most the given number
// of rates, and as many combinations of the other settings as fit maxRows. start returns a row with its name.
func loadTable(c *rank.Comparison, maxRows, maxRates int, start func(*rank.Variant) answer.Row) answer.Table {
	rate := dimension.Dimension{Setting: "rate"}
	latency, rows := c.Under(rank.ByP99), c.Rows()
	all, rates := panelsOf(latency, dimension.Axis{Dimension: rate, Discrete: true}), c.Along(slices.Index(c.Swept, "rate"))
	panels, shown := layout.Sampled(all, max(2, maxRows/(len(rows)+1))), layout.Sampled(rates, maxRates)
	_, labels := axis(shown)
	t := answer.Table{
		Title: ranktext.MetricHeading(rank.ByP99) + " by arrival rate (requests/s), and highest throughput",
		Heads: slices.Concat([]string{"protocol"}, labels, []string{"txn/s"}), Names: 1,
		Note: omitted(prose.OfAll(len(shown), len(rates), "rates"), prose.OfAll(len(panels), len(all), "groups")),
	}
	for _, p := range panels {
		if title := ranktext.PointTitle(p.Rest); title != "" {
			t.Rows = append(t.Rows, answer.Row{Heading: title})
		}
		for i := range rows {
			cells, highest := slices.Repeat(answer.Cells("–"), len(shown)), 0.0
			for _, member := range p.Members {
				conf := &latency.Configurations[member]
				v := conf.Variant(rows[i].Name)
				if v == nil {
					continue
				}
				if v.State().Failure == nil {
					highest = max(highest, v.Throughput().Mean)
				}
				if at := slices.Index(shown, conf.Values.Of(rate)); at >= 0 {
					cells[at] = latencyCell(conf, v)
				}
			}
			row := start(&rows[i])
			row.Cells = slices.Concat(row.Cells, cells, answer.Cells(units.Rate(highest)))
			t.Rows = append(t.Rows, row)
		}
	}
	return t
}

// latencyCell returns a variant's latency, or the reason why it cannot be compared.
func latencyCell(conf *rank.Configuration, v *rank.Variant) answer.Cell {
	if reason := ranktext.Disqualification(conf.Standing(), v); reason != "" {
		return answer.Cell{Text: reason}
	}
	return answer.Cell{Text: ranktext.ValueCell(v)}
}

// latencyByLoad returns the loadTable for a terminal, with as many rates as fit. If room is math.MaxInt, it omits nothing.
func (w *bodyWriter) latencyByLoad(room int) string {
	weaker := ""
	name := func(v *rank.Variant) answer.Row {
		if v.Serializable() {
			return answer.Row{Cells: answer.Cells(v.Name)}
		}
		weaker = "* " + ranktext.WeakerHeading + "\n"
		return answer.Row{Cells: answer.Cells(v.Name + " *")}
	}
	for n := w.Width / minColumnWidth; ; n-- {
		t := loadTable(w.Comparison, room, n, name)
		if g := t.Plain(); n <= 2 || room == math.MaxInt || g.OneLine(w.Width) {
			return w.Wrap(t.Title) + g.Text(w.Width) + weaker + seeDetails(w.Printer, t.Note)
		}
	}
}
