package calibrate

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/sheet"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// namedRows are the variants of protocols that the spec file names. A table may use such a name wherever it may name a
// protocol. The measurement is then predicted by a spec that has only this row.
type namedRows []result.Row

func (s Source) namedRows() namedRows {
	loaded, err := s.load(s.Flags)
	if err != nil {
		return nil // rowsOf reports the error
	}
	return loaded.Rows()
}

func protocolOf(r result.Row) string {
	p, _ := spec.ProtocolNamed(strings.Fields(r.Definition)[0]) // the spec has validated it
	return p.Name
}

// spelled returns the name of the row that the words spell, or "". protocol is the one that they also spell, or "". The row
// takes precedence over it only if the case matches too, and if the protocol would not select just that row.
func (rows namedRows) spelled(w words, protocol string) (name string) {
	for _, r := range rows {
		own := wordsOf(r.Name)
		if w == nil || own.key() != w.key() {
			continue
		}
		isOnlyRow := !slices.ContainsFunc(rows, func(o result.Row) bool { return (protocolOf(o) == protocol) != (o == r) })
		if slices.Equal(own, w) && !isOnlyRow {
			return r.Name
		}
		if protocol == "" {
			name = r.Name
		}
	}
	return name
}

// selecting returns the settings that select the row with a name, or nil if there is none.
func (rows namedRows) selecting(name string) (s Settings) {
	if i := slices.IndexFunc(rows, func(r result.Row) bool { return r.Name == name }); i >= 0 {
		s.Add(protocolName, protocolOf(rows[i]))
		s.Add(rowsName, name+" = "+rows[i].Definition)
	}
	return s
}

// rowIn returns the settings that select the named row in a cell of a column, or nil.
func (v *vocabulary) rowIn(cell string, c *column) Settings {
	w, protocol := wordsOf(cell), ""
	switch c.setting.Setting {
	case protocolName:
		protocol = v.protocols[w.key()]
	case rowsName:
	default:
		return nil
	}
	if exact := v.rows.selecting(cell); exact != nil && protocol == "" { // Names may differ only in their punctuation.
		return exact
	}
	return v.rows.selecting(v.rows.spelled(w, protocol))
}

// rowColumn is the meaning of a column that has only names of rows.
var rowColumn = column{role: settingColumn, setting: spec.Change{Setting: rowsName}, renamed: true}

// hasRowNames reports whether each cell of the column at position i is the name of a row.
func (h *header) hasRowNames(i int) bool {
	return h.vocabulary.rows != nil && !slices.ContainsFunc(h.cells.Rows, func(r sheet.Row) bool { return h.vocabulary.rowIn(r.Cells[i], &rowColumn) == nil })
}

// add gives a measurement the settings of a cell. It refuses a protocol that contradicts a named row.
func (m *measurement) add(settings Settings) error {
	merged := m.settings.overriddenBy(settings)
	for _, c := range m.settings {
		if c.Setting == protocolName && merged.has(rowsName) && !slices.Contains(merged, c) {
			return fmt.Errorf("an earlier column gives the protocol %s: want a named row and a protocol that agree", c.Value)
		}
	}
	m.settings = merged
	return nil
}

// rowName returns the name of the row that the settings select, or "".
func (s Settings) rowName() (name string) {
	for _, c := range s {
		if c.Setting == rowsName {
			name, _, _ = strings.Cut(c.Value, " = ")
		}
	}
	return name
}
