package catalog

import (
	"fmt"
	"strings"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// Catalog holds the definitions of a database and its initial rows.
//
// Each table and each index has its own key range. An index entry is a row whose value is the key of a table row.
// See Index for the layout of the keys within a range.
type Catalog struct {
	Tables    []*Table // in order of creation
	Ranges    []rangeOwner
	Sequences map[string]*Sequence
	Declared  declarations

	Records      value.RecordHeap
	Rows         rowstore.Memory // the initial rows
	Generated    []GeneratedRows
	InitialBytes rowstore.Usage // memory of the initial rows

	Semantics *expr.Semantics // of the schema's dialect
	Times     value.TimeMode
	// NewEnv returns an environment for evaluating constraints outside any transaction.
	NewEnv func() expr.Env
}

// SetSemantics selects the value semantics of the schema's dialect.
func (d *Catalog) SetSemantics(s *expr.Semantics) { d.Semantics, d.Times.Verbatim = s, s.TextTimes }

// rangeOwner says what a key range contains: the rows of a table, or the entries of an index.
type rangeOwner struct {
	Table *Table
	Index *Index // nil for the rows of the table
	// ManyDeleted is set once a scan of the range has returned many tombstones; see exec.Accessor.Scan.
	ManyDeleted bool
}

// Table returns the table with the given name, or nil.
func (d *Catalog) Table(name string) *Table {
	for _, t := range d.Tables {
		if t.Name == name {
			return t
		}
	}
	return nil
}

// Spelling implements sqlgrammar.Catalog. It prefers an exact match, which matters if a schema in PostgreSQL
// syntax has two names that differ only in case.
func (d *Catalog) Spelling(name string, table bool) (spelling string) {
	consider := func(candidate string) {
		if spelling != name && strings.EqualFold(candidate, name) {
			spelling = candidate
		}
	}
	for _, t := range d.Tables {
		if table {
			consider(t.Name)
			continue
		}
		for i := range t.Columns {
			consider(t.Columns[i].Name)
		}
	}
	return spelling
}

// DescribeNonTable returns a description for a refusal if word names a system table, a view or a sequence. A real
// server can query these, but the simulator cannot. For any other word it returns "".
func (d *Catalog) DescribeNonTable(word string) string {
	switch {
	case strings.HasPrefix(word, "pg_"), strings.HasPrefix(word, "sqlite_"), word == "dual":
		return "system table " + word
	case d.Declared.Views[strings.Trim(word, "`\"")]:
		return "view " + word
	case d.Sequence(word) != nil:
		return "reading sequence " + word + " as a table"
	default:
		return ""
	}
}

// RowName returns the display name of a row or index entry, such as accounts(17).
func (d *Catalog) RowName(k txnproto.Key) string {
	if int(k>>OffsetBits) >= len(d.Ranges) {
		return fmt.Sprint(uint64(k))
	}
	r := d.Ranges[k>>OffsetBits]
	switch x := &r.Table.Key; {
	case r.Index != nil:
		return fmt.Sprintf("%s(%s)", r.Index.Name, r.Index.describeKey(k))
	case len(x.Columns) == 0 && k != x.End()-1:
		return fmt.Sprintf("%s#%d", r.Table.Name, int64(k&OffsetMask)-ZeroOffset)
	default:
		return fmt.Sprintf("%s(%s)", r.Table.Name, x.describeKey(k))
	}
}

// KeyFlags returns the flag that says whether k is the key of a table row or of an index entry.
func (d *Catalog) KeyFlags(k txnproto.Key) txnproto.SQLFlags {
	if d.Ranges[k>>OffsetBits].Index == nil {
		return txnproto.TableRow
	}
	return txnproto.IndexEntry
}

// IsUniqueKey reports whether k belongs to a primary or unique index.
func (d *Catalog) IsUniqueKey(k txnproto.Key) bool {
	x := d.Ranges[k>>OffsetBits].Index
	return x == nil || x.Unique
}
