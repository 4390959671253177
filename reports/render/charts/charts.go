// Package charts draws the charts of a comparison, for the HTML report, the web UI and printed figures. Each chart
// comes with a table of its data. The package's input is an overview.Overview, whose scenes and entries the caller
// may filter, edit or build. The charts of the measures compute their values from Entry.Runs. Names, the marks for weak
// isolation and unsteady runs, and the classes come from the other fields of an entry.
package charts

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/settingtable"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/why"
	"interleave/reports/render/draw"
	"interleave/reports/render/findings"
	"interleave/reports/render/overview"
	"interleave/reports/render/plot"
	"interleave/reports/render/seriesstyle"
)

// Chart is one picture.
type Chart struct {
	Kind string // one of Kinds, WhyKind, or "metric NAME" for the chart of a ranking metric other than throughput
	// Under names the configurations that the chart shows, in a form that is stable between releases. It is "" if
	// there is no need to tell configurations apart. Caption returns its display form.
	Under  string
	Of     string // what distinguishes the chart from others of its kind, such as a transaction class
	Title  string
	Canvas *draw.Canvas
	Height float64
	Legend []Sample // explains the colours and markers; empty if the chart labels them directly
	Note   string   // a footnote, such as what its error bars are; may be empty
	Data   Table

	width         float64      // 0 means draw.Width
	picture       *draw.Canvas // Canvas without its heading
	pictureHeight float64
	shows         string   // the first sentence of its caption, unless that is Title
	commands      []string // those that repeat the runs of a search
	facts         []string // those of a search
	captions      captions
	subject       subject
	weak          bool     // the chart marks weak isolation with *
	notes         []string // further footnotes, which precede Note
	captionOnly   []string // caveats that a screen states beside the chart
	remarks       []string // remarks on the protocols, for a stand-alone figure
	duplicates    int      // the number of earlier charts with the same base name
}

// SVG returns the chart as an inline element of an HTML page.
func (c *Chart) SVG() string { return c.Canvas.SVG(c.Width(), c.Height, c.Label()) }

// Width returns the width of the chart, which is draw.Width unless it has several panels or a chosen width.
func (c *Chart) Width() float64 { return cmp.Or(c.width, draw.Width) }

// Label returns the chart's title with its caption.
func (c *Chart) Label() string {
	if c.Under == "" {
		return c.Title
	}
	return c.Title + ", " + c.Caption()
}

// Caption returns the display form of Under.
func (c *Chart) Caption() string { return c.captions.of(c.Under) }

// captions maps the stable titles of configurations, from which file names derive, to their display form.
type captions map[string]string

func (c captions) of(title string) string { return cmp.Or(c[title], title) }

// Sample is one entry of a legend.
type Sample struct {
	Text   string
	Canvas draw.Canvas
	Width  float64 // the width of the canvas, whose height is SampleHeight
}

// SampleHeight is the height of a legend's samples.
const SampleHeight = seriesstyle.SampleHeight

// Group is a set of related charts, with a common legend and table.
type Group struct {
	Title  string
	Charts []Chart
	Legend []Sample
	Data   Table // the data of all its charts, including omitted ones
}

// Set is a comparison to be drawn.
type Set struct {
	Overview   *overview.Overview
	Protocols  []Protocol     // in the order that all charts and legends share
	styles     map[string]int // the style of each protocol, by Protocol.Name; see seriesstyle.AssignRuns
	positions  map[string]int // the position of each protocol's named row, by Protocol.Name
	view       *rank.View
	confs      []*configuration
	confOf     map[*overview.Entry]*configuration
	captions   captions
	panels     []panel
	best       *Set             // see atBestValues
	focus      int              // in best, the index of the configuration to show first
	telling    []*configuration // those that every sample has
	loadPanels []loadPanel
	classes    []string // the transaction classes, if there are several
	shared     string   // the leading words that all protocol names share

	predictions predictions
	optima      map[*reports.Result]bool // see plot.Rings
	setup       string                   // see sharedFacts
	facts       []string
	ofRanking   map[rank.By]findings.List // the findings that all charts of a metric share

	format
}

