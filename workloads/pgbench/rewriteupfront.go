package pgbench

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"interleave/workloads/sql"
	"interleave/workloads/sql/sqlshape"
	"interleave/workloads/sql/sqltext"
)

// upfrontLocks makes each transaction start by locking its rows, ordered by table and key.
type upfrontLocks struct {
	db         *sql.Database
	locksScans bool // the system locks all rows that it reads, not only those that match
	// referenced tables get FOR NO KEY UPDATE where it suffices: FOR UPDATE would deadlock with the
	// foreign-key checks of other transactions, which lock in no particular order.
	referenced []string
	reads      bool // it also locks the rows that a writing transaction only reads, if any script changes their table
}

func (u upfrontLocks) apply(e *editor) {
	if e.disablesAutocommit() {
		e.obstacle = "with autocommit off, transactions have no BEGIN at which to lock"
	}
	for i, begin := range e.parts {
		if !begin.is(sql.Begins) {
			continue
		}
		tables, count := u.rowsKnownAt(e, begin)
		if count < 2 {
			continue
		}
		for e.parts[i+1].is(sql.SetsLevel) || e.parts[i+1].is(sql.Sets) { // these must precede any query
			i++
		}
		for _, table := range slices.Sorted(maps.Keys(tables)) {
			locking := " for update"
			needsKeyLock := func(s selection) bool { return e.needsKeyLock(begin.txn, &s) }
			if slices.Contains(u.referenced, table) && !slices.ContainsFunc(tables[table], needsKeyLock) {
				locking = " for no key update"
			}
			for _, selections := range u.searches(tables[table]) {
				e.parts[i].after += "\n" + u.lockQuery(e, selections) + locking + ";"
			}
		}
	}
}

// searches divides the selections of a table among queries. One query has one order for all, but
// InnoDB may answer an OR of different columns by locking the whole table.
func (u upfrontLocks) searches(all []selection) (groups [][]selection) {
	if !u.locksScans {
		return [][]selection{all}
	}
	byColumns := map[string][]selection{}
	for _, s := range all {
		name := strings.Join(s.columns, " ") + s.condition
		byColumns[name] = append(byColumns[name], s)
	}
	for _, name := range slices.Sorted(maps.Keys(byColumns)) {
		groups = append(groups, byColumns[name])
	}
	return groups
}

// selection is the rows of a table that a statement accesses, or a superset of them.
type selection struct {
	table, schema string
	columns       []string // that it compares with values, in alphabetical order
	values        []string
	condition     string // if it has no such columns
}

// filtersByAssigned reports whether an update can make a row match a statement's condition. A lock on
// the rows that match now would miss that row.
func (e *editor) filtersByAssigned(p *part) bool {
	return slices.ContainsFunc(p.shape.Filtered, func(c string) bool { return slices.Contains(e.assigned[p.shape.Table], c) })
}

// stableEqualities returns the equalities of a statement on the columns that no script assigns.
func (e *editor) stableEqualities(p *part) []sqlshape.Equality {
	return slices.DeleteFunc(slices.Clone(p.shape.Equalities), func(c sqlshape.Equality) bool {
		return slices.Contains(e.assigned[p.shape.Table], c.Column)
	})
}

// selectionOf returns the selection of a statement on one table.
func (e *editor) selectionOf(p *part) (s selection, ok bool) {
	s = selection{table: p.shape.Table, schema: p.shape.Schema}
	equalities := e.stableEqualities(p)
	if len(equalities) == 0 {
		equalities = p.shape.Equalities
	}
	byColumn := func(a, b sqlshape.Equality) int { return strings.Compare(a.Column, b.Column) }
	for _, c := range slices.SortedFunc(slices.Values(equalities), byColumn) {
		s.columns, s.values = append(s.columns, c.Column), append(s.values, c.Value)
	}
	if where := p.clause("where"); s.columns == nil && where != "" && len(p.shape.Tables) == 1 && p.shape.Kind != sqlshape.Insert {
		s.condition = unqualified(strings.TrimSpace(where[len("where"):]))
	}
	return s, s.table != "" && p.clause("limit") == "" && (s.columns != nil || s.condition != "")
}

// unqualified removes the table's name or alias from the columns of a condition.
func unqualified(condition string) string {
	var words []string
	previous := sqltext.Token{}
	for _, t := range sqltext.Tokens(condition) {
		if t.Text == "." && previous.Kind == sqltext.Word && !strings.ContainsAny(previous.Text[:1], "0123456789") {
			words = words[:len(words)-1]
		} else {
			words = append(words, t.Text)
		}
		previous = t
	}
	return strings.Join(words, "")
}

