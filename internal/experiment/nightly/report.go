package nightly

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/analysis/runset"
	"interleave/internal/base/input"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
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
	remarks        []string // changes to the spec and unconfirmed losses, shown with the verdict
	inconclusive   bool
	title          string // of the current section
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

// editedSpec names the runs that have no counterpart in the baseline or tonight. If some runs
// replace others, the night fails and shows what the edit has changed.
func (r *report) editedSpec(removed, added []*reports.Result) {
	if removed != nil && added != nil {
		const title = "Replaced runs"
		r.sideBySide(title, reports.CompareNearest(removed, added, tolerance))
		r.needsDecision("the spec has replaced "+units.Plural(len(removed), "run")+" of the baseline", "Changes to the simulator cannot be told from changes to the spec.")
	}
	r.remarks = slices.Concat(r.remarks, listRuns("Removed from the spec: ", removed), listRuns("Added to the spec: ", added))
}

// listRuns returns a line for each of the first few configurations, with its seeds.
func listRuns(prefix string, runs []*reports.Result) (lines []string) {
	const listed = 4
	var commands []string
	groups := map[string][]*reports.Result{}
	for _, x := range runs {
		command := strings.TrimSpace(strings.Replace(x.Command+" ", " --seed "+x.Setting("seed")+" ", " ", 1))
		if groups[command] == nil {
			commands = append(commands, command)
		}
		groups[command] = append(groups[command], x)
	}
	for _, command := range commands[:min(listed, len(commands))] {
		lines = append(lines, prefix+input.Printable(runset.CommandFor(groups[command])))
	}
	if more := len(commands) - listed; more > 0 {
		lines = append(lines, prefix+units.Plural(more, "more configuration"))
	}
	return lines
}

// sideBySide shows changes that may be due to the spec or the version, and names them in the
// verdict. The caller must fail the night.
func (r *report) sideBySide(title string, c *reports.Changes) {
	r.table(title, c)
	r.remark(title, c, append(c.Findings(), c.Unconfirmed()...))
}

// remark adds the settings that differ in c, and the losses, to the verdict.
func (r *report) remark(title string, c *reports.Changes, losses []string) {
	if settings := c.ChangedSettings(); settings != "" {
		r.remarks = append(r.remarks, title+": settings that differ: "+settings)
	}
	for _, l := range losses {
		r.remarks = append(r.remarks, title+": "+l)
	}
}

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
	r.remark(title, c, c.Unconfirmed())
	r.inconclusive = r.inconclusive || c.Inconclusive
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

// verdict is the outcome of a recorded night.
type verdict struct {
	stored  string // in the history
	heading string
	err     error
}

func (r *report) verdict() verdict {
	switch {
	case r.findings != nil:
		return verdict{"worse", "Regressions or failures:", ErrRegression}
	case r.inconclusive:
		return verdict{"inconclusive", "Inconclusive: large changes could not be tested.", ErrInconclusive}
	case r.remarks != nil:
		return verdict{"ok", "No confirmed regressions. Changes to review:", nil}
	default:
		return verdict{"ok", "No regressions.", nil}
	}
}

// reasons are the lines below the verdict's heading.
func (r *report) reasons() []string { return slices.Concat(r.findings, r.remarks) }

// finish puts the verdict and the next steps before the details. last is the previous night, or nil.
func (r *report) finish(j *Job, last *entry) {
	text, markdown := r.text.String(), r.markdown.String()
	r.text.Reset()
	r.markdown.Reset()
	r.title = ""
	r.paragraph("Verdict", r.verdict().heading)
	if reasons := r.reasons(); len(reasons) > 0 {
		r.codeBlock("Verdict", strings.Join(reasons, "\n"))
	}
	if r.suspect == nil && last != nil {
		r.suspect = &suspectRange{since: last, title: last.label("the previous night")}
	}
	switch {
	case r.suspect == nil:
	case j.Git:
		r.commits(r.suspect, j.Commit, cmp.Or(j.Package, "./cmd/simulate"))
	default:
		r.builds(r.suspect, j.Commit)
	}
	if r.verdict().err != nil {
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
	if j.Git && j.Package == "" { // a clone may have no installed binary
		command, dash = "go run ./scripts/nightly ", "-"
	}
	if j.Dir != DefaultDir {
		command += shell.Join(dash+"dir", j.Dir) + " "
	}
	return command + dash + "accept 'REASON'"
}