// Protocol is one of the compared protocols.
type Protocol struct {
	Name         string
	Serializable bool   // it guarantees serializability or more
	Label        string // Name for display; see overview.Entry
}

func protocolOf(v *overview.Entry) Protocol { return Protocol{v.Name, v.Serializable, v.Label} }

func (p *Protocol) label() string { return cmp.Or(p.Label, p.Name) }

// Shown returns the display name, with an asterisk if the protocol is weaker than serializable.
func (p *Protocol) Shown() string {
	if p.Serializable {
		return p.label()
	}
	return p.label() + " *"
}

// New divides a comparison into charts.
func New(o *overview.Overview) *Set { return newSet(o, screenFormat) }

func newSet(o *overview.Overview, f format) *Set {
	s := &Set{
		Overview: o, view: o.View, captions: captions{}, positions: map[string]int{},
		confOf: map[*overview.Entry]*configuration{}, ofRanking: map[rank.By]findings.List{},
		confs: configurationsOf(o, f.forPaper), format: f,
	}
	if s.view == nil { // The caller has built the overview.
		s.view = &rank.View{Comparison: rank.Compare(rank.By{}, runsIn(s.confs...))}
	}
	firstRuns := map[string]*reports.Result{}
	for _, conf := range s.confs {
		s.captions[conf.title] = conf.label
		for _, v := range variantsIn(conf) {
			if s.indexOf(v) < 0 {
				s.Protocols = append(s.Protocols, protocolOf(v))
				firstRuns[v.Name], s.positions[v.Name] = v.Runs[0], runset.RowPosition(v.Runs[0])
			}
			s.confOf[v] = conf
		}
	}
	s.predictions = predictionsOf(s.confs)
	s.sortProtocols()
	s.styles = s.predictions.styles(firstRuns)
	if runset.Committed(runsIn(s.confs...)) > 0 {
		s.panels, s.optima = s.panelsAlong(s.view.Axis), plot.Rings(s.view)
	}
	s.loadPanels = s.loadPanelsOf()
	for i := range s.loadPanels {
		s.captions[s.loadPanels[i].title] = s.loadPanels[i].caption
	}
	for _, p := range s.panels {
		s.captions[p.title] = p.caption
	}
	for _, k := range s.confs[0].Variants[0].Classes {
		s.classes = append(s.classes, k.Name)
	}
	if s.positions[s.Protocols[0].Name] == math.MaxInt { // the names of rows stay whole
		s.shared = sharedWords(s.Protocols)
	}
	if s.panels != nil && s.confs[0].Values != nil { // The scenes are the configurations of the view.
		for _, i := range s.view.Telling() {
			s.telling = append(s.telling, s.confs[i])
		}
		s.best = s.atBestValues()
	}
	return s
}

// sortProtocols puts named rows in their order, and the others in that of a table: by their rank in its last column. The
// figures of a sweep have them by name, so that their legends do not change with the results.
func (s *Set) sortProtocols() {
	var order []string
	if c := s.view.Choice(); c != nil && !c.OfValues && s.predictions == nil { // A prediction stays beside its measurement.
		for _, v := range c.Configurations[len(c.Configurations)-1].InRankOrder() {
			order = append(order, v.ID)
		}
	}
	for _, conf := range slices.Backward(s.confs) {
		for _, v := range conf.Variants {
			order = append(order, v.Name)
		}
	}
	slices.SortStableFunc(s.Protocols, func(a, b Protocol) int {
		unnamed := slices.Index(order, a.Name) - slices.Index(order, b.Name)
		if s.forPaper && len(s.confs) > 1 {
			unnamed = cmp.Compare(a.Shown(), b.Shown())
		}
		return cmp.Or(cmp.Compare(s.positions[a.Name], s.positions[b.Name]), unnamed)
	})
}

