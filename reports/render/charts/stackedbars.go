package charts

import (
	"slices"

	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/draw"
	"interleave/reports/render/label"
	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// segment is one segment of a stacked bar.
type segment struct {
	name, column string
	fill         fill
	of           func(*overview.Entry) float64 // returns the segment's share of a variant's bar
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

// columns returns a column for the whole, and one for each part.
func (k *stackedBars) columns(more ...segment) []column {
	all := []column{k.whole}
	for _, p := range slices.Concat(k.parts, more) {
		all = append(all, column{Cell{p.name, p.column}, func(v *overview.Entry) Cell {
			return Cell{units.Share(p.of(v)), ftoa(p.of(v))}
		}})
	}
	return all
}

// Time shows the latency breakdown of committed requests.
func (s *Set) Time() Group {
	var parts []segment
	for p := range wire.NumParts {
		parts = append(parts, segment{
			label.Part(p), "breakdown_" + p.String(), latencyFills[p],
			func(v *overview.Entry) float64 {
				all := runset.MeanBreakdown(v.Runs)
				return float64(all[p]) / float64(max(1, all.Sum()))
			},
		})
	}
	mean := column{Cell{"mean latency", "latency_mean_ns"}, func(v *overview.Entry) Cell {
		all := runset.MeanBreakdown(v.Runs)
		if runset.Committed(v.Runs) == 0 || v.Runs[0].Measured != nil {
			return Cell{"–", ""}
		}
		return Cell{units.Time(int64(all.Sum())), itoa(int(all.Sum()))}
	}}
	return s.stack(&stackedBars{"time", "Latency breakdown (%)", "Share of latency", rank.ByMetric(result.MeanLatencyMetric.Metric), mean, parts, "Aborted attempts include the lock waits within them"})
}

// Reasons shows why attempts were aborted.
func (s *Set) Reasons() Group {
	var parts []segment
	var predefined []string
	for r := txnproto.NoReason + 1; r < txnproto.NumReasons; r++ {
		predefined = append(predefined, r.String())
	}
	reasons := appendNew(result.ReasonsIn(runsIn(s.confs...)), predefined, func(a, b string) bool { return a == b })
	for _, r := range reasons {
		parts = append(parts, segment{
			label.ReasonNamed(r), "aborts_" + r,
			fill{},
			func(v *overview.Entry) float64 { return runset.AbortShare(v.Runs, r) },
		})
	}
	all := column{Cell{"abort rate", "abort_ratio"}, func(v *overview.Entry) Cell {
		return Cell{units.Share(v.AbortRatio.Mean), ftoa(v.AbortRatio.Mean)}
	}}
	return s.stack(&stackedBars{"reasons", "Aborts by reason (% of attempts)", "Share of attempts", rank.ByAbortRate, all, parts, ""})
}

// stack draws a stacked bar for each protocol in each configuration. It omits segments that are zero everywhere.
// Each segment has a letter, which identifies it in the legend.
func (s *Set) stack(k *stackedBars) Group {
	most := 0.0
	seen := map[string]bool{}
	for _, v := range variantsIn(s.confs...) {
		sum := 0.0
		for _, p := range k.parts {
			share := p.of(v)
			sum += share
			seen[p.name] = seen[p.name] || share > 0
		}
		most = max(most, sum)
	}
	// Version 0.8 had columns only for the parts that occur. These keep their positions in a file, and the others come last.
	absent := slices.DeleteFunc(slices.Clone(k.parts), func(p segment) bool { return seen[p.name] })
	k.parts = slices.DeleteFunc(k.parts, func(p segment) bool { return !seen[p.name] })
	if len(k.parts) == 0 {
		return Group{}
	}
	var out Group
	for i := range k.parts {
		p := &k.parts[i]
		if p.fill.colour == "" {
			p.fill = reasonFill(i)
		}
		out.Legend = append(out.Legend, p.fill.sample(p.name, letter(i)))
	}
	out.Data = s.table(s.confs, k.columns())
	for _, conf := range s.withTelling(sampleCharts(s, s.confs)) {
		c := Chart{Kind: k.name, Title: k.title, Note: k.note, Legend: out.Legend, Data: s.table([]*configuration{conf}, k.columns(absent...))}
		c.Data.markAppended(len(absent))
		if len(s.confs) > 1 {
			c.Under = conf.title
		}
		c.Canvas, c.Height = s.stackedBars(conf, k, min(most, 1))
		c.addHeading(k.title)
		out.Charts = append(out.Charts, s.showing(c, k.by, conf))
	}
	return out
}

func letter(i int) string { return string(rune('a' + i)) }

func (s *Set) stackedBars(conf *configuration, k *stackedBars, most float64) (*draw.Canvas, float64) {
	r := s.protocolRows(conf, k.by, s.width)
	c, x := &draw.Canvas{}, draw.UpTo(most, 5, r.nameWidth, s.width-valueWidth)
	c.Text("mark", s.width, top-4, draw.End, k.whole.head.Shown)
	height := r.axis(c, axis{Scale: x, name: k.axisTitle, unit: "%", perUnit: 0.01})
	for i, v := range s.inOrder(conf) {
		sum, y := 0.0, r.middle(i)
		c.Begin(Tag(s.indexOf(v)), "")
		r.write(c, i, k.whole.of(v).Shown)
		for j, p := range k.parts {
			share := p.of(v)
			from, to := x.At(sum), x.At(sum+share)
			sum += share
			if to-from < 0.2 {
				continue
			}
			p.fill.draw(c, barBox(from, to, y), letter(j), displayName(v)+", "+p.name+": "+units.Share(share))
		}
		c.End()
	}
	return c, height
}
