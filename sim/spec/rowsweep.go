package spec

import (
	"fmt"
	"slices"
	"strings"

	"interleave/sim/spec/provenance"
)

// rowSweep turns the sweep of a spec into the runs of its named rows.
type rowSweep struct {
	*sweep
	rows  []namedRow
	own   []Run          // the runs of the rows that have a sweep of their own
	rowOf map[string]int // the index of a run's row, by the run's command
	// lostTo maps the index of a row to that of another row which has taken some of its runs. A
	// run belongs to one row only.
	lostTo map[int]int
}

// newRowSweep parses the named rows of s. It returns nil if there are none.
func (s *Spec) newRowSweep() (*rowSweep, error) {
	s.rows, s.rowIndex = nil, provenance.Rows{}
	if !s.given.has(rowsName) {
		return nil, nil
	}
	rows, err := s.given.parseRows()
	if err != nil {
		return nil, err
	}
	if s.rows = s.dropOverriddenRows(rows); len(s.rows) == 0 {
		return nil, nil
	}
	entry := s.given[rowsName]
	entry.among = s.given.rowProtocols()
	s.given[rowsName] = entry
	s.rowIndex.ByCommand = map[string]int{}
	for _, row := range s.rows {
		if !row.selects() {
			s.rowIndex.Keys = append(s.rowIndex.Keys, sortedKeys(row.given)...)
		}
	}
	return &rowSweep{rows: s.rows, rowOf: s.rowIndex.ByCommand, lostTo: map[int]int{}}, nil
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
	hasRuns := map[string]bool{}
	for i := range s.runs {
		hasRuns[s.runs[i].Protocol] = true
	}
	for i := range s.rows {
		row := &s.rows[i]
		if row.selects() || !hasRuns[row.protocol.Name] {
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
		for _, text := range (usage{row.given, runs}).paramNotes() {
			s.notes.add("in the row " + row.name + ", " + text)
		}
		for j := range runs {
			command := runs[j].Command()
			if _, taken := s.rowOf[command]; !taken {
				s.own = append(s.own, runs[j])
			}
			s.claim(command, i)
		}
		if len(s.own) > s.limit {
			return s.tooMany()
		}
	}
	return nil
}

// claim gives a run to a row, unless an earlier row has it.
func (s *rowSweep) claim(command string, row int) {
	if other, taken := s.rowOf[command]; taken && other != row {
		s.lostTo[max(row, other)] = min(row, other)
		row = min(row, other)
	}
	s.rowOf[command] = row
}

// selected returns the runs of all rows. If none of a protocol's runs belongs to a row, all of them are kept, so that
// flags can select protocols and settings that the rows do not mention.
func (s *rowSweep) selected() ([]Run, error) {
	tree := newRowTree(s.rows)
	runs := slices.DeleteFunc(s.runs, func(r Run) bool {
		command := r.Command()
		_, duplicate := s.rowOf[command]
		if i := s.selecting(tree.matching(&r)); i >= 0 {
			s.claim(command, i)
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

// selecting returns the index of the row that selects a run, of those that match it, or -1. It prefers the first one with
// the most values.
func (s *rowSweep) selecting(matching []int) int {
	if matching == nil {
		return -1
	}
	best := slices.MaxFunc(matching, func(a, b int) int { return len(s.rows[a].given) - len(s.rows[b].given) })
	for _, i := range matching {
		if i != best {
			s.lostTo[i] = best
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

// byKey returns the index of each run's row, by Run.ExperimentKey.
func (s *rowSweep) byKey(runs []Run) map[string]int {
	rows := map[string]int{}
	for i := range runs {
		if at := s.position(&runs[i]); at < len(s.rows) {
			rows[runs[i].ExperimentKey()] = at
		}
	}
	return rows
}

// notesOn names the rows that lack runs, unless flags chose other runs, and the settings that every row replaces.
func (s *rowSweep) notesOn(runs []Run) (texts []string) {
	ran := make([]bool, len(s.rows)+1)
	for i := range runs {
		ran[s.position(&runs[i])] = true
	}
	protocols := strings.Split(s.given.get("protocol"), ",")
	for i, row := range s.rows {
		byFlag := func(key string) bool { return s.given[s.given.keyFor(key)].source > s.given[rowsName].source }
		other, lost := s.lostTo[i]
		// If two rows divide two values between them, the setting is no dimension, and neither row has a gap.
		staysSwept := func(key string) bool { return len(s.given[s.given.keyFor(key)].values) > 2 }
		switch {
		case ran[i] && lost && slices.ContainsFunc(sortedKeys(s.rows[other].given), staysSwept):
			texts = append(texts, fmt.Sprintf("the row %s lacks the runs that it shares with the row %s", row.name, s.rows[other].name))
		case ran[i], byFlag("protocol"), slices.ContainsFunc(sortedKeys(row.given), byFlag):
		case !slices.Contains(protocols, row.protocol.Name):
			texts = append(texts, fmt.Sprintf("the row %s has no runs: protocol %s is not selected", row.name, row.protocol.Name))
		default:
			texts = append(texts, fmt.Sprintf("the row %s has no runs: they are excluded, or belong to another row", row.name))
		}
	}
	for _, key := range sortedKeys(s.given) {
		keeps := func(row namedRow) bool { return !slices.Contains(row.replaces, key) }
		if !ran[len(s.rows)] && !slices.ContainsFunc(s.rows, keeps) {
			texts = append(texts, s.given.describe(key)+" has no effect: every row sets "+key[strings.LastIndexByte(key, '.')+1:])
		}
	}
	return texts
}
