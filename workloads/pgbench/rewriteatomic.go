package pgbench

import (
	"maps"
	"slices"
	"strings"

	"interleave/workloads/sql"
	"interleave/workloads/sql/sqlshape"
	"interleave/workloads/sql/sqltext"
)

// formula is the value of a variable as a SQL expression over the columns of a queried row.
type formula struct {
	text     string
	columns  []string
	sources  []*part // the query and the \set commands that it replaces
	compound bool    // it needs parentheses as an operand
	validTo  int     // index of the first command that may not see this value
}

// maxFormulaBytes stops a chain of \set commands from expanding exponentially.
const maxFormulaBytes = 500

func (f formula) operand() string {
	if f.compound {
		return "(" + f.text + ")"
	}
	return f.text
}

// updateInPlace turns read-modify-write into one UPDATE: set n = :n + 1 becomes set n = n + 1.
// Commands whose results are then unused are removed.
func (e *editor) updateInPlace() {
	var inlined []*part
	for _, q := range e.parts {
		if s := &q.shape; q.results && s.Kind == sqlshape.Select && s.Table != "" && !s.Grouped && !s.Locks {
			inlined = append(inlined, e.inlineQuery(q)...)
		}
	}
	if e.obstacle != "" {
		for _, p := range e.parts {
			p.body = e.source[p.start:p.end]
		}
		return
	}
	for i, p := range slices.Backward(e.parts) {
		p.removed = slices.Contains(inlined, p) && !slices.ContainsFunc(e.parts[i+1:], func(later *part) bool { return later.uses(p.defines) })
	}
}

// inlineQuery substitutes the results of q into later updates of its row, and returns the commands
// that it inlined. It assumes that different conditions select different rows; the serial test
// checks that.
func (e *editor) inlineQuery(q *part) (inlined []*part) {
	formulas := q.columnFormulas(e)
	var assigned, stillRead []string                                                      // columns
	moved := false                                                                        // the query's condition now selects another row
	forget := func(stale func(string, formula) bool) { maps.DeleteFunc(formulas, stale) } // order: entries are independent
	for _, p := range e.parts[q.index+1 : q.branchEnd] {
		forget(func(_ string, f formula) bool { return f.validTo <= p.index })
		if p.shape.Kind == sqlshape.Update && !moved && sameRow(q, p) {
			inlined = append(inlined, p.substitute(formulas, assigned)...)
			for _, a := range p.shape.Assignments {
				assigned = append(assigned, a.Column)
			}
		}
		derived, ok := p.derive(formulas)
		if !ok {
			stillRead = append(stillRead, p.columnsUsed(formulas)...)
		}
		moved = moved || mentions(q.clause("where"), p.defines)
		forget(func(name string, f formula) bool {
			return slices.Contains(p.defines, name) || mentions(f.text, p.defines)
		})
		if ok && !mentions(derived.text, p.defines) {
			formulas[p.defines[0]] = derived
		}
	}
	if inlined != nil && slices.ContainsFunc(stillRead, func(c string) bool { return slices.Contains(assigned, c) }) {
		e.obstacle = "another command would still use the stale value"
	}
	return inlined
}

// columnFormulas returns the variables that a query sets to plain columns.
func (p *part) columnFormulas(e *editor) map[string]formula {
	formulas := map[string]formula{}
	columns := p.shape.Outputs
	if len(columns) == 1 && len(p.defines) > 1 { // select *
		columns = p.statement.Columns
	}
	for i, column := range columns {
		if column != "" && len(columns) == len(p.defines) {
			formulas[p.defines[i]] = formula{e.identifier(column), []string{column}, []*part{p}, false, p.branchEnd}
		}
	}
	return formulas
}

func (p *part) columnsUsed(formulas map[string]formula) (columns []string) {
	substitute(p.body, func(name string) (string, bool) {
		columns = append(columns, formulas[name].columns...)
		return "", false
	})
	return columns
}

// sameRow reports whether update can only affect the single row that query returned.
func sameRow(query, update *part) bool {
	q, u := &query.shape, &update.shape
	switch {
	case q.Table != u.Table:
		return false
	case q.Residual:
		return slices.Equal(strings.Fields(query.clause("where")), strings.Fields(update.clause("where")))
	case len(q.Equalities) == 0 && query.clause("limit") != "":
		return false
	}
	return !slices.ContainsFunc(q.Equalities, func(c sqlshape.Equality) bool { return !slices.Contains(u.Equalities, c) })
}

// derive returns the formula of a \set that does arithmetic on other formulas.
func (p *part) derive(formulas map[string]formula) (formula, bool) {
	if p.does != sets {
		return formula{}, false
	}
	text := strings.Join(strings.Fields(p.source.Text)[2:], " ")
	f := formula{sources: []*part{p}, compound: true, validTo: p.branchEnd}
	f.text = sql.Fill(text, func(name string) string {
		from, ok := formulas[name]
		if !ok {
			return ":" + name
		}
		f.columns, f.sources = append(f.columns, from.columns...), append(f.sources, from.sources...)
		return from.operand()
	})
	return f, f.columns != nil && len(f.text) <= maxFormulaBytes && isIntegerArithmetic(text)
}

// isIntegerArithmetic reports whether a pgbench expression has the same meaning in SQL. Division
// does not: its result depends on the column type and the dialect.
func isIntegerArithmetic(text string) bool {
	allowed := []string{"", "+", "-", "*", "%", "(", ")", ",", "abs", "least", "greatest"}
	for _, t := range sqltext.Tokens(sql.Fill(text, func(string) string { return "0" })) {
		if !slices.Contains(allowed, strings.ToLower(strings.Trim(t.Text, " 0123456789"))) {
			return false
		}
	}
	return true
}

// substitute replaces variables in the SET clause, and returns the commands that it inlined.
// Earlier statements have changed the assigned columns since they were read.
func (p *part) substitute(formulas map[string]formula, assigned []string) (inlined []*part) {
	for _, a := range p.shape.Assignments {
		if a.Subquery { // it could capture the column names
			return nil
		}
		for _, name := range a.Variables {
			if slices.ContainsFunc(formulas[name].columns, func(c string) bool { return slices.Contains(assigned, c) }) {
				return nil
			}
		}
		assigned = append(slices.Clip(assigned), a.Column) // MySQL assigns from left to right
	}
	start, end := sqlshape.Clause(p.body, "set")
	clause := p.body[start:end]
	_, value, _ := strings.Cut(clause, "=")
	p.body = p.body[:start] + sql.Fill(clause, func(name string) string {
		f, ok := formulas[name]
		if !ok {
			return ":" + name
		}
		inlined = append(inlined, f.sources...)
		if strings.TrimSpace(value) == ":"+name {
			return f.text
		}
		return f.operand()
	}) + p.body[end:]
	return inlined
}
