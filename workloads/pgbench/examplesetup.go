package pgbench

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqlshape"
)

// Every interleaving of an example loads its setup again, so the setup must be small.
const (
	maxExampleRows        = 300 // rows and index entries that a script accesses, for --fixes to show an example conflict
	maxExampleSchemaBytes = 4096
)

// exampleSetup returns the schema if it is small, and otherwise its DDL with the accessed rows.
func (w *Workload) exampleSetup(accessed []txnproto.Key) string {
	if w.db.InitialRows() <= maxExampleRows && len(w.schema.Text) <= maxExampleSchemaBytes {
		return sql.Fill(w.schema.Text, func(string) string { return w.scale.String() }) + "\n;\n"
	}
	store := &serialStore{db: &w.db}
	for _, k := range accessed {
		store.load(k)
	}
	statements, foreignKeys := w.definitions()
	for _, ddl := range slices.Backward(statements) {
		if tables := sqlshape.Parse(ddl).Tables; len(tables) > 1 {
			w.loadParents(store, tables[0], tables[1:])
		}
	}
	for _, t := range w.db.Tables(&store.rows) {
		var rows []string
		for _, row := range t.Rows {
			rows = append(rows, tuple(row))
		}
		if rows != nil {
			statements = append(statements, "insert into "+sqlshape.Identifier(t.Name)+" values "+strings.Join(rows, ", "))
		}
	}
	return strings.Join(append(statements, foreignKeys...), "\n;\n") + "\n;\n"
}

// loadParents loads each row of parents whose first column equals a value in a loaded row of child.
// That covers the usual foreign keys. With any other, the setup fails and the example is not shown.
func (w *Workload) loadParents(store *serialStore, child string, parents []string) {
	tables := w.db.Tables(&store.rows)
	var values []sql.Value
	for _, t := range tables {
		if t.Name == child {
			values = slices.Concat(t.Rows...)
		}
	}
	for _, t := range tables {
		if !slices.Contains(parents, t.Name) {
			continue
		}
		query := fmt.Sprintf("select 1 from %s where %s = ", sqlshape.Identifier(t.Name), sqlshape.Identifier(t.Columns[0]))
		for _, v := range values {
			probe, session := &serialStore{db: &w.db}, w.db.NewSession(nil)
			session.Ask(probe, sql.Source{Text: query + v.Literal()}, nil) // a type mismatch reads nothing
			if len(probe.read) > maxExampleRows {
				break
			}
			for _, k := range probe.read {
				store.load(k)
			}
		}
	}
}
