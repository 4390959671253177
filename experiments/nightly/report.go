package nightly

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/changes"
	"interleave/reports/render/findings"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
)

// DefaultDir is the directory that commands use unless told otherwise.
const DefaultDir = "nightly"

// comparedWith starts the title of each comparison.
const comparedWith = "Compared with "

// report is a night's full report, as text and as Markdown, with the parts from which its summary is made.
type report struct {
	job *Job

	text, markdown strings.Builder
	title          string // of the current section

	findings     []string // everything that fails the night
	remarks      []string // changes to the spec and losses that do not fail it, shown with the verdict
	fixed        []string // the findings of the previous night that no longer hold
	withheld     []string // the findings of the configurations that cannot rule out a regression
	unguarded    []string // the names of such configurations that the user has accepted
	first        bool     // there is no earlier night
	inconclusive bool
	suspect      *suspectRange

	comparisons     []comparison
	problems        []string // the findings that are not part of a comparison, without the failed runs
	failed          []*reports.Result
	dropped         []*reports.Result // the baseline's runs that no run of tonight repeats or replaces
	announcements   []announcement    // the paragraphs that the summary repeats
	outdated        int               // the number of findings that only ask for a new baseline
	tonight         changes.View      // tonight's runs compared with themselves, which groups and names them
	tonightsCaveats findings.List     // without those of failed runs, which fail the night
	forecast        changes.View      // the power of a comparison with the baseline
	shortfall       string            // the advice for runs that are too short for the tolerance, or ""
}

// comparison is a section of the report that compares tonight's runs with earlier ones.
type comparison struct {
	changes.View
	title      string
	ofBaseline bool
	cause      cause
}

type announcement struct{ title, text string }

// view presents a comparison as part of a report.
func (r *report) view(rep *regress.Report) changes.View {
	v := changes.View{Report: rep, Printer: printer}
	v.Suggest.Program = r.job.Invocation
	return v
}

var printer = prose.Printer{Width: reports.Width, Suggest: suggest.Context{Command: suggest.Nightly}}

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

// announce adds a paragraph that the summary shows too.
func (r *report) announce(title, text string) {
	r.paragraph(title, text)
	r.announcements = append(r.announcements, announcement{title, text})
}

// inform is like announce, but a summary with findings has no room for the paragraph.
func (r *report) inform(title, text string) {
	if r.findings == nil {
		r.announce(title, text)
	} else {
		r.paragraph(title, text)
	}
}

func (r *report) codeBlock(title, text string) {
	r.section(title)
	r.text.WriteString("  " + strings.ReplaceAll(text, "\n", "\n  ") + "\n")
	r.markdown.WriteString("```\n" + text + "\n```\n\n")
}

// replacedRuns fails the night because the spec has replaced n runs, and shows what the edit has changed.
func (r *report) replacedRuns(n int, c comparison) {
	r.sideBySide(c)
	r.replaceBaseline("the spec has replaced "+units.Plural(n, "run")+" of the baseline", "An edit that replaces runs needs a review, whatever its effect.")
}

const droppedTitle = "Runs that are no longer compared"

// nameDropped lists all dropped runs. advice says how to restore them, or is "".
func (r *report) nameDropped(advice string) {
	protocols := input.Printable(strings.Join(runset.Protocols(r.dropped), ", "))
	text := fmt.Sprintf("This night lacks %s of the baseline (%s). %s", units.Plural(len(r.dropped), "run"), protocols, advice)
	r.announce(droppedTitle, strings.TrimSpace(text))
	r.codeBlock(droppedTitle, strings.Join(r.listRuns("", r.dropped, len(r.dropped)), "\n"))
}

// listRuns returns a line for each of the first listed configurations, with its seeds, and one that counts the others.
func (r *report) listRuns(prefix string, runs []*reports.Result, listed int) (lines []string) {
	groups := byConfiguration(runs)
	for _, group := range groups[:min(listed, len(groups))] {
		lines = append(lines, prefix+input.Printable(r.job.command(suggest.CommandFor(group).String())))
	}
	if more := len(groups) - listed; more > 0 {
		lines = append(lines, prefix+units.Plural(more, "more configuration"))
	}
	return lines
}

