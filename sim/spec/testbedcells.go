package spec

import (
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/sim/spec/testbed"
)

// A cell is one combination of the swept values other than the seed, with its own conversion of a testbed's configuration.
type cell struct {
	at    point       // the values that are swept, or that a named row sets
	flags assignments // those that would run the cell alone

	config    *testbed.Config
	converted assignments

	// resolveCell sets these.
	dropped assignments // converted settings that conflict with others
	runs    []Run
}

// testbedCells returns the cells of the spec's sweep and of its named rows.
func (s *Spec) testbedCells(file *testbed.File) (cells []*cell, _ error) {
	rows, err := s.given.parseRows()
	if err != nil {
		return nil, err
	}
	flags := maps.Clone(s.given)
	if !flags.has("protocol") && (rows != nil || !file.HasProtocol()) {
		flags["protocol"] = assignment{values: flags.valuesOf("protocol"), source: fromCaller}
	}
	delete(flags, rowsName)
	delete(flags, togetherName)
	keys := slices.DeleteFunc(sortedKeys(flags), func(key string) bool {
		f, err := fieldNamed(key)
		return len(flags[key].values) == 1 || key == "seed" || err == nil && f.Outside
	})
	sweeps := []assignments{flags}
	for i := range rows {
		sweeps = append(sweeps, flags.with(&rows[i]))
		keys = append(keys, sortedKeys(rows[i].given)...)
	}
	keys = slices.Compact(slices.Sorted(slices.Values(keys)))
	for _, given := range sweeps {
		w, err := newSweep(given, s.MaxRuns)
		if err != nil {
			return nil, err
		}
		points, err := w.points(keys)
		if err != nil || w.minRuns() > w.limit || len(cells) > maxRuns {
			return nil, w.tooMany()
		}
		for _, p := range points {
			c := &cell{at: p, flags: maps.Clone(given)}
			for _, key := range keys {
				if given.has(key) {
					c.flags[key] = assignment{values: []string{p[key]}, source: given[key].source}
				}
			}
			cells = append(cells, c)
		}
	}
	return cells, nil
}

// value returns the converted value of a key, or "".
func (c *cell) value(key string) string { return strings.Join(c.converted[key].values, ",") }

// ignores reports whether a converted value of the key would make no difference to the cell.
func (c *cell) ignores(key string) bool {
	return !c.converted.has(key) && (c.flags.has(key) || !anyRun(c.runs, func(r *Run) bool {
		uses, _ := hasValue(r, key, "")
		return uses && !isFixed(r, key) || key == "requests" || key == "duration" // either excludes the other
	}))
}

// mergeCells adds the converted settings of all cells to s. name is that of the file.
func (s *Spec) mergeCells(name string, cells []*cell) {
	converted, dropped := assignments{}, assignments{}
	for _, c := range cells {
		maps.Copy(converted, c.converted)
		maps.Copy(dropped, c.dropped)
	}
	varying := map[string][]*cell{}
	for _, key := range sortedKeys(converted) {
		affected := slices.DeleteFunc(slices.Clone(cells), func(c *cell) bool { return c.ignores(key) })
		if determine(nil, key, affected) {
			s.given[key] = converted[key]
		} else {
			varying[key] = affected
		}
	}
	var all conditionals
	index := map[string]int{} // in all, by the conditions
	for _, key := range sortedKeys(varying) {
		causes := causesOf(key, varying[key])
		for _, c := range varying[key] {
			if !c.converted.has(key) {
				continue
			}
			when := point{}
			for _, cause := range causes {
				if when[cause] = c.at[cause]; when[cause] == "" { // Only other rows set it, so the file's value applies.
					when[cause] = s.given.valuesOf(cause)[0]
				}
			}
			text := when.text(causes)
			if _, known := index[text]; !known {
				index[text] = len(all)
				all = append(all, conditional{when, assignments{}})
			}
			all[index[text]].then[key] = c.converted[key]
		}
	}
	for _, key := range sortedKeys(dropped) {
		if !converted.has(key) {
			s.notes.addf("ignoring %s from the %v: it conflicts with the other settings", dropped.describe(key), fromTestbed)
		}
	}
	if all != nil {
		s.given.setConditionals(all, fromTestbed)
		s.noteConditionals(name, all)
	}
}

// noteConditionals shows how the conversions differ, since the rows of the report do not.
func (s *Spec) noteConditionals(name string, all conditionals) {
	const most = 4
	var texts []message.Message
	for _, c := range all[:min(len(all), most)] {
		texts = append(texts, message.Text(c.String()))
	}
	if len(all) > most {
		texts = append(texts, message.Sprintf("and %d more (%v shows them)", len(all)-most, message.Option("print-spec")))
	}
	s.notes.addf("%s: converted for each row: %v", name, message.Join(texts, "; "))
}

// causesOf returns a minimal set of the cells' swept keys that determines the converted value of a key.
func causesOf(key string, cells []*cell) []string {
	causes := sortedKeys(cells[0].at)
	for i := len(causes) - 1; i >= 0; i-- {
		if fewer := slices.Concat(causes[:i], causes[i+1:]); determine(fewer, key, cells) {
			causes = fewer
		}
	}
	return causes
}

// determine reports whether the cells that agree on the causes also agree on the converted value of a key.
func determine(causes []string, key string, cells []*cell) bool {
	values := map[string]string{}
	for _, c := range cells {
		at := c.at.text(causes)
		if value, seen := values[at]; seen && value != c.value(key) {
			return false
		}
		values[at] = c.value(key)
	}
	return true
}
