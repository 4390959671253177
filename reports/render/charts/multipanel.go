package charts

import (
	"slices"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/draw"
	"interleave/reports/render/label"
	"interleave/reports/render/overview"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/svgtext"
)

const panelGap = 8.0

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
				c.shows = c.Title + p.against()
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
		g := panelGroup{title: s.stableTitle(first.confs[0], first.axis, members.Rest)}
		s.captions[g.title] = ranktext.PointTitle(members.Rest)
		for _, i := range members.Members {
			own := slices.DeleteFunc(slices.Clone(rests[i]), func(v dimension.Value) bool { return slices.Contains(members.Rest, v) })
			g.parts = append(g.parts, subfigure{panel: &s.panels[i], title: label.Panel(own)})
		}
		groups = append(groups, g)
	}
	return groups
}

// byRow returns a copy of p for each of its protocols, with only that protocol.
func (s *Set) byRow(p *panel) (parts []subfigure) {
	for _, place := range s.placesIn(p.confs) {
		own := *p
		own.confs, own.xs = nil, nil
		for i, conf := range p.confs {
			at := slices.IndexFunc(conf.Variants, func(v overview.Entry) bool { return v.Name == s.Protocols[place].Name })
			if at < 0 {
				continue
			}
			own.confs = append(own.confs, conf.only(conf.Variants[at:at+1]))
			if p.xs != nil {
				own.xs = append(own.xs, p.xs[i])
			}
		}
		parts = append(parts, subfigure{panel: &own, title: s.Protocols[place].Shown()})
	}
	return parts
}

// figure draws panels side by side, in rows of up to three. Its table has the given columns.
func (s *Set) figure(parts []subfigure, columns []column) Chart {
	const titleHeight, rowGap = 14.0, 6.0
	out := Chart{Canvas: &draw.Canvas{}, width: s.figureWidth, captions: s.captions}
	perRow := panelsPerRow(parts, out.width)
	width := (out.width+panelGap)/float64(perRow) - panelGap
	var confs []*configuration
	var axisColumn []column
	var panels []panel
	for _, part := range parts {
		panels = append(panels, *part.panel)
	}
	for i, y := 0, headingRoom; i < len(parts); i++ {
		part := &parts[i]
		sharesY := i%perRow > 0 && part.hasAxisOf(&parts[i-1])
		c := s.chart(part.panel, panels, new(s.relative(part.measure)), width, sharesY)
		if i%perRow == 0 && i > 0 {
			y = out.Height + rowGap
		}
		x, below := float64(float64(i%perRow)*(width+panelGap)), y-headingRoom+c.pictureHeight
		out.Canvas.Place(c.picture, x, y-headingRoom)
		if part.title != "" {
			for _, line := range svgtext.Wrap("("+letterOf(i)+") "+part.title, width) {
				middle := min((plotLeft+width)/2, width-float64(draw.TextWidth(line)*0.43))
				out.Canvas.Text("", x+middle, below+10, draw.Middle, line)
				below += titleHeight
			}
		}
		out.Height = max(out.Height, below)
		out.shows = c.shows
		out.Kind, out.Of, out.Title = c.Kind, c.Of, c.Title
		out.weak = out.weak || c.weak
		out.subject.metrics = appendNew(out.subject.metrics, c.subject.metrics, func(a, b rank.By) bool { return a == b })
		out.subject.drawn = append(out.subject.drawn, c.subject.drawn...)
		out.notes = appendNew(out.notes, append(c.notes, c.Note), func(a, b string) bool { return a == b })
		out.Legend = appendNew(out.Legend, c.Legend, func(a, b Sample) bool { return a.Text == b.Text })
		confs = appendNew(confs, part.panel.confs, func(a, b *configuration) bool { return a == b })
		if axisColumn == nil {
			axisColumn = part.panel.swept(s)
		}
	}
	out.picture, out.pictureHeight = out.Canvas, out.Height
	out.subject.set, out.subject.confs = s, confs
	out.notes = slices.DeleteFunc(out.notes, func(note string) bool { return note == "" })
	out.Data = s.table(confs, slices.Concat(axisColumn, peakColumn(confs), columns))
	return out
}

// hasAxisOf reports whether two panels have the same y-axis.
func (f *subfigure) hasAxisOf(other *subfigure) bool {
	return f.measure.column == other.measure.column && other.panel.xs != nil && f.panel.hasLines() == other.panel.hasLines()
}

// panelsPerRow prefers full rows, as far as they fit the width. Horizontal bars need more room, for their names.
func panelsPerRow(parts []subfigure, width float64) int {
	narrowest, preferred := 170.0, 3
	if slices.ContainsFunc(parts, func(p subfigure) bool { return p.panel.xs == nil }) {
		narrowest = 280
	}
	if n := len(parts); n < 3 || n%2 == 0 && n%3 != 0 {
		preferred = 2
	}
	return max(min(preferred, int(width/narrowest)), 1)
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
