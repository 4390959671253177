package nightly

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/regress"
	"interleave/reports/render/changes"
	"interleave/reports/render/findings"
	"interleave/reports/render/label"
	"interleave/reports/render/runtext"
)

// Format is a form of a night's report.
type Format int

// The formats.
const (
	Summary  Format = iota // one screen
	Details                // as in report.txt
	Markdown               // as in report.md
	JUnit
)

func (r *report) format(f Format) (string, error) {
	switch f {
	case Summary:
		return changes.Fit(printer.Width, r.summary), nil
	case Details:
		return r.text.String(), nil
	case Markdown:
		return r.markdown.String(), nil
	case JUnit:
		return r.junit()
	default:
		panic("nightly: unknown format")
	}
}

// summary returns the verdict, its reasons and the next step. No list has more than limit entries.
func (r *report) summary(limit int) string {
	var titles []string
	sections := map[string]string{}
	write := func(title, text string) {
		if !slices.Contains(titles, title) {
			titles = append(titles, title)
		}
		sections[title] += text
	}
	write("Verdict", r.verdict().heading+"\n")
	for _, reason := range r.briefReasons(limit) {
		write("Verdict", printer.Wrap("  "+reason))
	}
	switch {
	case len(r.caveatSentences()) == 0:
	case limit > 1:
		write(caveatsTitle, printer.Sentences(r.caveatSentences()))
	default:
		write("Verdict", printer.Wrap("  "+strings.Join(r.caveatMarks(), " · ")))
	}
	for _, c := range r.sinceBaseline() {
		write(c.title, c.brief(limit))
	}
	for _, c := range r.comparisons {
		if !c.ofBaseline {
			write(c.title, r.sincePreviousNight(c, limit))
		}
	}
	for _, a := range r.announcements {
		write(a.title, printer.Wrap(a.text))
	}
	for _, line := range r.listRuns("  ", r.dropped, limit) {
		write(droppedTitle, printer.Wrap(line))
	}
	if r.findings == nil {
		write(powerTitle, printer.Wrap(r.power()))
	} else {
		write(powerTitle, printer.Wrap(r.forecast.DetectableRange()))
	}
	if r.passes() && limit > 1 {
		write(resultsTitle, r.throughputs(limit))
	}
	if r.acceptable() {
		write(acceptTitle, "  "+acceptCommand(r.job)+"\n")
	}
	var b strings.Builder
	for _, title := range titles {
		b.WriteString("== " + title + "\n" + sections[title])
	}
	fmt.Fprintf(&b, "Full report: %s\nTrend report: %s\n", filepath.Join(r.job.Dir, "report.txt"), filepath.Join(r.job.Dir, trendFile))
	return b.String()
}

// briefReasons returns the reasons for the verdict. Each list has a few entries, and counts the others.
func (r *report) briefReasons(limit int) []string {
	var lines []string
	shown := min(len(r.failed), (limit+1)/2)
	for _, x := range r.failed[:shown] {
		lines = append(lines, "FAILED  "+runtext.NameAmong(r.failed, x)+": "+label.Failure(x).String())
	}
	if more := len(r.failed) - shown; more > 0 {
		lines = append(lines, "and "+units.Plural(more, "more failed run"))
	}
	var regressed []string
	for _, c := range r.sinceBaseline() {
		for _, f := range c.Findings {
			if f.Kind == regress.Regressed {
				regressed = append(regressed, c.RunName(f.Runs[0]))
			}
		}
	}
	few := min(3, (limit+1)/2)
	return slices.Concat(lines, named(units.Plural(len(regressed), "configuration")+" regressed since the baseline", regressed, few),
		firstOf(r.unlike(), few), r.problems, firstOf(r.withheld, few), named("not tested", r.unguarded, few), firstOf(r.fixed, few))
}

// named returns a line that lists at most limit names, or nil if there are none.
func named(heading string, names []string, limit int) []string {
	if names == nil {
		return nil
	}
	return []string{heading + ": " + strings.Join(firstOf(names, limit), "; ")}
}

// firstOf returns at most limit items, and then one that counts the others.
func firstOf(items []string, limit int) []string {
	if len(items) <= limit {
		return items
	}
	return append(slices.Clone(items[:limit]), fmt.Sprintf("and %d more", len(items)-limit))
}

// sinceBaseline returns the comparisons with the baseline.
func (r *report) sinceBaseline() []comparison {
	return slices.DeleteFunc(slices.Clone(r.comparisons), func(c comparison) bool { return !c.ofBaseline })
}

// unlike describes the configurations that do different work than the baseline, have become unstable or have
// lost a guarantee.
func (r *report) unlike() (lines []string) {
	for _, c := range r.sinceBaseline() {
		lines = append(lines, c.UnlikeLines()...)
	}
	return lines
}

func (r *report) caveats() (all findings.List) {
	for _, c := range r.sinceBaseline() {
		all = append(all, c.Qualifications()...)
	}
	return all
}

// regressions counts the configurations that have regressed since the baseline.
func (r *report) regressions() (n int) {
	for _, c := range r.sinceBaseline() {
		n += c.Regressions()
	}
	return n
}

func (c comparison) brief(limit int) string {
	return c.Introduction() + printer.Sentences([]string{causeTexts[c.cause]}) + c.Brief(limit)
}

// sincePreviousNight summarizes a comparison with the previous night, without repeating those with the baseline.
func (r *report) sincePreviousNight(c comparison, limit int) string {
	repeats := func(base comparison) bool { return base.ofBaseline && base.Brief(limit) == c.Brief(limit) }
	switch {
	case c.Different == 0:
		return units.Plural(c.Same, "run") + ", identical to the previous night\n"
	case slices.ContainsFunc(r.comparisons, repeats):
		return "The changes above are new since then.\n"
	case r.regressions() > 0 || c.Regressions() == 0:
		return fmt.Sprintf("%d of %s changed, with %s.\n", c.Different, units.Plural(c.Same+c.Different, "run"), units.Plural(c.Regressions(), "regression"))
	default:
		return c.Brief(limit)
	}
}

// junit returns a test case for each configuration of each comparison, and one for the other findings.
func (r *report) junit() (string, error) {
	suite := changes.NewSuite("simulate nightly")
	problems := slices.Clone(r.problems)
	for _, x := range r.failed {
		problems = append(problems, "FAILED  "+r.job.command(x.Command))
	}
	suite.Stdout = strings.Join(slices.Concat(r.fixed, r.caveatSentences()), "\n")
	if r.first {
		suite.Stdout = r.verdict().heading + "\n" + suite.Stdout
	}
	suite.AddCheck("nightly", "checks and baseline", problems, r.withheld)
	for _, c := range r.comparisons {
		if c.ofBaseline {
			suite.Add("baseline", c.View, r.job.Exact)
		} else {
			suite.Add("previous night", c.View, false)
		}
	}
	return suite.XML()
}
