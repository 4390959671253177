// Package charts draws a comparison: each chart with the figures that are in it, for a page,
// a file or a paper.
package charts

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/render/chartkind"
	"interleave/internal/render/label"
	"interleave/reports"
	"interleave/reports/draw"
)

// Kinds names what can be drawn, in order.
func Kinds() []string { return chartkind.All() }

// Chart is one picture.
type Chart struct {
	Kind   string // one of Kinds, or "metric NAME" for a ranking that is not the default
	Under  string // the settings it holds for, "" where there is one setting only
	Of     string // what it shows alone of its kind, "" where that is everything
	Title  string
	Canvas *draw.Canvas
	Height float64
	Legend []Sample // what its colours and marks mean, where nothing in it says so
	Note   string   // a footnote, such as what its error bars are; may be empty
	Data   Table

	weak, unsteady bool     // it shows * or ~, which need footnotes
	failed         int      // failed runs among those compared
	remarks        []string // on the protocols, for a chart that stands alone
	namesakes      int      // earlier charts of the comparison with the same base name
}

// SVG returns the chart as a part of a page.
func (c *Chart) SVG() string { return c.Canvas.SVG(draw.Width, c.Height, c.Label()) }

// Label says what the chart shows, and under what.
func (c *Chart) Label() string {
	if c.Under == "" {
		return c.Title
	}
	return c.Title + ", " + label.Setting(c.Under)
}

// Sample is one entry of a legend.
type Sample struct {
	Text   string
	Canvas draw.Canvas
	Width  float64 // of the canvas, which is SampleHeight high
}

// SampleHeight is that of a legend's samples.
const SampleHeight = 16.0

// Group is charts that belong together.
type Group struct {
	Title  string
	Charts []Chart
	Legend []Sample
	Data   Table // the figures of all of them, and of those that there was no room for
}

// Set is a comparison to be drawn.
type Set struct {
	Overview  *reports.Overview
	Protocols []Protocol     // in order of first appearance
	styles    map[string]int // by Protocol.Name; see assignStyles
	panels    []panel
	classes   []string // of transactions, where there are several
	shared    string   // the words that all names of protocols begin with
}

// Protocol is one of those compared.
type Protocol struct {
	Name         string
	Serializable bool   // it promises no less
	Label        string // Name for display; see reports.Entry
}

func protocolOf(e *reports.Entry) Protocol { return Protocol{e.Name, e.Serializable, e.Label} }

func (p *Protocol) label() string { return cmp.Or(p.Label, p.Name) }

// Shown is the name, with a star where it promises less than serializable.
func (p *Protocol) Shown() string {
	if p.Serializable {
		return p.label()
	}
	return p.label() + " *"
}

// New divides a comparison into charts.
func New(o *reports.Overview) *Set {
	s := &Set{Overview: o}
	committed, bases := false, map[string]string{}
	for i := range o.Scenes {
		for j := range o.Scenes[i].Entries {
			e := &o.Scenes[i].Entries[j]
			committed = committed || e.Committed() > 0
			if s.place(e) < 0 {
				s.Protocols = append(s.Protocols, protocolOf(e))
				bases[e.Name], _, _ = strings.Cut(e.Name, " ") // the rest names a variant
			}
		}
	}
	s.styles = assignStyles(bases)
	if committed {
		s.panels = panelsOf(o)
	}
	for _, k := range o.Scenes[0].Entries[0].Classes {
		s.classes = append(s.classes, k.Name)
	}
	s.shared = sharedWords(s.Protocols)
	return s
}

// sharedWords returns the words that all names begin with, and that leave something of each.
func sharedWords(all []Protocol) string {
	shared := all[0].Name
	for _, p := range all {
		for !strings.HasPrefix(p.Name, shared) || len(p.Name) == len(shared) || !strings.HasSuffix(shared, " ") {
			if shared == "" {
				return ""
			}
			shared = shared[:strings.LastIndexByte(strings.TrimSuffix(shared, " "), ' ')+1]
		}
	}
	return shared
}

// brief is the name of a protocol beside its bar, where there is little room.
func (s *Set) brief(e *reports.Entry) string { return strings.TrimPrefix(marked(e), s.shared) }

// place is the entry's index in Protocols.
func (s *Set) place(e *reports.Entry) int {
	return slices.IndexFunc(s.Protocols, func(p Protocol) bool { return p.Name == e.Name })
}

// class is that of whatever belongs to a protocol: its colour, and a name to find it by.
func (s *Set) class(e *reports.Entry) string {
	return draw.Protocol(s.styles[e.Name]) + " " + Tag(s.place(e))
}

// Class returns the i-th colour class with Tag(i). A Set chooses colours by protocol name instead.
func Class(i int) string { return draw.Protocol(i) + " " + Tag(i) }

// Tag is a class of all protocols, and one that only the i-th has.
func Tag(i int) string { return "of p" + itoa(i) }

// shown returns those of all that there is room for. The more protocols a picture has, the
// fewer there are.
func shown[T any](s *Set, all []T) []T {
	return layout.Sampled(all, min(max(100/max(len(s.Protocols), 1), 3), 12))
}

// roomFor is shown for panels, whose lines may have many points.
func (s *Set) roomFor(all []panel) []panel {
	const pointsShown = 500
	points := 1
	for i := range all {
		points = max(points, len(all[i].xs)*len(s.Protocols))
	}
	return shown(s, layout.Sampled(all, max(pointsShown/points, 3)))
}

