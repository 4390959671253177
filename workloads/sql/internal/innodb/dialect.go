package innodb

import (
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/base/message"
	"interleave/txnproto"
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

// Dialect implements frontend.Dialect for MySQL and MariaDB with InnoDB.
type Dialect struct{}

var (
	semantics = expr.Semantics{
		NumericBooleans: true, PrintsBooleansAsIntegers: true, NullsSortFirst: true, RefusesShorteningCasts: true,
		DecimalDivision: true, PadsDecimals: true, StringToNumber: stringToNumber,
		Fold: value.FoldText, DerivesCollations: true, LengthInBytes: true, StrictConcat: true, StrictExtremes: true,
		IntervalArithmeticOnly: true, ComparesDatesAsTimestamps: true,
	}
	planningRules = plan.Rules{
		CaseInsensitiveNames: true, LocksAggregates: true, SubqueryLimitError: mysqlNotSupportedYet,
		LikePrefixRanges: true, InequalityRanges: true, SemiJoins: true, MergesDerivedTables: true,
		CascadesSkipTriggers: true,
		Union:                plan.UnionRules{ColumnCountError: "1222", DropsArmOrder: true},
	}
	schemaRules    = ddl.Rules{AutoIncrement: true, InheritsCollation: true, AllowsNonUniqueParents: true}
	frontendRules  = frontend.Rules{Syntax: sqltext.MySQL, ServerVariants: true, ValuesReadColumns: true, IsolationIsSessionVariable: true}
	executionRules = exec.Rules{Errors: errorCodes, ConvertsImplicitly: true, ReadOnlySharesLocks: true}
)

// errorCodes maps SQLSTATEs to the servers' error numbers.
var errorCodes = map[diag.Code]diag.Error{
	diag.LockNotAvailable:    {Code: diag.LockWaitTimeout, Text: "Lock wait timeout exceeded; try restarting transaction"},
	diag.DeadlockDetected:    {Code: diag.LockDeadlock, Text: "Deadlock found when trying to get lock; try restarting transaction"},
	diag.SerializationError:  {Code: diag.RecordChanged, Text: "Record has changed since last read"},
	diag.ActiveTransaction:   {Code: "1568"},
	diag.NotNullViolation:    {Code: "1048"},
	diag.ForeignKeyViolation: {Code: "23000"}, // 1451 or 1452
	diag.UniqueViolation:     {Code: "1062"},
	diag.CheckViolation:      {Code: "4025"}, // 3819 in MySQL
	diag.SyntaxError:         {Code: "1064"},
	diag.UndefinedTable:      {Code: "1146"},
	diag.UndefinedColumn:     {Code: "1054"},
	diag.CardinalityWrong:    {Code: "1242"},
	diag.NoSavepoint:         {Code: "1305"},
	diag.NoTransaction:       {Code: "1305"},
	diag.ReadOnlyTransaction: {Code: "1792"},
}

// Identity implements plan.Dialect.
func (Dialect) Identity() diag.Target { return diag.Target{Name: "innodb", System: diag.InnoDB} }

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

// DeclareCounters does nothing, because AUTO_INCREMENT uses a sequence.
func (Dialect) DeclareCounters(*ddl.Compiler, *catalog.Table, *nodes.CreateStmt) {}

// DecodeDumpedRows does nothing, because mysqldump writes only literals.
func (Dialect) DecodeDumpedRows(*nodes.InsertStmt) {}

// ResolveType resolves the type names of the MySQL grammar.
func (Dialect) ResolveType(r *catalog.Resolver, spec catalog.TypeSpec) (value.Type, bool) {
	if spec.Namespace != sqlgrammar.MySQLTypes {
		return value.Type{}, false
	}
	return mysqlType(r, spec.Name, spec.Limits, spec.Labels), true
}

// IgnoresCase returns true for the default collation, and for collations whose names end in _ci.
func (Dialect) IgnoresCase(r *diag.Reporter, collation string) bool {
	if strings.HasSuffix(collation, "_as_ci") {
		r.SchemaCaveat(diag.InnoDB, "collation "+collation+" is simulated as accent-insensitive")
	}
	return collation == "" || strings.HasSuffix(collation, "_ci")
}

// FinishSchema rejects deferred foreign keys, and adds an index for each foreign key that has none. That
// index counts as part of CREATE TABLE, so its entries are written before those of indexes added later.
func (Dialect) FinishSchema(d *frontend.Database) {
	c := d.NewDDL()
	for _, t := range d.Tables {
		for _, f := range t.ForeignKeys {
			if f.Deferred {
				diag.Raise(diag.NotSupported, "foreign key %q is INITIALLY DEFERRED: InnoDB has only immediate constraints", f.Name)
			}
			if f.ChildIndex() == nil {
				x := &catalog.Index{Name: f.Name, Columns: f.Columns}
				c.AddIndex(t, x)
				last := len(t.Indexes) - 1
				t.Indexes = slices.Insert(t.Indexes[:last], min(t.DeclaredIndexes, last), x)
				t.DeclaredIndexes++
			}
		}
	}
}

// StricterBeginnings returns the statements that begin a serializable transaction.
func (Dialect) StricterBeginnings() []frontend.Beginning {
	return []frontend.Beginning{{Name: "serializable, with retry", Words: "set transaction isolation level serializable; begin", Level: txnproto.Serializable}}
}

// Connect reads the parameters of the protocol innodb.
func (Dialect) Connect(d *exec.Database) exec.ProtocolServer {
	product := d.Params.Choice("server")
	s := &server{mysql: product != "mariadb", mysql9: product == "mysql", checksKeysFirst: product == "mysql"}
	s.checksSnapshot = !s.mysql && d.Params.Bool("innodb_snapshot_isolation")
	switch d.Params.Choice("transaction_isolation") {
	case "read-uncommitted":
		s.level = txnproto.ReadUncommitted
	case "read-committed":
		s.level = txnproto.ReadCommitted
	case "serializable":
		s.level = txnproto.Serializable
	}
	return s
}

// Engine returns InnoDB's engine for a session with the option LocksRanges, under any protocol. It also returns the
// engine outside simulated transactions, such as to load an InnoDB schema; without LocksRanges, the engine reads rows
// as the generic engine does.
func (Dialect) Engine(x *exec.Executor) exec.Engine {
	r := &x.Run
	if r.Simulated && !r.Session.Options.LocksRanges {
		return nil
	}
	server, ok := r.DB.Server.(*server)
	if !ok {
		server = &defaultServer
	}
	_, native := r.Session.Dialect.(Dialect)
	en := exec.ReuseEngine[engine](x)
	*en = engine{Generic: &x.Generic, server: server, native: native, locksRanges: r.Session.Options.LocksRanges}
	en.optimizer = optimizer{run: r, db: r.DB, access: &x.Access, reader: &x.Reader, server: server, engine: en}
	en.modifier = writer{
		run: r, db: r.DB, access: &x.Access, reader: &x.Reader, writer: &x.Writer, keys: &x.Keys, server: server, engine: en,
	}
	return en
}

// server implements exec.ProtocolServer. It describes the product and its configuration.
type server struct {
	mysql           bool           // the product is MySQL, not MariaDB
	mysql9          bool           // the product is MySQL 9.6
	checksKeysFirst bool           // foreign keys are enforced above the storage engine, before a row is written
	checksSnapshot  bool           // innodb_snapshot_isolation is on, which disables semi-consistent reads
	level           txnproto.Level // the default isolation level; unset for repeatable read
}

// defaultServer is MariaDB with its defaults. It applies while no protocol is set, and under other protocols.
var defaultServer server

func (s *server) Rules() expr.ServerRules {
	return expr.ServerRules{
		DropsGuardDigits: s.mysql9, ComparesGuardDigits: s.mysql, UnpaddedBranches: s.mysql, RoundKeepsScale: s.mysql,
		StrictDeletes: s.mysql, ComparesStringsAsDoubles: s.mysql, DefaultsToUTF8: s.mysql,
	}
}

func (*server) ScanCaveat() message.Message { return nil }
