package exec

import (
	"cmp"
	"slices"
	"strings"

	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// unionRows yields the rows of a union, and reports false if yield has stopped it. wanted is as for Query.
// Whether LIMIT saves reads and locks depends on the engine's UnionBuffer:
//
//	PostgreSQL, SQLite  stop early, but first read all arms from which they remove duplicates
//	MySQL               stops early
//	MariaDB             reads all arms
func (r *Reader) unionRows(u *plan.Union, outer *expr.Frame, wanted int, yield func([]value.Value) bool) bool {
	buffered, sorts := r.run.engine.UnionBuffer(u)
	var rows [][]value.Value
	var held RowBuffer
	seen, more := map[string]int{}, true
	for i := 0; more && i < len(u.Arms); i++ {
		enough := wanted
		if i < max(buffered, u.Distinct) {
			enough = 0
		}
		r.Query(u.Arms[i], outer, enough, func(f *expr.Frame, row []value.Value) bool {
			if row = convertUnionRow(u, row); i < max(buffered, u.Distinct) {
				held.hold(f, row)
			}
			if i < u.Distinct {
				key := unionKey(u, row)
				if at, ok := seen[key]; ok {
					if r.run.Rules.UnionKeepsLast {
						rows[at] = row
					}
					return true
				}
				seen[key] = len(rows)
			}
			if i < buffered {
				rows = append(rows, row)
			} else {
				more = yield(row)
			}
			return more
		})
		if i == buffered-1 {
			if sorts {
				slices.SortStableFunc(rows, func(a, b []value.Value) int { return compareUnionRows(u, a, b, r.run.semantics.NullsSortFirst) })
			}
			more = !slices.ContainsFunc(rows, func(row []value.Value) bool { return !yield(row) })
		}
	}
	return more
}

func convertUnionRow(u *plan.Union, row []value.Value) []value.Value {
	converted := make([]value.Value, len(row))
	for i, v := range row {
		converted[i] = convertUnionValue(&u.Columns[i], v)
	}
	return converted
}

// unionKey returns a key that is equal for duplicate rows. Nulls are equal to each other, and so are 1 and
// 1.0.
func unionKey(u *plan.Union, row []value.Value) string {
	key := make([]value.Value, len(row))
	for i, v := range row {
		switch key[i] = u.Columns[i].Fold.Fold(v); {
		case v.Kind() == value.Interval:
			key[i] = value.NewInt(value.IntervalMicros(v))
		case v.Kind() == value.Numeric && value.ScaleOf(v) > 0:
			key[i] = value.NewText(strings.TrimSuffix(strings.TrimRight(v.String(), "0"), "."))
		case value.IsNumber(v.Kind()):
			key[i] = value.NewText(v.String())
		}
	}
	return value.RowKey(key)
}

// compareUnionRows gives the order in which PostgreSQL and SQLite return distinct rows if they sort them.
func compareUnionRows(u *plan.Union, a, b []value.Value, nullFirst bool) int {
	for i, col := range u.Columns {
		if c := (plan.SortKey{NullsFirst: nullFirst}).Compare(col.Fold.Fold(a[i]), col.Fold.Fold(b[i])); c != 0 {
			return c
		}
	}
	return 0
}

func convertUnionValue(col *plan.UnionColumn, v value.Value) value.Value {
	if v.Kind() == value.Text || v.Kind() < col.Kind { // a script variable may have a wider kind, which is kept
		v = value.Convert(v, cmp.Or(col.Kind, v.Kind()), col.Kind.String())
	}
	return col.Time.Convert(value.PadScale(v, col.Scale))
}
