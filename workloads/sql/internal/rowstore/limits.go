package rowstore

import (
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// Resource limits. They are fixed, so that a statement has the same outcome on every machine.
const (
	MaxExamined = 10_000_000  // rows that one statement examines
	MaxAudited  = 200_000_000 // rows that a query on the initial or final state examines, such as --invariant
	// MaxMemory limits the bytes (estimated) of the stored rows, and of a statement's result, sort, grouping, writes or
	// computed text, each. Each has its own Usage.
	MaxMemory    = 512 << 20
	MaxValue     = 16 << 20 // bytes of a computed string
	MaxColumns   = 1600     // columns of a table (as in PostgreSQL)
	MaxFromItems = 60       // tables in a FROM clause
)

// CheckExamined raises an error if a statement examines more rows than its limit.
func CheckExamined(rows, limit int64) {
	if rows > limit {
		diag.Raise(diag.LimitExceeded, "the statement examines more than the limit of %d rows", limit)
	}
}

// Usage estimates the memory of a growing set of rows or strings.
type Usage struct{ items, bytes int64 }

// Add counts one item. If the final number of items is known, it extrapolates from the first ones,
// so that an oversized statement fails before it has allocated the memory.
func (u *Usage) Add(what string, bytes, expected int64) {
	const sample = 64
	u.items++
	u.bytes += bytes
	if u.bytes > MaxMemory || u.items == sample && u.bytes/sample*expected > MaxMemory {
		diag.Raise(diag.LimitExceeded, "%s need more than the limit of %d MiB", what, MaxMemory>>20)
	}
}

// RowBytes estimates the memory of a row: perColumn for each value, plus the length of its strings.
func RowBytes(row []value.Value, perColumn int) int64 {
	n := perColumn * len(row)
	for i := range row {
		n += len(row[i].Text())
	}
	return int64(n)
}

const EntryBytes = 48 // the estimated memory of one key in a Memory
