package changes

import (
	"io"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
)

// View presents a comparison in the output of a command.
type View struct {
	*regress.Report
	prose.Printer
	named int // the number of configurations that a sentence names; 0 for the default
}

// ForCompare presents a comparison as simulate compare does, for writing to w.
func ForCompare(rep *regress.Report, w io.Writer, width int) View {
	p := prose.For(w, width)
	context := suggest.Context{Command: suggest.Compare, Program: p.Suggest.Program}
	if rep.Speed != nil {
		context.Command = suggest.ComparePrograms
	} else if slices.ContainsFunc(rep.Runs, runset.IsMeasured) {
		context.Command = suggest.CompareMeasured
	}
	return View{Report: rep, Printer: prose.Printer{Width: width, Style: p.Style, Suggest: context}}
}

// Text returns the whole report for a terminal.
func (v View) Text() string {
	var b strings.Builder
	b.WriteString(v.Introduction())
	if v.Different > 0 {
		b.WriteString("\n" + v.Titled(tableHeading(v.Report), changeTable(v.Report, v.Style)) + "\n")
	}
	for _, f := range v.describeFindings(v.Findings, v.doubts()) {
		b.WriteString(v.Wrap(v.Style.Bad(f.heading())+"  "+f.run+f.what) + v.explanation(f))
	}
	if len(v.Findings)+len(v.doubts()) > 0 && v.Different > 0 {
		b.WriteString("\n")
	}
	b.WriteString(v.paragraphs(v.certainty()))
	for _, f := range v.allMissing() {
		b.WriteString(v.Wrap(v.Style.Bad(f.heading())+"  "+f.run+f.what) + v.explanation(f))
	}
	return b.String()
}

// paragraphs wraps each text that is not empty.
func (v View) paragraphs(texts []string) (wrapped string) {
	for _, text := range texts {
		if text != "" {
			wrapped += v.Wrap(text)
		}
	}
	return wrapped
}

// explanation returns the lines below the heading of a finding.
func (v View) explanation(f findingText) (text string) {
	for line := range strings.Lines(f.why) {
		text += prose.Wrap("  "+strings.TrimSpace(line), min(v.Width, prose.MaxWidth), "    ") + "\n"
	}
	if f.command != "" {
		text += "  reproduce: " + f.command + "\n"
	}
	return text
}

// introduction states how the two sides differ in their programs and settings, and how many runs are
// identical. Critical findings come first.
func (v View) introduction() []string {
	rep := v.Report
	lines, _ := v.Qualifications().Lines(finding.Warning)
	if old, new := rep.Commits[0], rep.Commits[1]; old != new && old != "" && new != "" {
		lines = append(lines, "commits: "+shortCommit(old)+" → "+shortCommit(new))
	}
	if rep.Settings != nil {
		lines = append(lines, "settings that differ: "+Settings(rep))
	}
	if versions := "The results are from versions " + rep.Versions[0] + " and " + rep.Versions[1] + " of Interleave"; rep.OtherModel {
		lines = append(lines, versions+", whose models or defaults differ for these runs (see CHANGELOG.md).")
	} else if !rep.Comparable() {
		lines = append(lines, versions+".")
	}
	if rep.Added > 0 {
		lines = append(lines, "only in the new results: "+units.Quantity(uint64(rep.Added), "run", "runs"))
	}
	if rep.Independent {
		lines = append(lines, "Without a seed in common, the tests are unpaired.")
	}
	if rep.ValuesDiffer > 0 {
		lines = append(lines, "Written values differ in "+units.Quantity(uint64(rep.ValuesDiffer), "run", "runs")+" with otherwise identical events.")
	}
	if rep.ValuesUnknown > 0 {
		lines = append(lines, "Written values were not compared for "+units.Quantity(uint64(rep.ValuesUnknown), "run", "runs")+": older results have no value digest.")
	}
	all := units.Quantity(uint64(rep.Same+rep.Different), "run", "runs")
	switch {
	case rep.Same+rep.Different == 0: // every search for a peak has failed
	case rep.Different == 0:
		lines = append(lines, all+", identical to the baseline")
	case rep.Same == 0:
		lines = append(lines, all+", none identical to the baseline")
	default:
		lines = append(lines, units.Count(uint64(rep.Same))+" of "+all+" identical to the baseline")
	}
	if rep.Speed != nil && !rep.Slower() {
		lines = append(lines, "Simulator speed: "+Speed(rep.Speed))
	}
	return lines
}