// byPlace compares two variants by the order of Protocols.
func (s *Set) byPlace(a, b *overview.Entry) int { return s.indexOf(a) - s.indexOf(b) }

// inOrder returns the variants of a configuration in the order of Protocols.
func (s *Set) inOrder(conf *configuration) []*overview.Entry {
	return slices.SortedFunc(slices.Values(variantsIn(conf)), s.byPlace)
}

// Caption returns the display form of an overview.Scene.Title or a Group.Title.
func (s *Set) Caption(title string) string { return s.captions.of(title) }

// sharedWords returns the leading words that all names share. It leaves at least one word of each name.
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

// shortName returns the short name of a protocol, for the label of its bar.
func (s *Set) shortName(v *overview.Entry) string {
	return strings.TrimPrefix(displayName(v), s.shared)
}

// indexOf returns the variant's index in Protocols.
func (s *Set) indexOf(v *overview.Entry) int {
	return slices.IndexFunc(s.Protocols, func(p Protocol) bool { return p.Name == v.Name })
}

// class returns the CSS classes of a protocol's shapes: its colour and its Tag.
func (s *Set) class(v *overview.Entry) string {
	return seriesstyle.Colour(s.styles[v.Name]) + " " + Tag(s.indexOf(v))
}

// Tag returns two CSS classes: one that all protocols have, and one that identifies the i-th.
func Tag(i int) string { return "of p" + itoa(i) }

// sampleCharts returns an evenly spaced sample of the charts. The more protocols there are, the fewer charts
// it keeps.
func sampleCharts[T any](s *Set, all []T) []T {
	return layout.Sampled(all, min(max(100/max(len(s.Protocols), 1), 3), 12))
}

// withTelling returns a sample of the configurations, together with those that it must not skip.
func (s *Set) withTelling(sample []*configuration) []*configuration {
	kept := slices.Concat(sample, s.telling)
	return slices.DeleteFunc(slices.Clone(s.confs), func(conf *configuration) bool { return !slices.Contains(kept, conf) })
}

// samplePanels is like sampleCharts for panels, but it also limits the total number of points on their lines.
func (s *Set) samplePanels(all []panel) []panel {
	const pointsShown = 500
	points := 1
	for i := range all {
		points = max(points, len(all[i].xs)*len(s.Protocols))
	}
	return sampleCharts(s, layout.Sampled(all, max(pointsShown/points, 3)))
}

// Omitted reports whether some configurations have no chart.
func (s *Set) Omitted() bool {
	return len(s.samplePanels(s.panels)) < len(s.panels) || len(sampleCharts(s, s.confs)) < len(s.confs)
}

// Throughput returns the throughput chart that includes the configuration scene, or the first throughput chart if
// scene is nil. It returns nil if nothing committed.
func (s *Set) Throughput(scene *overview.Scene) *Chart {
	return s.chartOf(s.converted(scene), measures[:1])
}

func (s *Set) chartOf(conf *configuration, by []measure) *Chart {
	for _, p := range s.panels {
		if conf == nil || slices.Contains(p.confs, conf) {
			return &s.compare([]panel{p}, by)[0].Charts[0]
		}
	}
	return nil
}

// compared returns the metrics that Measures draws.
func (s *Set) compared() []measure {
	if s.classes == nil {
		return measures
	}
	return append(slices.Clone(measures[:len(measures)-1]), s.latencies()...)
}

// Starvation compares the protocols by their share of starved requests. It is empty if none starved.
func (s *Set) Starvation() []Group {
	if !anyVariant(func(v *overview.Entry) bool { return v.Starved.Mean > 0 }, s.confs...) {
		return nil
	}
	return s.compare(s.samplePanels(s.panels), s.starvation())
}

