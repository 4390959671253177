// Package frame writes the self-contained HTML page that every report has. Its first screen is an answer with a row of
// small charts, and the rest follows under a list of contents. The page is fully readable without its script.
package frame

import (
	_ "embed" // for the template, the style and the script
	"html"
	"html/template"
	"io"
	"slices"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/shell"
	"interleave/reports/render/answer"
	"interleave/reports/render/draw"
)

var (
	//go:embed frame.html
	source string
	//go:embed frame.css
	style string
	//go:embed frame.js
	script string
)

var templates = template.Must(template.New("page").Funcs(template.FuncMap{
	"text":   text,
	"marked": func(t answer.Table, markers map[string]template.HTML) markedTable { return markedTable{t, markers} },
	"anchor": func(title string) string { return strings.ToLower(strings.Join(strings.Fields(title), "-")) },
	"style":  func() template.CSS { return template.CSS(draw.CSS() + style) },
	"script": func() template.JS { return template.JS(script) },
}).Parse(source))

// Page is a report.
type Page struct {
	Title    string // the question, or the kind of report
	Answer   answer.Answer
	Markers  map[string]template.HTML // by answer.Row.Series
	Failures string                   // preformatted text on the runs that failed
	Map      template.HTML            // see Switch
	Charts   template.HTML            // those of the first screen
	Picks    []Pick
	Sections []Section // one without a body is omitted
}

// Section is an entry of the contents.
type Section struct {
	Title string
	Body  template.HTML
}

// Pick is a series that the reader can highlight in all charts.
type Pick struct {
	Class string // the CSS class of its shapes
	Label template.HTML
}

// Figure is a chart in a Grid.
type Figure struct {
	Caption     string
	SVG, Legend template.HTML
	Notes       []string
}

type markedTable struct {
	answer.Table
	Markers map[string]template.HTML
}

// Write writes the page. Equal pages give equal bytes.
func (p Page) Write(w io.Writer) error {
	p.Sections = slices.DeleteFunc(slices.Clone(p.Sections), func(s Section) bool { return s.Body == "" })
	return templates.Execute(w, p)
}

// Table returns a table, or nothing if it has no rows.
func Table(t answer.Table) template.HTML { return render("table", markedTable{Table: t}) }

// Parts returns the evidence of a search.
func Parts(parts []answer.Part) (body template.HTML) {
	for _, p := range parts {
		body += Heading(p.Heading) + Paragraphs(p.Texts...) + Table(answer.TableOf(&p.Table)) + Command(p.Command)
	}
	return body
}

// Grid returns charts side by side, in as many rows as they need.
func Grid(figures ...Figure) template.HTML { return render("grid", figures) }

// Switch returns figures of which the reader sees one at a time, with a button for each name. A page can have only one.
func Switch(names []string, figures []Figure) template.HTML {
	return render("switch", struct {
		Names   []string
		Figures []Figure
	}{names, figures})
}

// Legend returns a legend of the given entries.
func Legend(entries ...template.HTML) template.HTML { return render("legend", entries) }

// Paragraphs returns a paragraph for each text that is not empty.
func Paragraphs(texts ...string) template.HTML { return render("paragraphs", texts) }

// Note returns the sentences as one paragraph in small print.
func Note(sentences ...string) template.HTML {
	return render("note", strings.TrimSpace(strings.Join(sentences, " ")))
}

// Heading returns a heading within a section, or nothing if title is empty.
func Heading(title string) template.HTML { return render("heading", title) }

// Command returns a command, with the quotes that every shell understands.
func Command(command string) template.HTML { return Preformatted(shell.Requote(command)) }

// Preformatted returns a text with its own lines and spaces.
func Preformatted(text string) template.HTML { return render("command", text) }

// Link returns a paragraph that links to another file.
func Link(label, path string) template.HTML {
	return render("link", struct{ Label, Path string }{label, path})
}

// Folded returns a body that is hidden until the reader opens it.
func Folded(title string, body template.HTML) template.HTML {
	return render("folded", Section{title, body})
}

// render executes a part of the template, which can fail only if the template itself is wrong.
func render[T any](name string, data T) template.HTML {
	var b strings.Builder
	if err := templates.ExecuteTemplate(&b, name, data); err != nil {
		panic("frame: " + err.Error())
	}
	return template.HTML(b.String())
}

var flag = lazyregexp.New(`\B--[a-z][a-z-]*`)

// text escapes a sentence, makes the names in backquotes bold, and keeps each flag on one line.
func text(sentence string) template.HTML {
	parts := strings.Split(flag().ReplaceAllString(html.EscapeString(sentence), "<code>$0</code>"), "`")
	for i := 1; i < len(parts); i += 2 {
		parts[i] = "<b>" + parts[i] + "</b>"
	}
	return template.HTML(strings.Join(parts, ""))
}