// sideBySide shows changes that may be due to the spec or the version, and names them in the
// verdict. The caller must fail the night.
func (r *report) sideBySide(c comparison) {
	r.table(c)
	r.remark(c, append(c.FindingLines(), c.UnconfirmedLines()...))
}

// remark adds the settings that differ in c, and the losses, to the verdict.
func (r *report) remark(c comparison, losses []string) {
	if settings := changes.Settings(c.Report); settings != "" {
		r.remarks = append(r.remarks, c.title+": settings that differ: "+settings)
	}
	if tolerated := c.ToleratedLosses(); tolerated != "" {
		losses = append(losses, tolerated)
	}
	for _, l := range losses {
		r.remarks = append(r.remarks, c.title+": "+l)
	}
}

func (r *report) table(c comparison) {
	r.comparisons = append(r.comparisons, c)
	r.section(c.title)
	r.text.WriteString(c.Text())
	r.markdown.WriteString(c.Markdown() + "\n")
	if c.cause != noCause {
		r.paragraph(c.title, causeTexts[c.cause])
	}
}

// comparison shows the changes since the baseline and records their findings.
func (r *report) comparison(c comparison) {
	r.table(c)
	for _, f := range c.FindingLines() {
		r.findings = append(r.findings, c.title+": "+f)
	}
	r.remark(c, c.UnconfirmedLines())
	r.inconclusive = r.inconclusive || c.Inconclusive()
	if r.job.Exact && c.Different > 0 {
		r.problem("--exact: " + units.Plural(c.Different, "run") + " not identical to the baseline")
	}
}

// edit returns the settings and files that differ from the baseline's, or "".
func (r *report) edit() string {
	var edits []string
	for _, c := range r.comparisons {
		if c.ofBaseline && c.Settings != nil {
			edits = append(edits, changes.Settings(c.Report))
		}
	}
	return strings.Join(edits, " · ")
}

// problem records a finding that is not part of a comparison.
func (r *report) problem(finding string) {
	r.findings, r.problems = append(r.findings, finding), append(r.problems, finding)
}

// needsDecision records a finding that recurs until a baseline is accepted.
func (r *report) needsDecision(finding, why string) {
	r.problem(finding)
	r.paragraph(r.title, why+"\nIf this is expected, accept a new baseline.")
}

// replaceBaseline is like needsDecision, for a baseline that tonight's runs cannot be held to.
func (r *report) replaceBaseline(finding, why string) {
	r.needsDecision(finding, why)
	r.outdated++
}

func (r *report) noBaseline() {
	r.replaceBaseline("no baseline", "Gradual regressions cannot be detected without a baseline.")
}

// failures records the runs that failed a check, even if they also failed in the baseline.
func (r *report) failures(results []*reports.Result) {
	for _, x := range results {
		if x.Verdict.Failed() && !slices.Contains(r.failed, x) {
			r.paragraph("Failed runs", fmt.Sprintf("FAILED  %s: %s\n  reproduce: %s", x.Verdict, x.Why, r.job.command(x.Command)))
			r.findings, r.failed = append(r.findings, "FAILED  "+r.job.command(x.Command)), append(r.failed, x)
		}
	}
}

// These headings are on the trend page too.
const baselineRecorded, passedInPart = "Baseline recorded", "Passed, apart from what was accepted as unstable"

// verdict is the outcome of a recorded night.
type verdict struct {
	stored  string // in the history
	heading string
	err     error
}

