package spec

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/webcore"
)

// rowSweep turns the sweep of a spec into the runs of its named rows.
type rowSweep struct {
	*sweep
	rows  []namedRow
	own   []Run          // the runs of the rows that have a sweep of their own
	rowOf map[string]int // the index of a run's row, by the run's command
}

// newRowSweep parses the named rows of s. It returns nil if there are none.
func (s *Spec) newRowSweep() (*rowSweep, error) {
	s.rows, s.rowOf = nil, nil
	if !s.given.has(rowsName) {
		return nil, nil
	}
	if webcore.Enabled {
		return nil, webcore.Exit()
	}
	rows, err := s.given.parseRows()
	if s.rows = s.dropOverriddenRows(rows); len(s.rows) == 0 {
		return nil, err
	}
	s.rowOf = map[string]int{}
	return &rowSweep{rows: s.rows, rowOf: s.rowOf}, nil
}

// expand returns the runs of the rows, given the expanded sweep of the spec. It rejects a setting of the spec that
// neither that sweep nor a row uses.
func (s *rowSweep) expand(w *sweep) ([]Run, error) {
	s.sweep = w
	if err := s.expandOwn(); err != nil {
		return nil, err
	}
	if err := (usage{w.given, append(w.runs, s.own...)}).check(); err != nil {
		return nil, err
	}
	return s.selected()
}

// expandOwn expands the rows that do not select from the spec's runs. A row of a protocol that the spec lacks has no runs.
func (s *rowSweep) expandOwn() error {
	for i := range s.rows {
		row := &s.rows[i]
		if row.selects || !anyRun(s.runs, func(r *Run) bool { return r.Protocol == row.protocol.Name }) {
			continue
		}
		own, err := newSweep(s.given.with(row), s.limit)
		if err != nil {
			return err
		}
		runs, err := own.expand()
		if err != nil {
			return err
		}
		for _, err := range (usage{row.given, runs}).unused() {
			return row.errorIn(err)
		}
		for j := range runs {
			if _, taken := s.rowOf[runs[j].Command()]; !taken {
				s.rowOf[runs[j].Command()], s.own = i, append(s.own, runs[j])
			}
		}
		if len(s.own) > s.limit {
			return s.tooMany()
		}
	}
	return nil
}

// selected returns the runs of all rows. If none of a protocol's runs belongs to a row, all of them are kept, so that
// flags can select protocols and settings that the rows do not mention.
func (s *rowSweep) selected() ([]Run, error) {
	runs := slices.DeleteFunc(s.runs, func(r Run) bool {
		command := r.Command()
		own, duplicate := s.rowOf[command]
		if i := s.selecting(&r); i >= 0 && (!duplicate || i < own) {
			s.rowOf[command] = i
		}
		return duplicate
	})
	runs = append(runs, s.own...)
	hasRow := map[string]bool{}
	for i := range runs {
		hasRow[runs[i].Protocol] = hasRow[runs[i].Protocol] || s.position(&runs[i]) < len(s.rows)
	}
	runs = slices.DeleteFunc(runs, func(r Run) bool { return hasRow[r.Protocol] && s.position(&r) == len(s.rows) })
	if len(runs) > s.limit {
		return nil, s.tooMany()
	}
	if s.own == nil {
		return runs, nil
	}
	// Differences are taken from the first run, which must therefore be that of the first row.
	byRow := make([][]Run, len(s.rows)+1)
	for i := range runs {
		at := s.position(&runs[i])
		byRow[at] = append(byRow[at], runs[i])
	}
	return slices.Concat(byRow...), nil
}

// selecting returns the index of the row that selects a run, or -1. Of several, it prefers the one with the most values.
func (s *rowSweep) selecting(r *Run) int {
	best := -1
	for i := range s.rows {
		if row := &s.rows[i]; row.selects && row.matches(r) && (best < 0 || len(row.given) > len(s.rows[best].given)) {
			best = i
		}
	}
	return best
}

// position returns the index of a run's row, or the number of rows if it has none.
func (s *rowSweep) position(r *Run) int {
	if i, ok := s.rowOf[r.Command()]; ok {
		return i
	}
	return len(s.rows)
}

// notesOn names the rows that have no run, unless flags chose other runs, and the settings that every row replaces.
func (s *rowSweep) notesOn(runs []Run) (texts []string) {
	ran := make([]bool, len(s.rows)+1)
	for i := range runs {
		ran[s.position(&runs[i])] = true
	}
	for i, row := range s.rows {
		byFlag := func(key string) bool { return s.given[s.given.keyFor(key)].source > s.given[rowsName].source }
		switch {
		case ran[i], byFlag("protocol"), slices.ContainsFunc(sortedKeys(row.given), byFlag):
		case !slices.Contains(s.protocols(), row.protocol.Name):
			texts = append(texts, fmt.Sprintf("the row %s has no runs: protocol %s is not selected", row.name, row.protocol.Name))
		default:
			texts = append(texts, fmt.Sprintf("the row %s has no runs: they are excluded, or belong to another row", row.name))
		}
	}
	for _, key := range sortedKeys(s.given) {
		keeps := func(row namedRow) bool {
			return !row.given.has(key) || row.selects || slices.Contains(s.given[key].values, row.given[key].values[0])
		}
		if !ran[len(s.rows)] && !slices.ContainsFunc(s.rows, keeps) {
			texts = append(texts, s.given.describe(key)+" has no effect: every row sets "+key[strings.LastIndexByte(key, '.')+1:])
		}
	}
	return texts
}

// protocols returns the protocols of the spec's sweep.
func (s *rowSweep) protocols() []string { return strings.Split(s.given.get("protocol"), ",") }
