package charts

import (
	"slices"

	"interleave/internal/analysis/dimension"
	"interleave/internal/analysis/rank"
	"interleave/internal/render/ranktext"
	"interleave/internal/render/svgtext"
	"interleave/reports"
	"interleave/reports/draw"
)

// wideWidth is the width of a figure of several panels: two columns of a paper, with the gap between them.
const wideWidth, panelGap = 2*draw.Width + panelGap, 24.0

// subfigure is one panel of a figure.
type subfigure struct {
	panel   *panel
	measure measure
	title   string
}

// panelled returns the figures of a layout with panels, for the ranking's metric and the given measures.
func (s *Set) panelled(by []measure) (figures []Chart) {
	if s.view.Panels == (dimension.Dimension{}) {
		for i := range s.panels {
			p := &s.panels[i]
			var parts []subfigure
			var columns []column
			for _, m := range s.rankedFirst(by) {
				parts, columns = append(parts, subfigure{panel: p, measure: m}), append(columns, s.columns(m)...)
			}
			if parts != nil {
				c := s.figure(parts, columns)
				c.Kind, c.Of, c.Title, c.Under = "metrics", "", "Main metrics", p.title
				figures = append(figures, c)
			}
		}
		return figures
	}
	for _, group := range s.panelGroups() {
		for _, m := range append(s.ranked(), by...) {
			parts := slices.Clone(group.parts)
			for i := range parts {
				parts[i].measure = m
			}
			c := s.figure(parts, slices.Concat(s.columnOf(dimension.Axis{Dimension: s.view.Panels, Discrete: true}), s.columns(m)))
			c.Under = group.title
			figures = append(figures, c)
		}
	}
	return figures
}

// panelGroup has the panels that differ only in the dimension of the layout's panels.
type panelGroup struct {
	title string
	parts []subfigure
}

func (s *Set) panelGroups() (groups []panelGroup) {
	if s.view.Panels == dimension.Rows {
		for i := range s.panels {
			groups = append(groups, panelGroup{s.panels[i].title, s.byRow(&s.panels[i])})
		}
		return groups
	}
	var rests []dimension.Point
	for i := range s.panels {
		rests = append(rests, s.panels[i].rest)
	}
	across := dimension.Chosen(rests, s.view.Panels, "")
	across.Discrete = true
	for _, members := range across.Panels(rests) {
		first := &s.panels[members.Members[0]]
		g := panelGroup{title: s.stableTitle(first.scenes[0], first.axis, members.Rest)}
		s.captions[g.title] = ranktext.PointTitle(members.Rest)
		for _, i := range members.Members {
			own := slices.DeleteFunc(slices.Clone(rests[i]), func(v dimension.Value) bool { return slices.Contains(members.Rest, v) })
			g.parts = append(g.parts, subfigure{panel: &s.panels[i], title: ranktext.PointTitle(own)})
		}
		groups = append(groups, g)
	}
	return groups
}

// byRow returns a copy of p for each of its protocols, with only that protocol.
func (s *Set) byRow(p *panel) (parts []subfigure) {
	for _, place := range s.placesIn(p.scenes) {
		own := *p
		own.scenes, own.xs = nil, nil
		for i, scene := range p.scenes {
			at := slices.IndexFunc(scene.Entries, func(e reports.Entry) bool { return e.Name == s.Protocols[place].Name })
			if at < 0 {
				continue
			}
			only := *scene
			only.Entries = scene.Entries[at : at+1]
			if own.scenes = append(own.scenes, &only); p.xs != nil {
				own.xs = append(own.xs, p.xs[i])
			}
		}
		parts = append(parts, subfigure{panel: &own, title: s.Protocols[place].Shown()})
	}
	return parts
}

// figure draws panels side by side, in rows of two or three. Its table has the given columns.
func (s *Set) figure(parts []subfigure, columns []column) Chart {
	const titleHeight, rowGap = 20.0, 10.0
	perRow := panelsPerRow(parts)
	width := (wideWidth+panelGap)/float64(perRow) - panelGap
	out := Chart{Canvas: &draw.Canvas{}, width: wideWidth, captions: s.captions}
	var scenes []*reports.Scene
	var axisColumn []column
	for i, y := 0, 0.0; i < len(parts); i++ {
		part := &parts[i]
		c := s.chart(part.panel, new(s.relative(part.measure)), width)
		if i%perRow == 0 && i > 0 {
			y = out.Height + rowGap
		}
		x, below := float64(float64(i%perRow)*(width+panelGap)), y
		if part.title != "" {
			for _, line := range svgtext.Wrap("("+letterOf(i)+") "+part.title, width) {
				out.Canvas.Text("", x, below+14, draw.Start, line)
				below += titleHeight
			}
		}
		out.Canvas.Place(c.Canvas, x, below)
		out.Height = max(out.Height, below+c.Height)
		out.Kind, out.Of, out.Title = c.Kind, c.Of, c.Title
		out.weak = out.weak || c.weak
		out.subject.metrics = appendNew(out.subject.metrics, c.subject.metrics, func(a, b rank.By) bool { return a == b })
		out.subject.drawn = append(out.subject.drawn, c.subject.drawn...)
		out.notes = appendNew(out.notes, append(c.notes, c.Note), func(a, b string) bool { return a == b })
		out.Legend = appendNew(out.Legend, c.Legend, func(a, b Sample) bool { return a.Text == b.Text })
		scenes = appendNew(scenes, part.panel.scenes, func(a, b *reports.Scene) bool { return a == b })
		if axisColumn == nil {
			axisColumn = part.panel.swept(s)
		}
	}
	out.subject.set, out.subject.scenes = s, scenes
	out.notes = slices.DeleteFunc(out.notes, func(note string) bool { return note == "" })
	out.Data = s.table(scenes, slices.Concat(axisColumn, peakColumn(scenes), columns))
	return out
}

// panelsPerRow prefers full rows. Only a chart with an x-axis can be narrower than a column.
func panelsPerRow(parts []subfigure) int {
	wide := slices.ContainsFunc(parts, func(p subfigure) bool { return p.panel.xs == nil })
	if n := len(parts); wide || n < 3 || n%2 == 0 && n%3 != 0 {
		return 2
	}
	return 3
}

// letterOf labels the i-th panel.
func letterOf(i int) string {
	if i >= 'z'-'a'+1 {
		return itoa(i + 1)
	}
	return string(rune('a' + i))
}

// appendNew appends the items that all lacks.
func appendNew[T any](all, items []T, equal func(a, b T) bool) []T {
	for _, item := range items {
		if !slices.ContainsFunc(all, func(old T) bool { return equal(old, item) }) {
			all = append(all, item)
		}
	}
	return all
}