func (r *report) verdict() verdict {
	switch {
	case r.outdated > 0 && r.outdated == len(r.findings) && !slices.ContainsFunc(r.comparisons, comparison.Worse):
		return verdict{worse, "The baseline no longer applies:", ErrRegression}
	case r.findings != nil:
		return verdict{worse, "Regressions or failures:", ErrRegression}
	case r.inconclusive:
		return verdict{inconclusive, "Inconclusive: a loss is neither confirmed nor dismissed.", ErrInconclusive}
	case r.withheld != nil && r.first:
		return verdict{inconclusive, baselineRecorded + ", but it cannot guard every configuration:", ErrInconclusive}
	case r.withheld != nil:
		return verdict{inconclusive, "Inconclusive: not every configuration could be tested.", ErrInconclusive}
	case r.first:
		return verdict{passed, baselineRecorded + ". Nothing was compared.", nil}
	case r.unguarded != nil:
		return verdict{passed, passedInPart + ".", nil}
	case r.remarks != nil:
		return verdict{passed, "No confirmed regressions. Changes to review:", nil}
	case len(r.caveatSentences()) > 0:
		return verdict{passed, "No regressions, but the results have caveats.", nil}
	default:
		return verdict{passed, "No regressions.", nil}
	}
}

func (r *report) passes() bool { return r.verdict().err == nil }

// reasons are the lines below the verdict's heading.
func (r *report) reasons() []string {
	return slices.Concat(r.findings, r.withheld, r.remarks, named("not tested", r.unguarded, len(r.unguarded)), r.fixed)
}

// finish puts the verdict and the next steps before the details. last is the previous night, or nil.
func (r *report) finish(tonight, last *entry) {
	j := r.job
	text, markdown := r.text.String(), r.markdown.String()
	r.text.Reset()
	r.markdown.Reset()
	r.title = ""
	r.paragraph("Verdict", r.verdict().heading)
	if reasons := r.reasons(); len(reasons) > 0 {
		r.codeBlock("Verdict", prose.Breakable(strings.Join(reasons, "\n")))
	}
	for _, line := range r.caveatSentences() {
		r.paragraph(caveatsTitle, prose.Wrap(line, reports.Width, "  "))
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
	r.paragraph(powerTitle, prose.Wrap(r.power(), reports.Width, "  "))
	if r.acceptable() {
		const title = acceptTitle
		r.paragraph(title, "Accept these results as the new baseline:")
		r.codeBlock(title, acceptCommand(j))
	}
	r.text.WriteString(text)
	r.markdown.WriteString(markdown)
	r.codeBlock(resultsTitle, strings.TrimSuffix(r.throughputs(len(r.tonight.Unchanged)), "\n"))
	// A later job that cannot write to the directory leaves this report in place.
	r.paragraph("Date", "This night ran at "+minute(tonight.Time)+" UTC.")
	fmt.Fprintf(&r.text, "Trend report: %s\n", filepath.Join(j.Dir, trendFile))
}

const powerTitle, acceptTitle = "Statistical power", "If the change is intended"

// power states which loss the tolerance and the seeds can detect. It says how to detect smaller ones, unless the
// night has failed or a comparison has more specific advice.
func (r *report) power() string {
	text := r.forecast.DetectableLoss() + " The tolerance is " + r.job.Tolerance.String() + "."
	if r.shortfall != "" {
		return text + " " + r.shortfall
	}
	if r.findings != nil || slices.ContainsFunc(r.comparisons, comparison.HasAdvice) {
		return text
	}
	return text + " " + r.forecast.PowerAdvice()
}

// acceptable reports whether a new baseline would remove a reason why the night does not pass.
func (r *report) acceptable() bool {
	return r.problems != nil || r.inconclusive || r.withheld != nil || r.regressions() > 0 || r.unlike() != nil
}

func acceptCommand(j *Job) string {
	command, dash := j.Invocation.With("nightly")+" ", "--"
	if j.Git && j.Package == "" { // a clone may have no installed binary
		command, dash = "go run ./scripts/nightly ", "-"
	}
	if j.Dir != DefaultDir {
		command += shell.Portable(dash+"dir", j.Dir) + " "
	}
	return command + dash + `accept "REASON"`
}
