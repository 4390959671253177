package labs

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"interleave/course/labs/labreport"
	"interleave/internal/base/layout"
	"interleave/internal/base/message"
)

// maxTranscriptLines is the longest transcript that Text includes.
const maxTranscriptLines = 18

const notation = "(r1(x): T1 reads x; w: write; u: read for update; b: begin; c: commit; a: abort)"

// Text returns the lab's screen: the question, the first case's transcript or the schedules, the
// verdict, the result tables and the explanation.
func (l *Lab) Text(all []Outcome, width int) string {
	var b strings.Builder
	_ = l.WriteText(&b, all, width) // writes to memory
	return b.String()
}

// WriteText writes Text to w.
func (l *Lab) WriteText(w io.Writer, all []Outcome, width int) error {
	style, r := layout.StylerFor(w), l.Report(all)
	blocks := []string{paragraphs(l.Question)}
	if t := l.scheduleTable(); len(t.Rows) > 0 {
		blocks = append(blocks, t.Text(width)+style.Faint(notation)+"\n")
	}
	if !l.Brief {
		blocks = append(blocks, all[0].transcript())
	}
	blocks = append(blocks, paragraphs(r.Verdict))
	for i := range r.Tables {
		blocks = append(blocks, tableText(&r.Tables[i], style, width))
	}
	for _, n := range r.Notes {
		blocks = append(blocks, paragraphs(n))
	}
	for _, p := range r.Explanation {
		blocks = append(blocks, paragraphs(p))
	}
	blocks = append(blocks, paragraphs(r.Provenance))
	return write(w, strings.Join(slices.DeleteFunc(blocks, func(b string) bool { return b == "" }), "\n"))
}

// write writes marked text, without the marks unless w accepts them.
func write(w io.Writer, text string) error {
	if _, styled := w.(*layout.Styled); !styled {
		text = layout.Plain(text)
	}
	_, err := io.WriteString(w, text)
	return err
}

// paragraphs wraps text in which blank lines separate paragraphs.
func paragraphs(text string) string {
	var wrapped []string
	for _, p := range splitParagraphs(text) {
		t := &layout.Text{}
		t.Wrap("", p)
		wrapped = append(wrapped, t.String())
	}
	return strings.Join(wrapped, "\n")
}

func tableText(table *labreport.Table, style layout.Styler, width int) string {
	marks := map[labreport.Tone]func(string) string{labreport.Good: style.Good, labreport.Bad: style.Bad, labreport.Waits: style.Wait}
	t := &layout.Table{Heads: table.Heads, Names: table.Names, Prose: table.Prose}
	for _, cells := range table.Rows {
		row := make([]string, len(cells))
		for i, cell := range cells {
			row[i] = cell.Text
			if mark := marks[cell.Tone]; mark != nil {
				row[i] = mark(cell.Text)
			}
		}
		addLines(t, row)
	}
	return paragraphs(table.Title) + t.Text(width)
}

// addLines adds a row whose cells may contain newlines.
func addLines(t *layout.Table, rest []string) {
	for strings.Join(rest, "") != "" {
		row := make([]string, len(rest))
		for i := range rest {
			row[i], rest[i], _ = strings.Cut(rest[i], "\n")
		}
		t.Add(row...)
	}
}

// scheduleTable lists the cases that are schedules.
func (l *Lab) scheduleTable() *layout.Table {
	t := &layout.Table{Heads: []string{"case", "schedule"}, Names: 1, Prose: 1}
	for i := range l.Cases {
		if c := &l.Cases[i]; c.Schedule != "" {
			addLines(t, []string{c.Name, c.Schedule})
		}
	}
	return t
}

func (o *Outcome) title() string { return title(o.Case, o.Column) }

// configuration names the protocol and the parameters that the lab sets.
func (o *Outcome) configuration() string {
	parts := []string{o.Protocol}
	if o.result != nil {
		parts = append(parts, pairs(o.result.params)...)
	}
	return strings.Join(parts, ", ")
}

func (o *Outcome) transcript() string {
	if o.result == nil || o.result.sessions == nil {
		return o.Story
	}
	if strings.Count(o.Story, "\n") > maxTranscriptLines {
		return "Use " + message.Option("details").String() + " to see the statements.\n"
	}
	var b layout.Styled
	_ = o.result.sessions.WriteStory(&b, o.result.script) // writes to memory
	return paragraphs("First case ("+o.title()+"):") + b.String()
}

// Details shows each case step by step.
func (l *Lab) Details(all []Outcome) string {
	var b strings.Builder
	_ = l.WriteDetails(&b, all) // writes to memory
	return b.String()
}

// WriteDetails writes Details to w.
func (l *Lab) WriteDetails(w io.Writer, all []Outcome) error {
	var b layout.Styled
	for i := range all {
		o := &all[i]
		b.WriteString(paragraphs(o.title() + " (" + o.configuration() + ")"))
		if r := o.result; r != nil && r.sessions != nil {
			_ = r.sessions.WriteText(&b, r.script) // writes to memory
		} else if r != nil && r.schedule != nil {
			_ = r.schedule.WriteReport(&b) // writes to memory
		} else {
			if r != nil {
				b.WriteString(r.inputs)
			}
			b.WriteString(cmp.Or(o.Steps, paragraphs(summary(o, ""))))
		}
		b.WriteString(paragraphs(o.warning()) + "\n")
	}
	return write(w, b.String())
}