func (s *Set) compare(panels []panel, by []measure) []Group {
	var groups []Group
	for _, p := range panels {
		g := Group{Title: p.title}
		for _, m := range by {
			hasValues := func() bool {
				return anyVariant(func(v *overview.Entry) bool { _, ok := m.of(v); return ok }, p.confs...)
			}
			if s.small && m.Kind == plot.Missed.Kind && !m.ranked && !hasValues() { // The panel has no deadline.
				m = s.starvation()[max(slices.Index(s.classes, m.class), 0)]
			}
			if (m.ranked || m.Measure == plot.Missed || s.small) && len(by) > 1 && !hasValues() {
				continue // no run defines the metric, such as an availability metric in runs without faults
			}
			c := s.chart(&p, []panel{p}, new(s.relative(m)), s.width, false)
			c.Data = s.table(p.confs, slices.Concat(p.swept(s), peakColumn(p.confs), s.columns(m)))
			g.Legend = c.Legend
			if s.small {
				c.Legend = nil
			}
			g.Charts = append(g.Charts, c)
		}
		groups = append(groups, g)
	}
	return groups
}

// columns returns the columns of a measure, followed by those of its ratio if the charts show one.
func (s *Set) columns(m measure) []column {
	if ratio := s.relative(m); ratio.base != nil {
		return append(m.columns(), ratio.columns()...)
	}
	return m.columns()
}

// Figures returns the data of Measures and Starvation as one table.
func (s *Set) Figures() Table {
	all := append(slices.Clone(measures), starved)
	if s.classes != nil {
		all = append(append(all, s.latencies()...), s.starvation()...)
	}
	all = s.rankedFirst(all)
	columns := peakColumn(s.confs)
	for i := range all {
		columns = append(columns, s.columns(all[i])...)
	}
	return s.table(s.confs, columns)
}

// All returns the charts to be written as files. The charts of Measures, Starvation and LoadCurves cover every
// configuration. The other kinds cover only the sample of configurations that the HTML report shows.
func (s *Set) All() []Chart { return s.Selected(nil) }

// allMeasures returns the charts of the measures in every panel, beginning with those of the best values.
func (s *Set) allMeasures() (groups []Group) {
	if s.best != nil {
		groups = s.best.allMeasures()
	}
	return slices.Concat(groups, s.compare(s.panels, append(s.ranked(), s.compared()...)), s.compare(s.panels, s.starvation()))
}

// Selected is like All, but returns only the given Kinds, the chart of the ranking's metric and those of Controls. If kinds is
// empty, it returns all. If the layout has panels, the charts of the measures are figures of several panels.
func (s *Set) Selected(kinds []string) []Chart {
	omitted := func(kind string) bool {
		return len(kinds) > 0 && !slices.Contains(kinds, kind) && slices.Contains(settingtable.FigureKinds, kind)
	}
	var all []Chart
	var groups []Group
	if s.view.Layout.Panels == "" {
		groups = s.allMeasures()
	} else {
		all = s.panelled(slices.DeleteFunc(slices.Concat(s.compared(), s.starvation()), func(m measure) bool { return omitted(m.Kind) }))
	}
	groups = append(groups, s.Time(), s.Reasons(), s.Keys())
	for _, g := range slices.Concat(groups, s.OverTime(), s.loadCurves(s.loadPanels), s.latencyCDFs(s.withTelling(sampleCharts(s, s.confs)))) {
		all = append(all, g.Charts...)
	}
	if !omitted("map") {
		for _, m := range s.Maps() {
			all = append(all, m.Chart)
		}
	}
	remarks := s.Overview.OwnSettings
	if s.Overview.Bounds != "" {
		remarks = append(slices.Clone(remarks), s.Overview.Bounds)
	}
	for i := range all {
		if all[i].Kind != "keys" { // a chart of keys shows only one protocol
			all[i].remarks = remarks
		}
	}
	all = append(all, s.Controls(why.Stored(s.view.By, s.view.Results))...)
	countDuplicates(all)
	return slices.DeleteFunc(all, func(c Chart) bool { return omitted(c.Kind) })
}
