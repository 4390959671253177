package labs

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/note"
	"interleave/reports"
)

// maxTranscriptLines is the longest transcript that Text includes.
const maxTranscriptLines = 18

const notation = "(r1(x): T1 reads x; w: write; u: read for update; b: begin; c: commit; a: abort)"

// Text returns the lab's screen: the question, the first case's transcript or the schedules, the
// result tables and the explanation.
func (l *Lab) Text(all []Outcome, width int) string {
	var b strings.Builder
	_ = l.WriteText(&b, all, width) // writes to memory
	return b.String()
}

// WriteText writes Text to w.
func (l *Lab) WriteText(w io.Writer, all []Outcome, width int) error {
	style := layout.StylerFor(w)
	blocks := []string{paragraphs(l.Question)}
	if t := l.scheduleTable(); len(t.Rows) > 0 {
		blocks = append(blocks, t.Text(width)+style.Faint(notation)+"\n")
	}
	if l.Brief {
		blocks = append(blocks, l.briefTable(all).Text(width))
	} else {
		blocks = append(blocks, all[0].transcript())
	}
	for _, t := range l.tables(all) {
		selectors, _ := t.selectors() // validated by Open
		blocks = append(blocks, paragraphs(t.Title)+resultTable(all, selectors, style).Text(width))
	}
	for i := range all {
		blocks = append(blocks, all[i].warning())
	}
	blocks = append(blocks, caveats(all))
	if l.LockMatrix {
		blocks = append(blocks, lockMatrix().Text(width))
	}
	blocks = append(blocks, paragraphs(l.Why), paragraphs(l.provenance(all)))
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
	for p := range strings.SplitSeq(text, "\n\n") {
		if words := strings.Fields(p); len(words) > 0 {
			t := &layout.Text{}
			t.Wrap("", strings.Join(words, " "))
			wrapped = append(wrapped, t.String())
		}
	}
	return strings.Join(wrapped, "\n")
}

func (o *Outcome) title() string {
	if o.Column == "" {
		return o.Case
	}
	return o.Case + ", " + o.Column
}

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
		return "Use --details to see the statements.\n"
	}
	var b layout.Styled
	_ = o.result.sessions.WriteStory(&b, o.result.script) // writes to memory
	return paragraphs("First case ("+o.title()+"):") + b.String()
}

// warning reports a run that did not end normally, which its table row may not reveal.
func (o *Outcome) warning() string {
	if r := o.result; r != nil && r.run != nil && r.run.Verdict != reports.VerdictOK {
		return paragraphs("Warning (" + o.title() + "): " + r.run.Why)
	}
	return ""
}

// caveats lists the modelled servers, what the cases' SQL uses but the simulator does not model,
// and notes on their settings.
func caveats(all []Outcome) string {
	var lines []string
	for i := range all {
		if line := paragraphs(note.ModelledServer.With(note.Args{Detail: all[i].Server}).Text); all[i].Server != "" && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
		if r := all[i].result; r != nil {
			for _, c := range r.caveats {
				if line := paragraphs("Note: " + c + "."); !slices.Contains(lines, line) {
					lines = append(lines, line)
				}
			}
		}
	}
	return strings.Join(lines, "")
}

// provenance says where the measured values come from.
func (l *Lab) provenance(all []Outcome) string {
	switch {
	case l.Source == "":
		return ""
	case l.Brief && !slices.ContainsFunc(all, func(o Outcome) bool { return o.Text != o.Measured }):
		return "All results match " + l.Source + "."
	default:
		return "Results are simulated, except for the reference values measured on " + l.Source + "."
	}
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
		b.WriteString(o.warning() + "\n")
	}
	return write(w, b.String())
}