// Omitted reports whether there are more settings than charts.
func (s *Set) Omitted() bool {
	return len(s.roomFor(s.panels)) < len(s.panels) || len(shown(s, s.Overview.Scenes)) < len(s.Overview.Scenes)
}

// Measures compares the protocols by throughput, abort ratio and latency: as lines over the
// numeric setting that takes most values, or as bars.
func (s *Set) Measures() []Group {
	return s.compare(s.roomFor(s.panels), s.rankedFirst(s.compared()))
}

// Throughput returns the throughput chart that includes a scene of the overview, or the first
// one if scene is nil. It returns nil if nothing committed.
func (s *Set) Throughput(scene *reports.Scene) *Chart { return s.chartOf(scene, measures[:1]) }

func (s *Set) chartOf(scene *reports.Scene, by []measure) *Chart {
	for _, p := range s.panels {
		if scene == nil || slices.Contains(p.scenes, scene) {
			return &s.compare([]panel{p}, by)[0].Charts[0]
		}
	}
	return nil
}

// compared are the measures of Measures.
func (s *Set) compared() []measure {
	if s.classes == nil {
		return measures
	}
	return append(slices.Clone(measures[:len(measures)-1]), s.latencies()...)
}

// Starvation compares the protocols by how many requests starved. It is empty where none did.
func (s *Set) Starvation() []Group {
	for _, scene := range s.scenes() {
		if slices.ContainsFunc(scene.Entries, func(e reports.Entry) bool { return e.Starved.Mean > 0 }) {
			return s.compare(s.roomFor(s.panels), s.starvation())
		}
	}
	return nil
}

func (s *Set) compare(panels []panel, by []measure) []Group {
	var groups []Group
	for _, p := range panels {
		g := Group{Title: p.title}
		for i := range by {
			m := &by[i]
			if m.ranked && len(by) > 1 && !anyEntry(func(e reports.Entry) bool { return !e.Undefined }, p.scenes...) {
				continue // such as an availability metric without faults
			}
			c := p.draw(s, m)
			c.Of, c.Note = m.class, m.intervals(p.scenes)
			c.weak, c.unsteady = anyEntry(isWeak, p.scenes...), anyEntry(isUnsteady, p.scenes...)
			c.failed = failedRuns(p.scenes)
			c.Data = s.table(p.scenes, append(p.swept(s), m.columns()...))
			g.Charts = append(g.Charts, c)
		}
		if p.xs != nil {
			g.Legend = g.Charts[0].Legend
		}
		groups = append(groups, g)
	}
	return groups
}

// Figures is the table of all that Measures and Starvation show.
func (s *Set) Figures() Table {
	all := append(slices.Clone(measures), starved)
	if s.classes != nil {
		all = append(append(all, s.latencies()...), s.starvation()...)
	}
	all = s.rankedFirst(all)
	var columns []column
	for i := range all {
		columns = append(columns, all[i].columns()...)
	}
	return s.table(s.scenes(), columns)
}

func (s *Set) scenes() []*reports.Scene {
	var all []*reports.Scene
	for i := range s.Overview.Scenes {
		all = append(all, &s.Overview.Scenes[i])
	}
	return all
}

// All returns the charts for files: Measures for all settings, and the others for as many as
// a page has.
func (s *Set) All() []Chart {
	var all []Chart
	groups := append(s.compare(s.panels, append(s.ranked(), s.compared()...)), s.compare(s.panels, s.starvation())...)
	groups = append(groups, s.Time(), s.Reasons(), s.Keys())
	for _, g := range append(groups, s.OverTime()...) {
		all = append(all, g.Charts...)
	}
	remarks := s.Overview.OwnSettings
	if s.Overview.Bounds != "" {
		remarks = append(slices.Clone(remarks), s.Overview.Bounds)
	}
	for i := range all {
		if all[i].Kind != "keys" { // those show one protocol each
			all[i].remarks = remarks
		}
	}
	countNamesakes(all)
	return all
}

// Alone returns the chart with its legend above it and its note below, for where nothing else
// explains it.
func (c *Chart) Alone() (*draw.Canvas, float64) {
	const gap, lineHeight = 12.0, 18.0
	out := &draw.Canvas{}
	wide := 0.0
	for i := range c.Legend {
		wide = max(wide, c.Legend[i].Width+5+draw.TextWidth(c.Legend[i].Text)+gap)
	}
	perLine := max(1, int((draw.Width+gap)/max(wide, 1)))
	y := 0.0
	for i := range c.Legend {
		sample, x := &c.Legend[i], float64(float64(i%perLine)*wide)
		y = float64(float64(i/perLine) * lineHeight)
		out.Place(&sample.Canvas, x, y)
		out.Text("", x+sample.Width+5, y+12, draw.Start, sample.Text)
	}
	if len(c.Legend) > 0 {
		y += lineHeight + 6
	}
	out.Place(c.Canvas, 0, y)
	y += c.Height
	for _, note := range append(c.Footnotes(), c.remarks...) {
		for _, line := range layout.Fill("", "", strings.Split(note, " "), footnoteColumns) {
			out.Text("mark", 0, y+11, draw.Start, line)
			y += 15
		}
	}
	return out, y
}
