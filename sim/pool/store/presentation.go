package store

import (
	"bytes"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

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
// written it. DataFile then says which row each run has, and in which order the runs were.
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
	} else {
		sortAsInData(dir, results)
	}
	if rows != nil && !namedrows.Any(results) {
		fmt.Fprintf(log, "simulate: note: %s has no %s yet, so its rows have no names: finish its runs, or add --%s FILE\n",
			input.Printable(dir), DataFile, protofile.Flag)
	}
	return results, s
}

// sortAsInData puts the results in the order of DataFile. Those that it lacks come last.
func sortAsInData(dir string, results []*result.Result) {
	text, _ := ReadBytes(filepath.Join(dir, DataFile)) // An unfinished directory has none.
	lines := export.ReadRuns(bytes.NewReader(text))
	withThroughput := map[float64][]int{} // the indexes of lines
	for i, line := range lines {
		withThroughput[line.Throughput] = append(withThroughput[line.Throughput], i)
	}
	place := func(r *result.Result) int {
		for _, i := range withThroughput[r.Throughput] {
			if lines[i].Describes(r) {
				return i
			}
		}
		return len(lines)
	}
	slices.SortStableFunc(results, func(a, b *result.Result) int { return place(a) - place(b) })
}

// inRowsOfData gives each result the row that it has in DataFile, and returns the results in the order of that file. rows
// has the definitions and colours.
func inRowsOfData(dir string, rows []result.Row, results []*result.Result) (ordered []*result.Result) {
	text, _ := ReadBytes(filepath.Join(dir, DataFile)) // An unfinished directory has none.
	unplaced := map[float64][]*result.Result{}         // by throughput
	for _, r := range results {
		unplaced[r.Throughput] = append(unplaced[r.Throughput], r)
	}
	for _, line := range export.ReadRuns(bytes.NewReader(text)) {
		candidates := slices.DeleteFunc(slices.Clone(unplaced[line.Throughput]), func(r *result.Result) bool { return !line.Describes(r) })
		at := slices.IndexFunc(rows, func(row result.Row) bool { return safecsv.Cell(row.Name) == line.Row })
		if n := line.Position; 0 < n && n <= len(rows) && (at < 0 || rows[n-1].Name == rows[at].Name) { // It was renamed since, or shares its name.
			at = n - 1
		}
		if at < 0 || len(candidates) == 0 {
			continue
		}
		// A parameter that differs only between rows has no column, and may leave the throughput as it is.
		r := slices.MaxFunc(candidates, func(a, b *result.Result) int { return likeness(rows[at], a) - likeness(rows[at], b) })
		r.Row, ordered = new(rows[at]), append(ordered, r)
		unplaced[r.Throughput] = slices.DeleteFunc(unplaced[r.Throughput], func(o *result.Result) bool { return o == r })
	}
	return append(ordered, slices.DeleteFunc(results, func(r *result.Result) bool { return r.Row != nil })...)
}

// likeness is highest for the run that was given the parameters of a row, and no others.
func likeness(row result.Row, r *result.Result) (score int) {
	for _, name := range r.Params("param") {
		short := strings.TrimPrefix(name, r.Protocol()+".")
		if strings.Contains(row.Definition+" ", short+"="+r.Setting(name)+" ") {
			score++
		} else {
			score--
		}
	}
	return score
}
