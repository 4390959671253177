package charts

import (
	"slices"

	"interleave/internal/analysis/rank"
	"interleave/internal/render/label"
	"interleave/reports"
	"interleave/reports/draw"
	"interleave/reports/result"
	"interleave/txnproto/wire"
)

// segment is one segment of a stacked bar.
type segment struct {
	name, column string
	fill         fill
	of           func(*reports.Entry) float64 // returns the segment's share of an entry's bar
}

// stackedBars describes a stacked bar chart.
type stackedBars struct {
	name, title string
	axisTitle   string
	by          rank.By // the metric that the bars divide
	whole       column
	parts       []segment
	note        string
}

// Time shows the latency breakdown of committed requests.
func (s *Set) Time() Group {
	var parts []segment
	for p := range wire.NumParts {
		parts = append(parts, segment{
			label.Part(p), "breakdown_" + p.String(), latencyFills[p],
			func(e *reports.Entry) float64 {
				all := e.Parts()
				return float64(all[p]) / float64(max(1, all.Sum()))
			},
		})
	}
	mean := column{Cell{"mean latency", "latency_mean_ns"}, func(e *reports.Entry) Cell {
		all := e.Parts()
		if e.Committed() == 0 || e.Runs[0].Measured != nil {
			return Cell{"–", ""}
		}
		return Cell{reports.FormatTime(float64(all.Sum())), itoa(int(all.Sum()))}
	}}
	return s.stack(&stackedBars{"time", "Latency breakdown (%)", "Share of latency", rank.ByMetric(result.MeanLatencyMetric.Metric), mean, parts, "Aborted attempts include the lock waits within them"})
}

// Reasons shows why attempts were aborted.
func (s *Set) Reasons() Group {
	var parts []segment
	for _, r := range reports.ReasonsIn(s.runs()) {
		parts = append(parts, segment{
			label.ReasonNamed(r), "aborts_" + r,
			fill{},
			func(e *reports.Entry) float64 { return e.Aborted(r) },
		})
	}
	all := column{Cell{"abort rate", "abort_ratio"}, func(e *reports.Entry) Cell {
		return Cell{reports.FormatShare(e.AbortRatio.Mean), ftoa(e.AbortRatio.Mean)}
	}}
	return s.stack(&stackedBars{"reasons", "Aborts by reason (% of attempts)", "Share of attempts", rank.ByAbortRate, all, parts, ""})
}

// runs returns the runs of all configurations.
func (s *Set) runs() (runs []*reports.Result) {
	for _, scene := range s.scenes() {
		for i := range scene.Entries {
			runs = append(runs, scene.Entries[i].Runs...)
		}
	}
	return runs
}

// stack draws a stacked bar for each protocol in each configuration. It omits segments that are zero everywhere.
// Each segment has a letter, which identifies it in the legend.
func (s *Set) stack(k *stackedBars) Group {
	most := 0.0
	seen := map[string]bool{}
	for _, scene := range s.scenes() {
		for i := range scene.Entries {
			sum := 0.0
			for _, p := range k.parts {
				share := p.of(&scene.Entries[i])
				sum += share
				seen[p.name] = seen[p.name] || share > 0
			}
			most = max(most, sum)
		}
	}
	k.parts = slices.DeleteFunc(k.parts, func(p segment) bool { return !seen[p.name] })
	if len(k.parts) == 0 {
		return Group{}
	}
	columns := []column{k.whole}
	var out Group
	for i := range k.parts {
		p := &k.parts[i]
		if p.fill.colour == "" {
			p.fill = reasonFill(i)
		}
		out.Legend = append(out.Legend, p.fill.sample(p.name, letter(i)))
		columns = append(columns, column{Cell{p.name, p.column}, func(e *reports.Entry) Cell {
			return Cell{reports.FormatShare(p.of(e)), ftoa(p.of(e))}
		}})
	}
	out.Data = s.table(s.scenes(), columns)
	for _, scene := range sampleCharts(s, s.scenes()) {
		c := Chart{Kind: k.name, Title: k.title, Note: k.note, Legend: out.Legend, Data: s.table([]*reports.Scene{scene}, columns)}
		if len(s.Overview.Scenes) > 1 {
			c.Under = scene.Title
		}
		c.Canvas, c.Height = s.stackedBars(scene, k, min(most, 1))
		c.addHeading(k.title)
		out.Charts = append(out.Charts, s.showing(c, k.by, scene))
	}
	return out
}

func letter(i int) string { return string(rune('a' + i)) }

func (s *Set) stackedBars(scene *reports.Scene, k *stackedBars, most float64) (*draw.Canvas, float64) {
	r := s.protocolRows(scene, k.by, s.width)
	c, x := &draw.Canvas{}, draw.UpTo(most, 5, r.nameWidth, s.width-valueWidth)
	c.Text("mark", s.width, top-4, draw.End, k.whole.head.Shown)
	height := r.axis(c, axis{Scale: x, name: k.axisTitle, unit: "%", perUnit: 0.01})
	for i := range scene.Entries {
		e, sum, y := &scene.Entries[i], 0.0, r.middle(i)
		c.Begin(Tag(s.indexOf(e)), "")
		r.write(c, i, k.whole.of(e).Shown)
		for j, p := range k.parts {
			share := p.of(e)
			from, to := x.At(sum), x.At(sum+share)
			sum += share
			if to-from < 0.2 {
				continue
			}
			p.fill.draw(c, barBox(from, to, y), letter(j), displayName(e)+", "+p.name+": "+reports.FormatShare(share))
		}
		c.End()
	}
	return c, height
}
