package spec

import (
	"slices"
	"strings"

	"interleave/internal/render/chartkind"
)

// aboutFields say what a comparison is for. No run has them, and only together and rows affect
// which runs there are.
func aboutFields() []Field {
	about := func(f Field) Field {
		f.Group, f.Outside, f.About = groupAbout, true, true
		f.set = func(_ *Run, s string) error {
			if f.Kind == KindChoice && !slices.Contains(f.Choices(), s) {
				return unknownName(f.Name, s, f.Choices())
			}
			if f.Name == rowsName {
				_, err := parseRow(s)
				return err
			}
			return nil
		}
		f.get = func(*Run) string { return "" }
		return f
	}
	return []Field{
		about(Field{Name: versionName, Kind: KindText, Default: currentRelease(), Want: "a version such as " + currentRelease(), Help: "the release whose defaults apply"}),
		about(Field{Name: "question", Kind: KindText, Want: "a question", Help: "question that the experiment answers, printed above the results"}),
		about(Field{Name: "source", Kind: KindText, Want: "a publication", Help: "publication that the experiment follows: author, title, year"}),
		about(Field{Name: "setup", Kind: KindText, Want: "a sentence or two", Help: "origin of the settings, and how they differ from the source"}),
		about(Field{Name: "answer", Kind: KindText, Want: "a sentence or two", Help: "recorded findings, and how they differ from the source; not printed with results, which may differ"}),
		about(Field{Name: togetherName, Kind: KindChoice, Choices: mayGoTogether, Many: true, Help: "settings to sweep in lockstep (first values together, then second values, and so on) instead of as a cross product"}),
		about(rowsField()),
		about(Field{Name: "figures", Kind: KindChoice, Choices: figureChoices, Many: true, Default: "throughput,aborts,latency,starvation", Help: "figures that --out writes, or none"}),
	}
}

const noFigures = "none"

func figureChoices() []string { return append(chartkind.All(), noFigures) }

// Figures returns the kinds of chart that an output directory has. Up to 0.3.0 it had only those
// that the spec named.
func (s *Spec) Figures() []string {
	if !s.isGiven("figures") && s.atMost("0.3.0") {
		return nil
	}
	return slices.DeleteFunc(strings.Split(s.Get("figures"), ","), func(kind string) bool { return kind == noFigures })
}

const togetherName = "together"

// mayGoTogether are the names of the settings that take several values, and of the parameters
// that only workloads have.
func mayGoTogether() []string {
	var names []string
	for _, f := range withSeveral(timestampFields(), workloadFields(), clientFields(), retryFields(), clusterFields(), faultFields(), measureFields()) {
		if f.Many && !f.carried && f.Name != "seed" {
			names = append(names, f.Name)
		}
	}
	settings := len(names)
	for _, w := range workloadNames() {
		for _, p := range workloadParams(w) {
			if !slices.Contains(names, p.Name) {
				names = append(names, p.Name)
			}
		}
	}
	slices.Sort(names[settings:])
	return names
}

// givenUnder returns the key under which a setting's values are given, or a workload's parameter's.
func givenUnder(name string) string {
	if _, err := fieldNamed(name); err == nil {
		return name
	}
	return "workload-param." + name
}