// shortCommit abbreviates a commit hash to 12 digits, and keeps any remark that follows it.
func shortCommit(name string) string {
	hash, rest, _ := strings.Cut(name, ", ")
	return strings.TrimSuffix(hash[:min(len(hash), 12)]+", "+rest, ", ")
}

// tableHeading returns the heading of the table of changes.
func tableHeading(rep *regress.Report) string {
	return "Changes (tolerance " + rep.Tolerance.String() + "; CI: confidence interval; pp: percentage points)"
}

// certainty states the losses that do not affect the verdict, and the significance level and the power of the tests.
func (v View) certainty() []string {
	_, warnings := v.Qualifications().Lines(finding.Warning)
	lines := append(v.loadChanges(len(v.Changed)), warnings...)
	lines = append(lines, v.allowanceNote(), v.ToleratedLosses(), v.noRegression())
	if v.Tests > 0 {
		families := units.Quantity(uint64(v.Tests), "test", "tests")
		if v.NamedTests > 0 {
			families += ", and separately for " + units.Quantity(uint64(v.NamedTests), "test", "tests") + " of the added metrics"
		}
		lines = append(lines, "Significance: 1% level, Holm-corrected for "+families+". The CIs are uncorrected.")
	}
	return slices.DeleteFunc(append(lines, v.measuredPower()), func(l string) bool { return l == "" })
}

// noRegression returns the conclusion for changed runs without a finding, and otherwise "".
func (v View) noRegression() string {
	switch {
	case v.Different == 0, v.Worse(), v.Inconclusive(), v.Withheld != nil:
		return ""
	case v.Tests+v.NamedTests == 0:
		return "No metric could be tested, but none is worse by more than the " + v.Tolerance.String() + " tolerance."
	}
	text := "No statistically significant regression beyond the " + v.Tolerance.String() + " tolerance."
	if v.NamedTests > 0 && v.Tolerance.Named != nil {
		text += " Added metrics: " + listMetrics(v.Tolerance.Named) + "."
	}
	return text
}

// remedy says why the changes are not confirmed, and what to rerun to confirm or rule them out.
func (v View) remedy(changes []*regress.Change) string {
	switch {
	case v.OtherModel && v.Suggest.Command == suggest.Nightly:
		return "The model may be the cause."
	case v.OtherModel:
		return "The model may be the cause; rerun the baseline with the new version."
	case !slices.ContainsFunc(changes, func(c *regress.Change) bool { return !c.ExplainedByLoad() }):
		return "Noise in the search for the peak may explain this; compare at a fixed number of clients."
	}
	have, want, longer := 0, 0, ""
	for _, c := range changes {
		have, want = max(have, c.Seeds), max(want, c.RequiredSeeds(v.Tests))
		if c.FewCommits {
			longer = "longer runs and "
		}
	}
	text := "Inconclusive with " + units.Quantity(uint64(have), "seed", "seeds") + "; use " + longer + v.seeds(want)
	if slices.ContainsFunc(changes, (*regress.Change).RestsOnOneElection) {
		text = "Another election may take twice as long. " + text
	}
	if v.Suggest.Command == suggest.Nightly { // The baseline would take tonight's results for the added seeds.
		text += ", and accept a night without the change first"
	}
	return text + "."
}

// seeds says how to run on n seeds.
func (v View) seeds(n int) string { return v.Suggest.Setting("seed", "1.."+strconv.Itoa(n)) }

// NotTested names the metrics that the user has named, but that no run has. It returns "" if there are none.
func NotTested(metrics []metric.Metric) string {
	if len(metrics) == 0 {
		return ""
	}
	return "Not tested, because no run has a value: " + listMetrics(metrics) + "."
}

func listMetrics(metrics []metric.Metric) string {
	names := make([]string, len(metrics))
	for i, m := range metrics {
		names[i] = input.Printable(m.String())
	}
	return strings.Join(names, ", ")
}
