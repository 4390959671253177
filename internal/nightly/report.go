package nightly

import (
	"fmt"
	"path/filepath"
	"strings"

	"interleave/internal/shell"
	"interleave/reports"
)

// DefaultDir is the directory that commands use unless told otherwise.
const DefaultDir = "nightly"

// comparedWith starts the title of each comparison.
const comparedWith = "Compared with "

// report is a night's report, as text and as Markdown.
type report struct {
	text, markdown strings.Builder
	findings       []string // regressions and failures
	title          string   // of the current section
	suspect        *suspectRange
}

// section starts a section, unless it is the current one.
func (r *report) section(title string) {
	if title == r.title {
		return
	}
	r.title = title
	fmt.Fprintf(&r.text, "== %s\n", title)
	fmt.Fprintf(&r.markdown, "### %s\n\n", title)
}

func (r *report) paragraph(title, text string) {
	r.section(title)
	r.text.WriteString(text + "\n")
	r.markdown.WriteString(text + "\n\n")
}

func (r *report) codeBlock(title, text string) {
	r.section(title)
	r.text.WriteString("  " + strings.ReplaceAll(text, "\n", "\n  ") + "\n")
	r.markdown.WriteString("```\n" + text + "\n```\n\n")
}

// table shows changes without counting them as findings.
func (r *report) table(title string, c *reports.Changes) {
	r.section(title)
	r.text.WriteString(c.Text(reports.Width))
	r.markdown.WriteString(c.Markdown() + "\n")
}

// comparison shows the changes since the night e and records their findings.
func (r *report) comparison(title string, e *entry, c *reports.Changes) {
	r.table(title, c)
	for _, f := range c.Findings() {
		r.findings = append(r.findings, title+": "+f)
	}
	// The previous night is compared last, so its narrower range replaces the baseline's.
	if settings := c.Settings(); settings != "" {
		r.suspect = &suspectRange{since: e, title: strings.TrimPrefix(title, comparedWith), settings: settings}
	}
}

// needsDecision records a finding that recurs until a baseline is accepted.
func (r *report) needsDecision(finding, why string) {
	r.findings = append(r.findings, finding)
	r.paragraph(r.title, why+"\nIf this is expected, accept a new baseline.")
}

func (r *report) noBaseline() {
	r.needsDecision("no baseline", "Gradual regressions cannot be detected without a baseline.")
}

// failures records the runs that failed a check, even if they also failed in the baseline.
func (r *report) failures(results []*reports.Result) {
	for _, x := range results {
		if x.Verdict.Failed() {
			r.paragraph("Failed runs", fmt.Sprintf("FAILED  %s: %s\n  reproduce: %s", x.Verdict, x.Why, x.Command))
			r.findings = append(r.findings, "FAILED  "+x.Command)
		}
	}
}

// verdict returns the value that the history stores.
func (r *report) verdict() string {
	if r.findings == nil {
		return "ok"
	}
	return "worse"
}

// finish puts the verdict and the next steps before the details. last is the previous night, or nil.
func (r *report) finish(j *Job, last *entry) {
	text, markdown := r.text.String(), r.markdown.String()
	r.text.Reset()
	r.markdown.Reset()
	r.title = ""
	if r.findings == nil {
		r.paragraph("Verdict", "No regressions.")
	} else {
		r.paragraph("Verdict", "Regressions or failures:")
		r.codeBlock("Verdict", strings.Join(r.findings, "\n"))
	}
	if r.suspect == nil && last != nil {
		r.suspect = &suspectRange{since: last, title: last.label("the previous night")}
	}
	switch {
	case r.suspect == nil:
	case j.Git:
		r.commits(r.suspect, j.Commit)
	default:
		r.builds(r.suspect, j.Commit)
	}
	if r.findings != nil {
		const title = "If the change is intended"
		r.paragraph(title, "Accept these results as the new baseline:")
		r.codeBlock(title, acceptCommand(j))
	}
	r.text.WriteString(text)
	r.markdown.WriteString(markdown)
	fmt.Fprintf(&r.text, "Trend report: %s\n", filepath.Join(j.Dir, trendFile))
}

func acceptCommand(j *Job) string {
	command, dash := "simulate nightly ", "--"
	if j.Git { // a clone may have no installed binary
		command, dash = "go run ./scripts/nightly ", "-"
	}
	if j.Dir != DefaultDir {
		command += shell.Join(dash+"dir", j.Dir) + " "
	}
	return command + dash + "accept 'REASON'"
}
