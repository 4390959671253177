package sql

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/base/webcore"
)

// builtin is a function whose compilation depends on its arguments, or that only some systems have.
type builtin struct {
	on          systems
	least, most int // arguments
	compile     func(c *compiler, name string, args []*expression) *expression
}

var builtins map[string]builtin

func init() {
	if webcore.Enabled {
		return // the table would link the whole engine
	}
	const many = 1000
	builtins = map[string]builtin{
		"now":                   {onAll, 0, 1, clockFunction(timestampTZ, transactionStart)},
		"transaction_timestamp": {onPostgres, 0, 0, clockFunction(timestampTZ, transactionStart)},
		"statement_timestamp":   {onPostgres, 0, 0, clockFunction(timestampTZ, statementStart)},
		"clock_timestamp":       {onPostgres, 0, 0, clockFunction(timestampTZ, evaluation)},
		"current_timestamp":     {onInnoDB, 0, 1, clockFunction(timestamp, statementStart)},
		"utc_timestamp":         {onInnoDB, 0, 1, clockFunction(timestamp, statementStart)},
		"sysdate":               {onInnoDB, 0, 1, clockFunction(timestamp, evaluation)},
		"curdate":               {onInnoDB, 0, 0, clockFunction(date, statementStart)},
		"utc_date":              {onInnoDB, 0, 0, clockFunction(date, statementStart)},

		"extract":        {onPostgres | onInnoDB, 2, 2, (*compiler).extract},
		"date_part":      {onPostgres, 2, 2, (*compiler).extract},
		"date_trunc":     {onPostgres, 2, 2, (*compiler).dateTrunc},
		"timezone":       {onPostgres, 2, 2, (*compiler).atTimeZone},
		"to_timestamp":   {onPostgres, 1, 1, (*compiler).fromEpoch},
		"from_unixtime":  {onInnoDB, 1, 1, (*compiler).fromEpoch},
		"unix_timestamp": {onInnoDB, 0, 1, (*compiler).unixTimestamp},
		"mysql_interval": {onInnoDB, 2, 2, (*compiler).mysqlInterval},
		"date_add":       {onInnoDB, 2, 2, (*compiler).dateAdd},
		"date_sub":       {onInnoDB, 2, 2, (*compiler).dateAdd},
		"adddate":        {onInnoDB, 2, 2, (*compiler).dateAdd},
		"subdate":        {onInnoDB, 2, 2, (*compiler).dateAdd},
		"datediff":       {onInnoDB, 2, 2, (*compiler).mysqlTimeDiff},
		"timestampdiff":  {onInnoDB, 3, 3, (*compiler).mysqlTimeDiff},
		"date":           {onAll, 0, many, (*compiler).dateOf},
		"time":           {onSQLite, 0, many, (*compiler).sqliteTime},
		"datetime":       {onSQLite, 0, many, (*compiler).sqliteTime},
		"unixepoch":      {onSQLite, 0, many, (*compiler).sqliteTime},
		"strftime":       {onSQLite, 1, many, (*compiler).sqliteTime},

		"concat":           {onAll, 1, many, (*compiler).concat},
		"ifnull":           {onInnoDB | onSQLite, 2, 2, (*compiler).coalesce},
		"if":               {onInnoDB | onSQLite, 3, 3, (*compiler).conditional},
		"iif":              {onSQLite, 3, 3, (*compiler).conditional},
		"gen_random_uuid":  {onPostgres, 0, 0, (*compiler).uuid},
		"uuid_generate_v4": {onPostgres, 0, 0, (*compiler).uuid},
		"json_valid":       {onInnoDB | onSQLite, 1, 1, (*compiler).jsonValid},
		"uuid":             {onInnoDB, 0, 0, (*compiler).uuid},

		"pg_advisory_xact_lock":            {onPostgres, 1, 2, (*compiler).advisoryLock},
		"pg_advisory_xact_lock_shared":     {onPostgres, 1, 2, (*compiler).advisoryLock},
		"pg_try_advisory_xact_lock":        {onPostgres, 1, 2, (*compiler).advisoryLock},
		"pg_try_advisory_xact_lock_shared": {onPostgres, 1, 2, (*compiler).advisoryLock},
		"hashtext":                         {onPostgres, 1, 1, (*compiler).hashtext},

		"last_insert_id":    {onInnoDB, 0, 0, (*compiler).lastInsertID},
		"last_insert_rowid": {onSQLite, 0, 0, (*compiler).lastInsertID},
	}
	for _, name := range strings.Fields(`pg_advisory_lock pg_advisory_lock_shared pg_try_advisory_lock pg_try_advisory_lock_shared
		pg_advisory_unlock pg_advisory_unlock_shared pg_advisory_unlock_all get_lock release_lock`) {
		builtins[name] = builtin{onAll, 0, 2, (*compiler).sessionLock}
	}
}

