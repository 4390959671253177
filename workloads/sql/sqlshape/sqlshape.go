// Package sqlshape summarizes the parse tree of a SQL statement: its tables, the rows it selects
// and the columns it assigns. It needs no schema. Script variables (:name) may stand for values.
package sqlshape

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/pgplex/pgparser/nodes"
	"github.com/pgplex/pgparser/parser"

	"interleave/workloads/sql/internal/sqlgrammar"
	"interleave/workloads/sql/sqltext"
)

// Kind classifies a statement.
type Kind uint8

// The kinds. Other includes statements that are in none of the grammars.
const (
	Other Kind = iota
	Select
	Insert
	Update
	Delete
	AddForeignKey // ALTER TABLE
	SetIsolation  // any SET of an isolation level
	DisableAutocommit
)

// Statement is the summary of a statement. Names have no quotes or qualifiers.
type Statement struct {
	Kind   Kind
	Tables []string // every table that it mentions; the target of a write or of DDL is first
	Table  string   // the single table that it reads or writes, ignoring subqueries; "" for a join
	Schema string   // the qualifier of Table

	Outputs   []string // the table column behind each result column, or "" for an expression
	Queried   []string // columns mentioned in the select list, or "*"
	Locks     bool     // it has a locking clause
	Skips     bool     // it has SKIP LOCKED
	Grouped   bool     // it has an aggregate, GROUP BY or DISTINCT
	OuterJoin bool
	Union     bool // it has a set operation at any depth, so a locking clause cannot cover all its rows
	ReadOnly  bool // BEGIN READ ONLY

	Equalities  []Equality // conjuncts of WHERE
	Residual    bool       // WHERE has other conjuncts too
	Filtered    []string   // columns mentioned in WHERE
	Assignments []Assignment
}

// Equality compares a column with a literal or a variable, given as SQL text.
type Equality struct{ Column, Value string }

// Assignment is an item of SET, in an UPDATE or an upsert.
type Assignment struct {
	Column    string
	Reads     []string // the columns of the updated row that the value reads, outside subqueries
	Variables []string // the script variables that the value uses, outside subqueries
	Subquery  bool
}

// Writes reports whether the statement modifies rows.
func (s *Statement) Writes() bool { return s.Kind == Insert || s.Kind == Update || s.Kind == Delete }

// Parse summarizes one statement.
func Parse(text string) Statement {
	var s Statement
	root, onDuplicate := parse(text)
	switch n := root.(type) {
	case *nodes.SelectStmt:
		s.query(n)
	case *nodes.InsertStmt:
		s.Kind = Insert
		s.source(n.Relation, nil)
		s.assign(n.Relation, onDuplicate)
		if n.OnConflictClause != nil {
			s.assign(n.Relation, n.OnConflictClause.TargetList)
		}
	case *nodes.UpdateStmt:
		s.Kind = Update
		s.source(n.Relation, items(n.FromClause))
		s.where(n.WhereClause)
		s.assign(n.Relation, n.TargetList)
	case *nodes.DeleteStmt:
		s.Kind = Delete
		s.source(n.Relation, items(n.UsingClause))
		s.where(n.WhereClause)
	}
	walk(root, func(n nodes.Node) bool {
		s.visit(root, n)
		return true
	})
	return s
}

// parse uses the first grammar that accepts the statement.
func parse(text string) (root nodes.Node, onDuplicate *nodes.List) {
	if sqltext.Detect(text) == sqltext.PostgreSQL {
		if root = parsePostgres(text); root != nil {
			return root, nil
		}
	}
	for _, syntax := range []sqltext.Syntax{sqltext.MySQL, sqltext.SQLite} {
		if s, err := sqlgrammar.Parse(text, syntax, nil); err == nil {
			return s.Tree, s.OnDuplicate
		}
	}
	return nil, nil
}

func parsePostgres(text string) nodes.Node {
	list, err := parser.Parse(quoteVariables(text))
	if err != nil || len(items(list)) != 1 {
		return nil
	}
	if raw, ok := list.Items[0].(*nodes.RawStmt); ok {
		return raw.Stmt
	}
	return list.Items[0]
}

// visit records the properties that may appear at any depth.
func (s *Statement) visit(root, n nodes.Node) {
	switch n := n.(type) {
	case *nodes.RangeVar:
		s.Tables = append(s.Tables, n.Relname)
	case *nodes.LockingClause:
		s.Locks = true
		s.Skips = s.Skips || nodes.LockWaitPolicy(n.WaitPolicy) == nodes.LockWaitSkip
	case *nodes.SelectStmt:
		s.Union = s.Union || n.Op != nodes.SETOP_NONE
	case *nodes.JoinExpr:
		s.OuterJoin = s.OuterJoin || n.Jointype != nodes.JOIN_INNER
	case *nodes.Constraint:
		if _, alters := root.(*nodes.AlterTableStmt); alters && n.Pktable != nil {
			s.Kind = AddForeignKey
		}
	case *nodes.VariableSetStmt:
		if n.Name == "transaction_isolation" || n.Name == "tx_isolation" || n.Name == "default_transaction_isolation" {
			s.Kind = SetIsolation
		}
		if args := items(n.Args); n.Name == "autocommit" && len(args) == 1 && slices.Contains([]string{"0", "off", "false"}, strings.Trim(value(args[0]), "'")) {
			s.Kind = DisableAutocommit
		}
	case *nodes.DefElem:
		if _, sets := root.(*nodes.VariableSetStmt); sets && n.Defname == "transaction_isolation" {
			s.Kind = SetIsolation
		}
		if n.Defname == "transaction_read_only" {
			s.ReadOnly = value(n.Arg) == "1"
		}
	}
}

