package search

import (
	"slices"
	"strings"

	"interleave/sim/pool/seeds"
	"interleave/sim/spec"
)

// Row is one configuration of a sweep, with the swept settings that set it apart from the others.
type Row struct {
	Runs []spec.Run // They differ only in their seed.
	// Design has the settings that are compared, as the protocol is. Conditions has those under which they are compared.
	Design, Conditions []Setting
}

// Setting is the value of a swept setting. The value of param or workload-param has a line for each parameter.
type Setting struct{ Name, Value string }

// Rows returns the rows of the runs of s, in order. isDesign says which settings belong to a row's design.
func Rows(s *spec.Spec, runs []spec.Run, isDesign func(setting string) bool) []Row {
	var rows []Row
	for _, group := range seeds.Group(runs) {
		rows = append(rows, Row{Runs: group})
	}
	conditional := s.Provenance().Conditional
	for _, name := range spec.RunSettings() {
		byRows := s.Provenance().Rows.Set(name)
		if name == "protocol" || name == "seed" || s.Texts(name) == nil && !byRows && name != "distribution" { // whose default is a list
			continue
		}
		valueIn := func(r *spec.Run) string { // without the parameters that only follow from other settings
			return strings.Join(slices.DeleteFunc(strings.Split(r.Get(name), "\n"), func(line string) bool {
				param, _, isPair := strings.Cut(line, "=")
				return isPair && !byRows && slices.Contains(conditional, param)
			}), "\n")
		}
		swept := protocolsThatSweep(rows, valueIn)
		for i := range rows {
			row, r := &rows[i], &rows[i].Runs[0]
			switch setting := (Setting{name, valueIn(r)}); {
			case len(swept) == 0, setting.Value == "", name == "param" && !swept[r.Protocol]: // parameters belong to one protocol
			case isDesign(name), byRows:
				row.Design = append(row.Design, setting)
			default:
				row.Conditions = append(row.Conditions, setting)
			}
		}
	}
	return rows
}

// protocolsThatSweep returns the protocols whose rows have several values of a setting.
func protocolsThatSweep(rows []Row, valueIn func(*spec.Run) string) map[string]bool {
	first, swept := map[string]string{}, map[string]bool{}
	for _, row := range rows {
		r := &row.Runs[0]
		if value, seen := first[r.Protocol]; !seen {
			first[r.Protocol] = valueIn(r)
		} else if value != valueIn(r) {
			swept[r.Protocol] = true
		}
	}
	return swept
}

// Scenarios groups the rows that have the same conditions, in order.
func Scenarios(rows []Row) (scenarios [][]Row) {
	for _, row := range rows {
		at := slices.IndexFunc(scenarios, func(other []Row) bool { return slices.Equal(other[0].Conditions, row.Conditions) })
		if at < 0 {
			at, scenarios = len(scenarios), append(scenarios, nil)
		}
		scenarios[at] = append(scenarios[at], row)
	}
	return scenarios
}

// Name returns the protocol and the design, as in "2pl victim=oldest retry=fixed".
func (r Row) Name() string {
	return strings.Join(append([]string{r.Runs[0].Protocol}, r.describe(r.Design, "=")...), " ")
}

// Scenario returns the conditions, as in "theta 0.9, warehouses=4".
func (r Row) Scenario() string { return strings.Join(r.describe(r.Conditions, " "), ", ") }

func (r Row) describe(settings []Setting, separator string) (texts []string) {
	for _, s := range settings {
		if s.Name == "param" || s.Name == "workload-param" {
			texts = append(texts, strings.Split(strings.ReplaceAll(s.Value, r.Runs[0].Protocol+".", ""), "\n")...)
		} else {
			texts = append(texts, s.Name+separator+s.Value)
		}
	}
	return texts
}