// rowsKnownAt returns the distinct selections of a transaction that are known at its BEGIN, by table.
func (u upfrontLocks) rowsKnownAt(e *editor, begin *part) (tables map[string][]selection, count int) {
	tables = map[string][]selection{}
	var late []string // variables assigned inside the transaction
	writes := slices.ContainsFunc(e.parts, func(p *part) bool { return p.txn == begin.txn && p.shape.Writes() })
	for _, p := range e.parts[begin.index+1:] {
		if p.txn != begin.txn {
			break
		}
		s, ok := e.selectionOf(p)
		locks := p.shape.Writes() || p.shape.Locks || u.reads && writes && e.rowLocksProtect(p)
		same := func(o selection) bool {
			return slices.Equal(o.columns, s.columns) && slices.Equal(o.values, s.values) && o.condition == s.condition
		}
		if ok && locks && !mentions(strings.Join(s.values, " ")+s.condition, late) && !slices.ContainsFunc(tables[s.table], same) {
			tables[s.table] = append(tables[s.table], s)
			count++
		}
		late = append(late, p.defines...)
	}
	return tables, count
}

// rowLocksProtect reports whether a query needs row locks, and can rely on them: no row comes to match
// its selection through an update, or through its transaction's insert.
func (e *editor) rowLocksProtect(q *part) bool {
	_, changed := e.assigned[q.shape.Table]
	return changed && !e.guardsInsert(q) && (!e.filtersByAssigned(q) || len(e.stableEqualities(q)) > 0)
}

// needsKeyLock reports whether a transaction would strengthen FOR NO KEY UPDATE on a selection: it
// deletes, assigns one of the selection's columns, or has its own FOR UPDATE.
func (e *editor) needsKeyLock(txn int, s *selection) bool {
	assignsKey := func(a sqlshape.Assignment) bool { return slices.Contains(s.columns, a.Column) }
	return slices.ContainsFunc(e.parts, func(p *part) bool {
		locking := strings.Fields(strings.ToLower(p.clause("for")))
		return p.txn == txn && p.shape.Table == s.table &&
			(p.shape.Kind == sqlshape.Delete || slices.ContainsFunc(p.shape.Assignments, assignsKey) || len(locking) > 1 && locking[1] == "update")
	})
}

// lockQuery selects the rows of one table in the order of its unique key, which all scripts thus
// share. Without such a key, it orders them by the columns that it compares.
func (u upfrontLocks) lockQuery(e *editor, all []selection) string {
	var conditions, compared []string
	for i, s := range all {
		sameColumns := func(o selection) bool { return slices.Equal(o.columns, s.columns) }
		switch {
		case s.columns == nil:
			conditions = append(conditions, s.condition)
		case slices.IndexFunc(all, sameColumns) == i:
			condition, varying := e.matchAny(slices.DeleteFunc(slices.Clone(all), func(o selection) bool { return !sameColumns(o) }))
			conditions, compared = append(conditions, condition), append(compared, varying...)
		}
	}
	table := e.identifier(all[0].table)
	if schema := all[0].schema; schema != "" {
		table = e.identifier(schema) + "." + table
	}
	query := "select 1 from " + table + " where " + strings.Join(conditions, " or ")
	var keys string
	if s, err := u.db.Prepare(sql.Source{Text: query + " for update"}); err == nil {
		keys, _ = s.LockOrder(e.identifier)
	}
	if keys = cmp.Or(keys, strings.Join(compared, ", ")); keys != "" {
		query += " order by " + keys
	}
	return query
}

// matchAny returns a condition for the rows of selections with the same columns, and the columns that
// have several values.
func (e *editor) matchAny(group []selection) (condition string, varying []string) {
	var conditions []string
	for i, column := range group[0].columns {
		var values []string
		for _, s := range group {
			if !slices.Contains(values, s.values[i]) {
				values = append(values, s.values[i])
			}
		}
		if column = e.identifier(column); len(values) == 1 {
			conditions = append(conditions, column+" = "+values[0])
		} else {
			conditions, varying = append(conditions, column+" in ("+strings.Join(values, ", ")+")"), append(varying, column)
		}
	}
	return strings.Join(conditions, " and "), varying
}

// referencedTables returns the tables to which foreign keys refer.
func (w *Workload) referencedTables() (tables []string) {
	statements, foreignKeys := w.definitions()
	for _, ddl := range slices.Concat(statements, foreignKeys) {
		if mentioned := sqlshape.Parse(ddl).Tables; len(mentioned) > 1 {
			tables = append(tables, mentioned[1:]...)
		}
	}
	return tables
}

// assignedColumns returns the columns that the scripts assign, for each table whose rows they update
// or delete.
func (w *Workload) assignedColumns() map[string][]string {
	tables := map[string][]string{}
	for _, s := range w.scripts {
		for _, p := range newEditor(s, w.names).parts {
			if p.shape.Kind != sqlshape.Delete && p.shape.Assignments == nil {
				continue
			}
			columns := tables[p.shape.Tables[0]]
			for _, a := range p.shape.Assignments {
				columns = append(columns, a.Column)
			}
			tables[p.shape.Tables[0]] = columns
		}
	}
	return tables
}