var aggregates = []string{"count", "sum", "min", "max", "avg"}

func (s *Statement) query(n *nodes.SelectStmt) {
	s.Kind = Select
	if from := items(n.FromClause); len(from) > 0 {
		s.source(from[0], from[1:])
	}
	s.where(n.WhereClause)
	s.Grouped = n.DistinctClause != nil || len(items(n.GroupClause)) > 0 || n.HavingClause != nil
	for _, target := range items(n.TargetList) {
		_, name := column(target.(*nodes.ResTarget).Val)
		s.Outputs = append(s.Outputs, name)
	}
	walk(n.TargetList, func(n nodes.Node) bool {
		if _, star := n.(*nodes.A_Star); star {
			s.Queried = append(s.Queried, "*")
		} else if _, name := column(n); name != "" {
			s.Queried = append(s.Queried, name)
		}
		if call, ok := n.(*nodes.FuncCall); ok && slices.Contains(aggregates, namePart(call.Funcname, 1)) {
			s.Grouped = true
		}
		_, subquery := n.(*nodes.SubLink)
		return !subquery
	})
}

func (s *Statement) source(first nodes.Node, others []nodes.Node) {
	if table, ok := first.(*nodes.RangeVar); ok && len(others) == 0 {
		s.Table, s.Schema = table.Relname, table.Schemaname
	}
}

func (s *Statement) where(n nodes.Node) {
	if and, ok := n.(*nodes.BoolExpr); ok && and.Boolop == nodes.AND_EXPR {
		for _, conjunct := range items(and.Args) {
			s.where(conjunct)
		}
		return
	}
	walk(n, func(n nodes.Node) bool {
		if _, name := column(n); name != "" {
			s.Filtered = append(s.Filtered, name)
		}
		return true
	})
	if op, ok := n.(*nodes.A_Expr); ok && op.Kind == nodes.AEXPR_OP && namePart(op.Name, 1) == "=" {
		for _, sides := range [][2]nodes.Node{{op.Lexpr, op.Rexpr}, {op.Rexpr, op.Lexpr}} {
			if _, name := column(sides[0]); name != "" && value(sides[1]) != "" {
				s.Equalities = append(s.Equalities, Equality{name, value(sides[1])})
				return
			}
		}
	}
	s.Residual = s.Residual || n != nil
}

func (s *Statement) assign(table *nodes.RangeVar, targets *nodes.List) {
	self := table.Relname
	if table.Alias != nil {
		self = table.Alias.Aliasname
	}
	for _, item := range items(targets) {
		target, ok := item.(*nodes.ResTarget)
		if !ok {
			continue
		}
		a := Assignment{Column: target.Name}
		walk(target.Val, func(n nodes.Node) bool {
			if qualifier, name := column(n); name != "" && (qualifier == "" || qualifier == self) {
				a.Reads = append(a.Reads, name)
			}
			if name, ok := strings.CutPrefix(value(n), ":"); ok {
				a.Variables = append(a.Variables, name)
			}
			_, subquery := n.(*nodes.SubLink)
			a.Subquery = a.Subquery || subquery
			return !subquery
		})
		s.Assignments = append(s.Assignments, a)
	}
}

// column returns the qualifier and name of a column reference, or empty strings for any other node.
func column(n nodes.Node) (qualifier, name string) {
	if ref, ok := n.(*nodes.ColumnRef); ok && value(n) == "" {
		return namePart(ref.Fields, 2), namePart(ref.Fields, 1)
	}
	return "", ""
}

// value returns the text of a variable, a number or a string, and "" for anything else.
func value(n nodes.Node) string {
	switch n := n.(type) {
	case *nodes.ColumnRef:
		if name := namePart(n.Fields, 1); strings.HasPrefix(name, ":") {
			return name
		}
	case *nodes.A_Const:
		switch v := n.Val.(type) {
		case *nodes.Integer:
			return strconv.FormatInt(v.Ival, 10)
		case *nodes.Float:
			return v.Fval
		case *nodes.String:
			return "'" + strings.ReplaceAll(v.Str, "'", "''") + "'"
		}
	}
	return ""
}

// namePart returns a part of a dotted name, counting from the end: fromEnd is 1 for the last part.
func namePart(name *nodes.List, fromEnd int) string {
	if parts := items(name); len(parts) >= fromEnd {
		if s, ok := parts[len(parts)-fromEnd].(*nodes.String); ok {
			return s.Str
		}
	}
	return ""
}

func items(l *nodes.List) []nodes.Node {
	if l == nil {
		return nil
	}
	return l.Items
}

// walk visits n and, if visit returns true, its children. The parser has no visitor of its own.
func walk(n nodes.Node, visit func(nodes.Node) bool) {
	v := reflect.Indirect(reflect.ValueOf(n))
	if v.Kind() != reflect.Struct || !visit(n) {
		return
	}
	for i := range v.NumField() {
		switch field := v.Field(i).Interface().(type) {
		case nodes.Node:
			walk(field, visit)
		case []nodes.Node:
			for _, child := range field {
				walk(child, visit)
			}
		}
	}
}
