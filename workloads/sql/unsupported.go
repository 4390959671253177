package sql

import (
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqltext"
)

// A feature that the syntax tree alone shows is flagged before compilation, so that a statement
// reports all of them, even if its tables were refused. The compiler stops at the first of the others.

// refuse records a refusal of the current statement, unless it is a repeat.
func (l *diagLog) refuse(e *Error) {
	if !slices.ContainsFunc(l.refused, func(o *Error) bool { return o.Text == e.Text }) && len(l.refused) < 100 {
		l.refused = append(l.refused, e)
	}
}

// stopIfRefused ends the statement with its first refusal, if it has one.
func (l *diagLog) stopIfRefused() {
	if len(l.refused) > 0 {
		panic(l.refused[0])
	}
}

// noteRefused is called for a refused statement of the schema.
func (d *frontDatabase) noteRefused(t Source) {
	d.log.incomplete = true
	if words := strings.Fields(strings.ToLower(sqltext.Excerpt(t.Text))); len(words) > 2 && words[0] == "create" && (words[1] == "domain" || words[1] == "type") {
		put(&d.declared.refusedTypes, strings.Trim(words[2][strings.LastIndexByte(words[2], '.')+1:], `"`), true)
	}
}

// flagIf is refuseIf for a check after which others can continue.
func (c *reporter) flagIf(found bool, word, feature string) {
	if found {
		c.attempt(func() { c.beyond(word, feature) })
	}
}

// attempt runs a step that later ones can do without, and records its refusal. It drops an error
// that may follow from an earlier refusal.
func (c *reporter) attempt(step func()) {
	var err *Error
	defer func() {
		switch d := c.log; {
		case err == nil:
		case err.Code == NotSupported:
			d.refuse(err)
		case !d.incomplete && len(d.refused) == 0:
			panic(err)
		}
	}()
	defer catch(&err)
	step()
}

func (c *checker) flagSelect(n *nodes.SelectStmt) {
	c.flagIf(n.Op == nodes.SETOP_INTERSECT, "intersect", "INTERSECT")
	c.flagIf(n.Op == nodes.SETOP_EXCEPT, "except", "EXCEPT")
	c.flagIf(n.WindowClause != nil, "window", "a WINDOW clause")
	c.flagIf(n.IntoClause != nil, "into", "SELECT INTO")
	c.flagIf(n.DistinctClause.Len() > 0 && n.DistinctClause.Items[0] != nil, "distinct", "DISTINCT ON")
}

var supportedOperators = strings.Fields(`+ - * / % || = <> != < <= > >= ~~ ~~* !~~ !~~*`)

// flagExpression flags a node of an expression that is unsupported wherever it stands.
func (c *checker) flagExpression(n nodes.Node) {
	switch n := n.(type) {
	case *nodes.FuncCall:
		c.flagCall(n)
	case *nodes.A_Expr:
		op := lastName(n.Name)
		c.flagIf(n.Kind == nodes.AEXPR_OP && n.Lexpr != nil && !slices.Contains(supportedOperators, op), op, "operator "+op)
	case *nodes.TypeCast:
		if n.TypeName.ArrayBounds.Len() == 0 && lastName(n.TypeName.Names) != "regclass" { // the argument of nextval
			c.attempt(func() { c.lookup.typeOf(n.TypeName) })
		}
	case *nodes.ParamRef:
		c.flagIf(true, "$", "a parameter placeholder")
	case *nodes.CollateClause:
		c.flagIf(true, "collate", "COLLATE")
	case *nodes.GroupingSet:
		c.flagIf(true, "group", "ROLLUP, CUBE or GROUPING SETS")
	case *nodes.CurrentOfExpr:
		c.flagIf(true, "current", "WHERE CURRENT OF")
	}
}

// syntacticFunctions are compiled from their syntax trees, and so have no entry in functions.
var syntacticFunctions = []string{"nextval", "make_interval", "generate_series", "unnest"}

// functionSystems returns the systems that have a built-in function, and false if there is none by that name.
func functionSystems(name string) (systems, bool) {
	if fn, ok := functions[name]; ok {
		return fn.on, true
	}
	return onAll, slices.Contains(syntacticFunctions, name)
}

func (c *checker) flagCall(n *nodes.FuncCall) {
	name, stored := lastName(n.Funcname), c.storedFunction(n)
	on, builtin := functionSystems(name)
	switch {
	case n.Over != nil:
		c.flagIf(true, "over", "a window function")
	case stored != "":
		c.flagIf(true, names(n.Funcname)[0], "stored function "+stored)
	case n.FuncVariadic:
		c.flagIf(true, "variadic", "VARIADIC")
	case isAggregate(name):
		c.flagIf(n.AggFilter != nil || n.AggOrder != nil, name, name+" with FILTER or ORDER BY")
	case n.AggStar || n.AggDistinct || n.AggFilter != nil || n.AggOrder != nil:
		c.flagIf(true, name, "aggregate function "+name)
	case name == "like_escape":
		c.flagIf(true, "escape", "LIKE … ESCAPE")
	case name == "similar_to_escape":
		c.flagIf(true, "similar", "SIMILAR TO")
	case name == "btrim" && c.find(name) < 0: // the parser's name
		c.flagIf(true, "trim", "function trim")
	case builtin:
		c.attempt(func() { c.refuseUnder(onAll&^on, name, "function "+name) })
	default:
		c.flagIf(true, name, "function "+name)
	}
}

// flagRelation flags a view or system table in FROM.
func (c *checker) flagRelation(n *nodes.RangeVar) {
	name := strings.ToLower(n.Relname)
	if c.db.table(n.Relname) != nil || c.db.otherRelation(name) == "" || sqltext.OutlineOf(c.Text).Has(name+" as", name+" (", "with `", `with "`) {
		return // or it may be a WITH query
	}
	at := c.find(n.Relname)
	if feature := c.db.otherRelation(c.wordAt(at)); feature != "" && n.Schemaname != "pg_catalog" {
		c.log.refuse(refusal(at, feature))
	}
}