func (c *compiler) builtin(name string, b builtin, list *nodes.List) *expression {
	var args []*expression
	for i, n := range items(list) {
		if unit, ok := n.(*nodes.ColumnRef); ok && i == 0 && name == "timestampdiff" { // a keyword
			n = &nodes.A_Const{Val: &nodes.String{Str: strings.ToLower(lastName(unit.Fields))}}
		}
		args = append(args, c.expression(n))
	}
	c.refuseIf(len(args) < b.least || len(args) > b.most, name, fmt.Sprintf("function %s with %d arguments", name, len(args)))
	return b.compile(c, name, args)
}

// strict returns a function of args that is null if any of them is.
func (c *compiler) strict(name string, kind Kind, args []*expression, apply func(*frame, []Value) Value) *expression {
	e := c.over(args, name, func(f *frame) Value {
		values := evaluate(args, f)
		if slices.ContainsFunc(values, Value.IsNull) {
			return Value{}
		}
		return apply(f, values)
	})
	e.kind, e.certain = kind, false
	return e
}

func (c *compiler) concat(name string, args []*expression) *expression {
	dialect := cmp.Or(c.db.dialect, Postgres)
	e := c.over(args, name, func(f *frame) Value {
		var b strings.Builder
		for _, a := range args {
			switch v := a.eval(f); {
			case !v.IsNull():
				b.WriteString(dialect.Text(v.shown()))
			case dialect == InnoDB:
				return v
			}
			if b.Len() > maxValue {
				break
			}
		}
		return f.computed(TextValue(b.String()))
	})
	e.kind = Text
	return e
}

func (c *compiler) coalesce(name string, args []*expression) *expression {
	return c.unify(c.over(args, name, func(f *frame) Value {
		for _, a := range args {
			if v := a.eval(f); !v.IsNull() {
				return v
			}
		}
		return Value{}
	}), args)
}

// conditional compiles if(condition, then, else).
func (c *compiler) conditional(name string, args []*expression) *expression {
	condition := c.truth(args[0])
	return c.unify(c.over(args, name, func(f *frame) Value {
		if condition.eval(f).IsTrue() {
			return args[1].eval(f)
		}
		return args[2].eval(f)
	}), args[1:])
}

// uuid draws a version 4 UUID from the session's stream.
func (c *compiler) uuid(name string, _ []*expression) *expression {
	e := &expression{name: name, kind: Text, eval: func(f *frame) Value {
		a, b := f.run.rand.Uint64(), f.run.rand.Uint64()
		return TextValue(fmt.Sprintf("%08x-%04x-4%03x-%04x-%012x", a>>32, a>>16&0xffff, a&0xfff, 0x8000|b>>50, b&(1<<48-1)))
	}}
	if name == "uuid" {
		c.caveat(onInnoDB, "uuid() is random here; MySQL derives it from the time")
	} else {
		e.origin = &column{typ: types["uuid"]}
	}
	return e
}

func (c *compiler) jsonValid(name string, args []*expression) *expression {
	return c.strict(name, Bool, args, func(_ *frame, v []Value) Value { return BoolValue(json.Valid([]byte(v[0].String()))) })
}

// hiddenRowid stands for the rowid of a table without an INTEGER PRIMARY KEY, which is not modelled.
const hiddenRowid = math.MinInt64

func (c *compiler) lastInsertID(name string, _ []*expression) *expression {
	return &expression{name: name, kind: Int, eval: func(f *frame) Value {
		if f.run.LastInsertID == hiddenRowid {
			panic(refusal(-1, "last_insert_rowid() after an insert into a table without an INTEGER PRIMARY KEY"))
		}
		return IntValue(f.run.LastInsertID)
	}}
}

// noteRowid records an inserted row for last_insert_rowid().
func (s *Session) noteRowid(t *table, row []Value) {
	switch {
	case s.Dialect != SQLite:
	case t.rowid.aliased:
		s.LastInsertID = row[t.key.columns[0]].n
	default:
		s.LastInsertID = hiddenRowid
	}
}

// noteInsertID records a value that AUTO_INCREMENT has generated. last_insert_id() returns a
// statement's first, once that has ended.
func (s *Session) noteInsertID(id int64) { s.firstInsertID = cmp.Or(s.firstInsertID, id) }
