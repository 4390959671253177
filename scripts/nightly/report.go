package main

import (
	"fmt"
	"strings"

	"interleave/reports"
)

// comparedWith starts the title of each comparison.
const comparedWith = "Compared with "

// report is what a night says, as text and for a page of a CI system.
type report struct {
	text, markdown strings.Builder
	findings       []string // what is worse
	title          string   // of the part that is being written
	suspect        *suspicion
}

// part begins a part, unless it has begun.
func (r *report) part(title string) {
	if title == r.title {
		return
	}
	r.title = title
	fmt.Fprintf(&r.text, "== %s\n", title)
	fmt.Fprintf(&r.markdown, "### %s\n\n", title)
}

func (r *report) say(title, text string) {
	r.part(title)
	r.text.WriteString(text + "\n")
	r.markdown.WriteString(text + "\n\n")
}

// code says what is not to be read as Markdown, and can be copied.
func (r *report) code(title, text string) {
	r.part(title)
	r.text.WriteString("  " + strings.ReplaceAll(text, "\n", "\n  ") + "\n")
	r.markdown.WriteString("```\n" + text + "\n```\n\n")
}

func (r *report) compared(title string, e *entry, c *reports.Changes) {
	r.part(title)
	r.text.WriteString(c.Text(reports.Width))
	r.markdown.WriteString(c.Markdown() + "\n")
	for _, f := range c.Findings() {
		r.findings = append(r.findings, title+": "+f)
	}
	// The comparison with last night comes last: where that shows it, fewer commits can have
	// done it than since the baseline.
	if settings := c.Settings(); settings != "" {
		r.suspect = &suspicion{since: e, title: strings.TrimPrefix(title, comparedWith), settings: settings}
	}
}

// worse notes something that somebody must decide on.
func (r *report) worse(what, why string) {
	r.findings = append(r.findings, what)
	r.say(r.title, why+"\nIf this is expected, accept a new baseline.")
}

// failures notes the runs that did not keep what they promise, be they as old as the baseline.
func (r *report) failures(results []*reports.Result) {
	for _, x := range results {
		if x.Verdict.Failed() {
			r.say("Failed runs", fmt.Sprintf("FAILED  %s: %s\n  reproduce: %s", x.Verdict, x.Why, x.Command))
			r.findings = append(r.findings, "FAILED  "+x.Command)
		}
	}
}

func (r *report) verdict() string {
	if r.findings == nil {
		return "ok"
	}
	return "worse"
}

// close puts the verdict, and what follows from it, before all else.
func (r *report) close(page string, last *entry, tonight string) {
	text, markdown := r.text.String(), r.markdown.String()
	r.text.Reset()
	r.markdown.Reset()
	r.title = ""
	if r.findings == nil {
		r.say("Verdict", "No regressions.")
	} else {
		r.say("Verdict", "Regressions or failures:")
		r.code("Verdict", strings.Join(r.findings, "\n"))
	}
	if r.suspect == nil && last != nil {
		r.suspect = &suspicion{since: last, title: nightOf("the previous night", last)}
	}
	if r.suspect != nil {
		r.commits(r.suspect, tonight)
	}
	if r.findings != nil {
		r.say("If the change is intended", "Accept these results as the new baseline:")
		r.code("If the change is intended", "go run ./scripts/nightly -accept 'REASON'")
	}
	r.text.WriteString(text)
	r.markdown.WriteString(markdown)
	fmt.Fprintf(&r.text, "Trend report: %s\n", page)
}
