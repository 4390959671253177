package sqlite

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/ddl"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/frontend"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/sqlgrammar"
	"interleave/workloads/sql/internal/value"
	"interleave/workloads/sql/sqltext"
)

// Dialect implements frontend.Dialect for SQLite.
type Dialect struct{}

var (
	semantics = expr.Semantics{
		NumericBooleans: true, PrintsBooleansAsIntegers: true, NullsSortFirst: true, DynamicTyping: true, RefusesShorteningCasts: true,
		Fold: value.FoldASCII, LikeIgnoresCase: true, LikeLacksEscapes: true,
		TextTimes: true,
	}
	planningRules = plan.Rules{
		CaseInsensitiveNames: true, ReplaceSkipsTriggers: true,
		Union: plan.UnionRules{ColumnCountError: "SQLITE_ERROR", LacksParentheses: true},
	}
	schemaRules    = ddl.Rules{BindsForeignKeysLate: true, TruncateEvent: "delete"} // TRUNCATE stands for DELETE
	frontendRules  = frontend.Rules{Syntax: sqltext.SQLite, LacksLockingClause: true}
	executionRules = exec.Rules{Errors: errorCodes, ConvertsImplicitly: true, ActsOnEachRow: true, UnionKeepsLast: true, JournalModes: true}
)

// errorCodes maps SQLSTATEs to the names of SQLite's result codes.
var errorCodes = map[diag.Code]diag.Error{
	diag.LockNotAvailable:    {Code: diag.SQLiteBusy, Text: "database is locked"},
	diag.DeadlockDetected:    {Code: diag.SQLiteBusy, Text: "database is locked"},
	diag.SerializationError:  {Code: diag.SQLiteBusySnapshot, Text: "database is locked"},
	diag.NotNullViolation:    {Code: "SQLITE_CONSTRAINT"},
	diag.ForeignKeyViolation: {Code: "SQLITE_CONSTRAINT"},
	diag.UniqueViolation:     {Code: "SQLITE_CONSTRAINT"},
	diag.CheckViolation:      {Code: "SQLITE_CONSTRAINT"},
	diag.ActiveTransaction:   {Code: "SQLITE_ERROR"},
	diag.NoTransaction:       {Code: "SQLITE_ERROR"},
	diag.NoSavepoint:         {Code: "SQLITE_ERROR"},
	diag.SyntaxError:         {Code: "SQLITE_ERROR"},
	diag.UndefinedTable:      {Code: "SQLITE_ERROR"},
	diag.UndefinedColumn:     {Code: "SQLITE_ERROR"},
}

// Identity implements plan.Dialect.
func (Dialect) Identity() diag.Target { return diag.Target{Name: "sqlite", System: diag.SQLite} }

// Semantics implements plan.Dialect.
func (Dialect) Semantics() *expr.Semantics { return &semantics }

// PlanningRules implements plan.Dialect.
func (Dialect) PlanningRules() *plan.Rules { return &planningRules }

// SchemaRules implements ddl.Dialect.
func (Dialect) SchemaRules() *ddl.Rules { return &schemaRules }

// FrontendRules implements frontend.Dialect.
func (Dialect) FrontendRules() *frontend.Rules { return &frontendRules }

// ExecutionRules implements exec.Dialect.
func (Dialect) ExecutionRules() *exec.Rules { return &executionRules }

// OrderKeys keeps the indexes in the order in which they are declared.
func (Dialect) OrderKeys(_ *catalog.Table, elements []ddl.Element) []ddl.Element { return elements }

// ResolveType resolves the type names of the SQLite grammar.
func (Dialect) ResolveType(r *catalog.Resolver, spec catalog.TypeSpec) (value.Type, bool) {
	if spec.Namespace != sqlgrammar.SQLiteTypes {
		return value.Type{}, false
	}
	return sqliteType(r, spec.Name), true
}

// IgnoresCase returns true for NOCASE. It refuses any collation other than NOCASE and BINARY.
func (Dialect) IgnoresCase(r *diag.Reporter, collation string) bool {
	if collation == "nocase" {
		r.SchemaCaveat(diag.SQLite, "collation NOCASE also ignores accents and the case of non-ASCII letters, unlike SQLite's")
		return true
	}
	r.RefuseIf(collation != "" && collation != "binary", "collate", "collation "+collation)
	return false
}

// DecodeDumpedRows evaluates the function calls, such as char(10), that .dump uses to write control characters.
func (Dialect) DecodeDumpedRows(n *nodes.InsertStmt) { ast.Walk(n.SelectStmt, decodeStrings) }

// FinishSchema switches the database to the SQLite dialect, in case its schema was loaded in another one. It fails if
// loading has reformatted any dates, because SQLite keeps them as written.
func (dialect Dialect) FinishSchema(d *frontend.Database) {
	if d.Times.Rewritten {
		diag.Raise(diag.NotSupported, "the schema's dates were converted, but SQLite keeps them as written: want SetDialect before Exec")
	}
	d.SetDialect(dialect)
}

// StricterBeginnings returns BEGIN IMMEDIATE, since SQLite has only one isolation level.
func (Dialect) StricterBeginnings() []frontend.Beginning {
	return []frontend.Beginning{{Name: "begin immediate", Words: "begin immediate", Level: txnproto.DefaultLevel}}
}

// Connect returns nil, because the engines share no state.
func (Dialect) Connect(*exec.Database) exec.ProtocolServer { return nil }

// Engine returns SQLite's engine, under any protocol.
func (Dialect) Engine(x *exec.Executor) exec.Engine {
	_, native := x.Run.Session.Dialect.(Dialect)
	en := exec.ReuseEngine[engine](x)
	*en = engine{Generic: &x.Generic, native: native}
	return en
}

// sqliteType applies the rules for column affinity. SQLite ignores lengths and scales.
func sqliteType(r *catalog.Resolver, name string) value.Type {
	has := func(parts ...string) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(name, part) })
	}
	switch {
	case has("int"), value.SerialTypes[name] != "":
		return value.Type{Kind: value.Int, Name: "integer", Bits: 64}
	case has("char", "clob", "text"):
		return value.BuiltinTypes["text"]
	case has("blob"):
		return value.Type{Kind: value.Text, Name: value.BlobType}
	case name == "" || name == "any":
		return value.Type{Name: "any", Domain: &value.Domain{Untyped: true}}
	case has("real", "floa", "doub"):
		return value.BuiltinTypes["float8"]
	case has("timestamp"):
		name = "timestamp"
	}
	// The remaining types have numeric affinity, which keeps text that is not a number.
	name = cmp.Or(catalog.TypeSynonyms[name], name)
	if _, known := value.BuiltinTypes[name]; known || slices.Contains(value.OpaqueTypes, name) {
		return r.PostgresType(name, nil)
	}
	return value.BuiltinTypes["numeric"]
}
