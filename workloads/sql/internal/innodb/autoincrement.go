package innodb

import (
	"slices"

	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// reservedIDs holds the AUTO_INCREMENT values that a statement has reserved but not used. The server reserves one
// value for each row of VALUES, or batches of doubling size for a SELECT, and discards the unused values.
type reservedIDs struct {
	unused []int64
	batch  int
}

// assignAutoIncrement replaces a null or 0 in an AUTO_INCREMENT column, and returns the new value.
func (w *writer) assignAutoIncrement(m *plan.Write, row []value.Value) int64 {
	at := slices.IndexFunc(m.Table.Columns, func(c catalog.Column) bool { return c.AutoIncrement })
	if at < 0 {
		return 0
	}
	col, ids := &m.Table.Columns[at], &w.reserved
	if n := row[at].Int(); n != 0 {
		ids.unused = slices.DeleteFunc(ids.unused, func(id int64) bool { return id <= n })
		m.Table.AdvanceAutoIncrement(row)
		return 0
	}
	if len(ids.unused) == 0 {
		n := max(min(2*ids.batch, 1<<16-1), 1)
		if m.Rows != nil && ids.batch == 0 {
			n = len(m.Rows)
		}
		for ids.batch = n; n > 0; n-- {
			ids.unused = append(ids.unused, w.run.Session.NextValue(col.Sequence))
		}
	}
	row[at], ids.unused = col.Type.Coerce(value.NewInt(ids.unused[0])), ids.unused[1:]
	return row[at].Int()
}

// giveBack returns the AUTO_INCREMENT value of a row that was not inserted, so that the statement's next row uses it.
func (ids *reservedIDs) giveBack(id int64) {
	if id != 0 {
		ids.unused = slices.Insert(ids.unused, 0, id)
	}
}
