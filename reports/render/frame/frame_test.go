package frame

import (
	"html/template"
	"strings"
	"testing"

	"interleave/reports/render/answer"
)

func TestAnswerPrecedesContents(t *testing.T) {
	table := answer.Table{Heads: []string{"protocol", "throughput"}, Names: 1, Rows: []answer.Row{
		{Heading: "<keys>"},
		{Series: "to", Cells: []answer.Cell{{Text: "to"}, {Text: "674", Interval: "±35", Mark: answer.Best}}},
	}}
	var b strings.Builder
	err := Page{
		Title:    "Which?",
		Answer:   answer.Answer{Sentence: "`<to>` leads.", Facts: []string{"simulated", "ycsb"}, Tables: []answer.Table{table}, Caveats: []string{"One seed; use --seed 1..5."}},
		Markers:  map[string]template.HTML{"to": "■"},
		Charts:   Grid(Figure{SVG: "<svg></svg>"}),
		Picks:    []Pick{{"p0", "to"}},
		Sections: []Section{{"Empty", Grid() + Paragraphs("") + Note() + Table(answer.Table{})}, {"Hot keys", Link("report", "a b/report.html")}},
	}.Write(&b)
	if err != nil {
		t.Fatal(err)
	}
	rest := b.String()
	for _, want := range []string{
		"#pick-p0:checked) .p0", "<h1><b>&lt;to&gt;</b> leads.", "simulated · ycsb", "&lt;keys&gt;", "■to", "<small>best</small> 674 <small>±35",
		"use <code>--seed</code> 1..5", "<svg>", `href="#hot-keys"`, `id="hot-keys"`, `href="a%20b/report.html"`,
	} {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("%q is missing or out of order", want)
		}
	}
	if strings.Contains(b.String(), "Empty") {
		t.Error("an empty section is shown")
	}
}
