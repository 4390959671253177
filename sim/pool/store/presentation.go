package store

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"

	"interleave/internal/base/input"
	"interleave/internal/base/protofile"
	"interleave/internal/base/settingtable"
	"interleave/reports/render/export"
	"interleave/reports/render/namedrows"
	"interleave/reports/render/safecsv"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// Present returns the results of a directory as its command showed them, and a spec with their metric and layout. That is
// an empty one if dir has none.
//
// This program cannot expand every spec: a protocol may be in a file that is not loaded, or another release may have
// written it. DataFile then says which row each run has.
func Present(dir string, results []*result.Result, log io.Writer) ([]*result.Result, *spec.Spec) {
	if s := SpecIn(dir); s != nil {
		hasRules := slices.ContainsFunc(settingtable.SweepRules, func(name string) bool { return s.Texts(name) != nil })
		if !hasRules && !s.HasAutoSeeds() || namedrows.Any(results) { // A measurement has its rows.
			return results, s
		}
		if _, err := s.Expand(); err == nil {
			return NameRows(s, results), s
		}
	}
	text, _ := ReadText(filepath.Join(dir, SpecFile)) // A file of results has no spec.
	s, rows, err := spec.LoadPresentation(SpecFile, text)
	if err != nil || text == nil {
		return results, spec.New()
	}
	results = slices.Clone(results)
	for i, r := range results {
		results[i] = new(*r)
		results[i].AutoSeeds = s.HasAutoSeeds()
	}
	if rows != nil {
		results = inRowsOfData(dir, rows, results)
	}
	if rows != nil && !namedrows.Any(results) {
		fmt.Fprintf(log, "simulate: note: %s has no %s yet, so its rows have no names: finish its runs, or add --%s FILE\n",
			input.Printable(dir), DataFile, protofile.Flag)
	}
	return results, s
}

// inRowsOfData gives each result the row that it has in DataFile, and returns the results in the order of that file. rows
// has the definitions and colours.
func inRowsOfData(dir string, rows []namedrows.Row, results []*result.Result) (ordered []*result.Result) {
	text, _ := ReadBytes(filepath.Join(dir, DataFile)) // An unfinished directory has none.
	in := csv.NewReader(bytes.NewReader(text))
	heads, _ := in.Read()
	name := slices.Index(heads, export.RowColumns[0])
	position, settings := slices.Index(heads, export.RowColumns[1]), export.SettingColumns(heads)
	if name < 0 || position < 0 {
		return results
	}
	keyOf := func(cell func(column int) string) (key string) {
		for _, column := range settings {
			key += cell(column) + "\x00"
		}
		return key
	}
	unnamed := map[string]*result.Result{}
	for _, r := range results {
		unnamed[keyOf(func(column int) string { return safecsv.Cell(r.ExactSetting(heads[column])) })] = r
	}
	placed := map[*result.Result]bool{}
	for line, err := in.Read(); err == nil; line, err = in.Read() {
		r := unnamed[keyOf(func(column int) string { return line[column] })]
		if r == nil || placed[r] {
			continue
		}
		placed[r], ordered = true, append(ordered, r)
		at := slices.IndexFunc(rows, func(row namedrows.Row) bool { return safecsv.Cell(row.Name) == line[name] })
		n, _ := strconv.Atoi(line[position])
		if 0 < n && n <= len(rows) && (at < 0 || rows[n-1].Name == rows[at].Name) { // It was renamed since, or shares its name.
			at = n - 1
		}
		if at >= 0 {
			r.Row = rows[at].At(at)
		}
	}
	return append(ordered, slices.DeleteFunc(results, func(r *result.Result) bool { return placed[r] })...)
}
