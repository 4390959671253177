package spec

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/settingtable"
)

// metadataFields returns the settings that describe the experiment as a whole, which a Run does not store. Of
// these, only "version" and settingtable.SweepRules affect the runs.
func metadataFields() []Field {
	metadata := func(f Field) Field {
		f.Group, f.Outside, f.About = groupMetadata, true, true
		f.set = func(_ *Run, s string) error {
			if f.Kind == KindChoice && !slices.Contains(f.Choices(), s) {
				return unknownName(f.Name, s, f.Choices())
			}
			if f.Name == figureWidthName {
				return checkFigureWidth(s)
			}
			if f.Name == rowsName {
				_, _, err := splitRow(s)
				return err
			}
			return nil
		}
		f.get = func(*Run) string { return "" }
		return f
	}
	return []Field{
		metadata(Field{Name: versionName, Kind: KindText, Default: currentRelease(), Want: "a version such as " + currentRelease(), Help: "the release whose defaults apply"}),
		metadata(Field{Name: "question", Kind: KindText, Want: "a question", Help: "question that the experiment answers, printed above the results"}),
		metadata(Field{Name: "source", Kind: KindText, Want: "a publication", Help: "publication that the experiment follows: author, title, year"}),
		metadata(Field{Name: "setup", Kind: KindText, Want: "a sentence or two", Help: "origin of the settings, and how they differ from the source"}),
		metadata(Field{Name: "answer", Kind: KindText, Want: "a sentence or two", Help: "recorded findings, and how they differ from the source; not printed with results, which may differ"}),
		metadata(Field{Name: togetherName, Kind: KindChoice, Choices: lockstepNames, Many: true, Help: "settings to sweep in lockstep (first values together, then second values, and so on) instead of as a cross product"}),
		metadata(rowsField()),
		metadata(Field{Name: conditionalName, Kind: KindText, Many: true, Want: conditionalSyntax, Help: "settings of only the runs that meet conditions, unless they are given for all runs"}),
		metadata(Field{Name: "figures", Kind: KindChoice, Choices: figureChoices, Many: true, Default: "throughput,aborts,latency,starvation,load-curve,latency-cdf,map", help: message.Sprintf("figures that %v writes, or none; for phases or faults, the default includes over-time", message.Option("out"))}),
		metadata(Field{Name: "metric", Kind: KindText, Want: "a metric such as p99", Help: "metric by which run and report rank the protocols, instead of throughput"}),
		metadata(Field{Name: "x", Kind: KindText, Want: "a swept setting or parameter", Help: "setting or parameter on the x-axis of the charts"}),
		metadata(Field{Name: "panels", Kind: KindText, Want: "a swept setting or parameter, or metric", Help: "setting or parameter whose values are the panels of one figure, or metric"}),
		metadata(Field{Name: "relative-to", Kind: KindText, Want: "the name of a row", Help: "row by whose values the charts and tables divide those of the others"}),
		metadata(Field{Name: "y-scale", Kind: KindChoice, Choices: oneOf("linear", "log"), Help: "scale of the metric's axis in the charts; by default it depends on the data"}),
		metadata(Field{Name: figureWidthName, Kind: KindText, Want: figureWidths, Help: "width of the figures, instead of 85mm, or 176mm with panels"}),
	}
}

const figureWidthName, figureWidths = "figure-width", "a width from 55mm to 300mm"

func checkFigureWidth(text string) error {
	if mm, err := strconv.ParseFloat(strings.TrimSuffix(text, "mm"), 64); err == nil && 55 <= mm && mm <= 300 {
		return nil
	}
	return fmt.Errorf("%s: %.80q is not allowed: want %s", figureWidthName, text, figureWidths)
}

const noFigures = "none"

func figureChoices() []string { return append(slices.Clone(settingtable.FigureKinds), noFigures) }

// Figures returns the kinds of chart to write to an output directory: those that the spec names, or else the default
// ones.
func (s *Spec) Figures() []string {
	kinds := s.Get("figures")
	if kinds == noFigures {
		return nil
	}
	if !s.given.has("figures") && s.needsTimeSeries() {
		kinds = "over-time," + kinds
	}
	return slices.DeleteFunc(strings.Split(kinds, ","), func(kind string) bool { return kind == noFigures })
}

// needsTimeSeries reports whether any run has phases or faults, whose course only a time series shows.
func (s *Spec) needsTimeSeries() bool {
	if !slices.ContainsFunc([]string{"fault", "crash", phasesName, rowsName, conditionalName}, s.given.has) {
		return false // No run has faults by default, and expanding a large sweep is slow.
	}
	runs, _ := s.Expand() // an invalid spec has no figures
	return slices.ContainsFunc(runs, func(r Run) bool { return changesOverTime(&r) || r.Faults().Any() })
}

const togetherName = "together"

// lockstepNames returns the names that the setting together accepts: the settings that can be swept,
// followed by the other workload parameters.
func lockstepNames() []string {
	var all []string
	for _, f := range newTable(timestampFields(), workloadFields(), clientFields(), retryFields(), clusterFields(), faultFields(), measureFields()) {
		if f.Many && !f.embedded && f.Name != "seed" {
			all = append(all, slices.Compact([]string{names.Shown(f.Name), f.Name})...)
		}
	}
	settings := len(all)
	for _, w := range workloadNames() {
		for _, p := range workloadParams(w) {
			if !slices.Contains(all, p.Name) {
				all = append(all, p.Name)
			}
		}
	}
	slices.Sort(all[settings:])
	return all
}

// assignmentKey returns the key in assignments of a setting or a workload parameter.
func assignmentKey(name string) string {
	if _, err := fieldNamed(name); err == nil {
		return name
	}
	return "workload-param." + name
}
