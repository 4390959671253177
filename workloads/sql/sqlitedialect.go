package sql

import (
	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqlgrammar"
	"interleave/internal/sql/sqltext"
	"interleave/txnproto"
)

// sqliteDialect implements frontDialect for SQLite.
type sqliteDialect struct{}

var (
	sqliteSemantics = semantics{
		NumericBooleans: true, PrintsBooleansAsIntegers: true, NullsSortFirst: true, DynamicTyping: true, RefusesShorteningCasts: true,
		Fold: foldASCII, LikeIgnoresCase: true, LikeLacksEscapes: true,
		TextTimes: true,
	}
	sqlitePlanning = planRules{
		CaseInsensitiveNames: true, ReplaceSkipsTriggers: true,
		Union: unionRules{ColumnCountError: "SQLITE_ERROR", LacksParentheses: true},
	}
	sqliteSchema    = ddlRules{BindsForeignKeysLate: true, TruncateEvent: "delete"} // TRUNCATE stands for DELETE
	sqliteFrontend  = frontRules{Syntax: sqltext.SQLite, LacksLockingClause: true}
	sqliteExecution = execRules{Errors: sqliteErrors, ConvertsImplicitly: true, ActsOnEachRow: true, UnionKeepsLast: true, JournalModes: true}
)

// sqliteErrors maps SQLSTATEs to the names of SQLite's result codes.
var sqliteErrors = map[Code]Error{
	LockNotAvailable:    {Code: SQLiteBusy, Text: "database is locked"},
	DeadlockDetected:    {Code: SQLiteBusy, Text: "database is locked"},
	SerializationError:  {Code: SQLiteBusySnapshot, Text: "database is locked"},
	NotNullViolation:    {Code: "SQLITE_CONSTRAINT"},
	ForeignKeyViolation: {Code: "SQLITE_CONSTRAINT"},
	UniqueViolation:     {Code: "SQLITE_CONSTRAINT"},
	CheckViolation:      {Code: "SQLITE_CONSTRAINT"},
	ActiveTransaction:   {Code: "SQLITE_ERROR"},
	NoTransaction:       {Code: "SQLITE_ERROR"},
	NoSavepoint:         {Code: "SQLITE_ERROR"},
	SyntaxError:         {Code: "SQLITE_ERROR"},
	UndefinedTable:      {Code: "SQLITE_ERROR"},
	UndefinedColumn:     {Code: "SQLITE_ERROR"},
}

func (sqliteDialect) Identity() dialectID        { return dialectID{Name: "sqlite", System: onSQLite} }
func (sqliteDialect) Semantics() *semantics      { return &sqliteSemantics }
func (sqliteDialect) PlanningRules() *planRules  { return &sqlitePlanning }
func (sqliteDialect) SchemaRules() *ddlRules     { return &sqliteSchema }
func (sqliteDialect) FrontendRules() *frontRules { return &sqliteFrontend }
func (sqliteDialect) ExecutionRules() *execRules { return &sqliteExecution }

// OrderKeys keeps the order of the definition.
func (sqliteDialect) OrderKeys(_ *table, elements []element) []element { return elements }

// ResolveType resolves the type names of the SQLite grammar.
func (sqliteDialect) ResolveType(r *resolver, spec typeSpec) (Type, bool) {
	if spec.namespace != sqlgrammar.SQLiteTypes {
		return Type{}, false
	}
	return r.sqliteType(spec.name), true
}

// IgnoresCase holds for NOCASE. It refuses any collation other than that and BINARY.
func (sqliteDialect) IgnoresCase(r *reporter, collation string) bool {
	if collation == "nocase" {
		r.schemaCaveat(onSQLite, "collation NOCASE also ignores accents and the case of non-ASCII letters, unlike SQLite's")
		return true
	}
	r.refuseIf(collation != "" && collation != "binary", "collate", "collation "+collation)
	return false
}

// DecodeDumpedRows evaluates the calls with which .dump writes control characters.
func (sqliteDialect) DecodeDumpedRows(n *nodes.InsertStmt) { visitTree(n.SelectStmt, decodeStrings) }

// FinishSchema adopts a schema that was loaded in another dialect, unless that has converted its dates.
func (dialect sqliteDialect) FinishSchema(d *frontDatabase) {
	if d.times.rewritten {
		raise(NotSupported, "the schema's dates were converted, but SQLite keeps them as written: want SetDialect before Exec")
	}
	d.SetDialect(dialect)
}

// StricterBeginnings returns BEGIN IMMEDIATE, since SQLite has only one isolation level.
func (sqliteDialect) StricterBeginnings() []Beginning {
	return []Beginning{{Name: "begin immediate", Words: "begin immediate", Level: txnproto.DefaultLevel}}
}

// Connect returns nil, because the engines share no state.
func (sqliteDialect) Connect(*execDatabase) protocolServer { return nil }

// Engine returns SQLite's engine, under any protocol.
func (sqliteDialect) Engine(x *executor) engine {
	_, native := x.run.session.dialect.(sqliteDialect)
	en := reuseEngine[sqliteEngine](x)
	*en = sqliteEngine{genericEngine: &x.generic, native: native}
	return en
}
