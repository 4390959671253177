package webexperiment

import (
	"slices"
	"strings"
	"unicode"

	"interleave/cmd/internal/webtext"
	"interleave/internal/base/shell"
	"interleave/reports/render/answer"
	"interleave/reports/render/charts"
	"interleave/reports/render/draw"
	"interleave/reports/render/prose"
)

// view is what the page shows of an experiment of any kind.
type view struct {
	// Answer covers all pages. Until the runs have finished, it has only a sentence that says what they are for.
	Answer   answer.Answer     `json:"answer"`
	Series   map[string]series `json:"series,omitempty"` // by the key that a row of a table has
	Maps     []winnerMap       `json:"maps"`             // one for each main metric, if rivals ran under several swept settings
	MapFocus int               `json:"map_focus"`        // the map to show first
	Pages    []page            `json:"pages"`            // at least one; the user sees one at a time
	Focus    int               `json:"focus"`            // the page to show first
	Failures []block           `json:"failures"`
	HasLead  bool              `json:"has_lead,omitempty"` // a sweep has a lead that can be explained
	Why      *section          `json:"why,omitzero"`       // the explanation, if it was asked for
	Files    []download        `json:"files"`              // that cover the whole experiment
	webtext.NoteList
}

// setAnswer sets the text of the first screen, and the series whose markers the rows of all tables have.
func (v *view) setAnswer(a answer.Answer, series map[string]series) {
	v.Answer, v.Series = a, series
}

// page has the charts of the configurations that can be shown together.
type page struct {
	Title    string     `json:"title"` // the settings that distinguish it from the other pages
	Sweep    *sweepAxis `json:"sweep,omitzero"`
	Charts   []chart    `json:"charts"`
	Blocks   []block    `json:"blocks"`
	Sections []section  `json:"sections"`
}

// addFigures adds a section with the figures that are not among the page's first charts, if there are any.
func (p *page) addFigures(title string, figures []chart) {
	for _, shown := range p.Charts {
		figures = slices.DeleteFunc(figures, func(f chart) bool { return f.SVG == shown.SVG })
	}
	if len(figures) > 0 {
		p.Sections = append(p.Sections, section{Title: title, Charts: figures})
	}
}

// section is a part of a page that follows the list of contents.
type section struct {
	Title  string  `json:"title"`
	Charts []chart `json:"charts"`
	Blocks []block `json:"blocks"`
}

// remark is a sentence on whether the results can be trusted.
type remark struct {
	Text string `json:"text"`
	Tone tone   `json:"tone"`
}

// tone is a CSS class.
type tone string

const (
	toneGood tone = "good"
	toneBad  tone = "bad"
)

// download is a file, with the name and the bytes that the command line writes.
type download struct {
	Name  string `json:"name"`
	Label string `json:"label"`
}

// chart has either Lines, Groups or an SVG. A position is a fraction of an axis, from 0 to 1.
type chart struct {
	Title     string      `json:"title"`
	Unit      string      `json:"unit"`
	Footnotes []string    `json:"footnotes"`
	Files     []chartFile `json:"files"`

	Ticks  []tick     `json:"ticks"` // of the values
	Lines  [][]value  `json:"lines"` // by the series and the point of the page's sweepAxis
	Groups []barGroup `json:"groups"`
	SVG    string     `json:"svg"` // an exported figure, with its title, legend and footnotes
}

// chartFile is an exported figure, which can be downloaded as SVG, PDF and CSV.
type chartFile struct {
	Name  string `json:"name"`  // without an extension
	Label string `json:"label"` // distinguishes it from the other figures of a chart
}

// sweepAxis is the horizontal axis and the series that the line charts of a page share.
type sweepAxis struct {
	Title  string   `json:"title"`
	Points []point  `json:"points"`
	Cursor int      `json:"cursor"` // the point to select first
	Series []series `json:"series"`
}

// point is one value of the swept setting.
type point struct {
	At        float64 `json:"at"`
	Label     string  `json:"label"`
	Tick      bool    `json:"tick"`                // the axis has room for the label
	Timelines string  `json:"timelines,omitempty"` // a link of Watch
}

// series is a protocol, with its parts and parameters if they vary.
type series struct {
	Title string        `json:"title"`
	Short string        `json:"short"`
	Style webtext.Style `json:"style"`
	Weak  bool          `json:"weak"` // it guarantees less than serializability
}

type tick struct {
	At    float64 `json:"at"`
	Label string  `json:"label"`
}

// value is a mean with its confidence interval.
type value struct {
	Text      string  `json:"text"`
	Interval  string  `json:"interval"`      // as the tables have it, or "" if there is none
	Mark      *mark   `json:"mark,omitzero"` // nil if there is nothing to draw
	Unsteady  bool    `json:"unsteady,omitempty"`
	Optimum   bool    `json:"optimum,omitempty"` // its series is best here by the ranked metric
	Failed    bool    `json:"failed,omitempty"`
	Timelines string  `json:"timelines,omitempty"` // a link of Watch, if its point or group has none
	Worst     *victim `json:"worst,omitzero"`      // of a starved share
}

// mark has the positions of a mean and of the ends of its interval. If it is open, the interval continues below Low.
type mark struct {
	At   float64 `json:"at"`
	Low  float64 `json:"low"`
	High float64 `json:"high"`
	Open bool    `json:"open,omitempty"`
}

type barGroup struct {
	Label     string `json:"label"`
	Timelines string `json:"timelines,omitempty"` // a link of Watch
	Bars      []bar  `json:"bars"`
}

type bar struct {
	Series series `json:"series"`
	Value  value  `json:"value"`
	Pale   bool   `json:"pale"`
}

// block is a heading, a paragraph, a failure, a command or a table. In its text, names are in backquotes.
type block struct {
	Kind  string        `json:"kind"`
	Text  string        `json:"text"`
	Table *answer.Table `json:"table,omitzero"`
}

// blocks returns a block of the given kind for each text that is not empty.
func blocks(kind string, texts ...string) (all []block) {
	for _, text := range texts {
		if text != "" {
			all = append(all, block{Kind: kind, Text: text})
		}
	}
	return all
}

// titled returns paragraphs under a heading, unless there are none.
func titled(heading string, texts []string) []block {
	if len(texts) == 0 {
		return nil
	}
	return append(blocks("heading", heading), blocks("text", texts...)...)
}

// tables returns a block for each table that is not empty.
func tables(given ...answer.Table) (all []block) {
	for _, t := range given {
		if len(t.Rows) > 0 {
			all = append(all, block{Kind: "table", Table: &t})
		}
	}
	return all
}

// partBlocks returns the blocks of a search's parts, whose headings are of the given kind.
func partBlocks(kind string, parts []answer.Part) (all []block) {
	for _, p := range parts {
		all = slices.Concat(all, blocks(kind, p.Heading), blocks("text", p.Texts...), tables(answer.TableOf(&p.Table)), blocks("command", shell.Requote(p.Command)))
	}
	return all
}

// figure returns a chart that shows an exported figure as it is.
func figure(c *charts.Chart) chart {
	canvas, height := c.Alone()
	return chart{Title: c.Title, SVG: canvas.SVG(draw.Width, height, c.Label()), Files: []chartFile{{Name: c.FileName()}}}
}

// sentenceCase capitalizes a text, unless it begins with a word that is always in lower case, such as p99.
func sentenceCase(text string) string {
	if text == "" || strings.HasPrefix(text, "etcd") || len(text) > 1 && unicode.IsDigit(rune(text[1])) {
		return text
	}
	return prose.Capitalized(text)
}
