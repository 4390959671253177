package sql

import (
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqlgrammar"
	"interleave/internal/sql/sqltext"
	"interleave/txnproto"
)

// innodbDialect implements frontDialect for MySQL and MariaDB with InnoDB.
type innodbDialect struct{}

var (
	innodbSemantics = semantics{
		NumericBooleans: true, PrintsBooleansAsIntegers: true, NullsSortFirst: true, RefusesShorteningCasts: true,
		DecimalDivision: true, PadsDecimals: true,
		Fold: foldText, DerivesCollations: true, LengthInBytes: true, StrictConcat: true, StrictExtremes: true,
		IntervalArithmeticOnly: true, ComparesDatesAsTimestamps: true,
	}
	innodbPlanning = planRules{
		CaseInsensitiveNames: true, LocksAggregates: true, SubqueryLimitError: mysqlNotSupportedYet,
		LikePrefixRanges: true, InequalityRanges: true, SemiJoins: true, MergesDerivedTables: true,
		CascadesSkipTriggers: true,
		Union:                unionRules{ColumnCountError: "1222", DropsArmOrder: true},
	}
	innodbSchema    = ddlRules{AutoIncrement: true, InheritsCollation: true, AllowsNonUniqueParents: true}
	innodbFrontend  = frontRules{Syntax: sqltext.MySQL, ServerVariants: true, ValuesReadColumns: true, IsolationIsSessionVariable: true}
	innodbExecution = execRules{Errors: innodbErrors, ConvertsImplicitly: true, ReadOnlySharesLocks: true}
)

// innodbErrors maps SQLSTATEs to the servers' error numbers.
var innodbErrors = map[Code]Error{
	LockNotAvailable:    {Code: LockWaitTimeout, Text: "Lock wait timeout exceeded; try restarting transaction"},
	DeadlockDetected:    {Code: LockDeadlock, Text: "Deadlock found when trying to get lock; try restarting transaction"},
	SerializationError:  {Code: RecordChanged, Text: "Record has changed since last read"},
	ActiveTransaction:   {Code: "1568"},
	NotNullViolation:    {Code: "1048"},
	ForeignKeyViolation: {Code: "23000"}, // 1451 or 1452
	UniqueViolation:     {Code: "1062"},
	CheckViolation:      {Code: "4025"}, // 3819 in MySQL
	SyntaxError:         {Code: "1064"},
	UndefinedTable:      {Code: "1146"},
	UndefinedColumn:     {Code: "1054"},
	CardinalityWrong:    {Code: "1242"},
	NoSavepoint:         {Code: "1305"},
	NoTransaction:       {Code: "1305"},
	ReadOnlyTransaction: {Code: "1792"},
}

func (innodbDialect) Identity() dialectID        { return dialectID{Name: "innodb", System: onInnoDB} }
func (innodbDialect) Semantics() *semantics      { return &innodbSemantics }
func (innodbDialect) PlanningRules() *planRules  { return &innodbPlanning }
func (innodbDialect) SchemaRules() *ddlRules     { return &innodbSchema }
func (innodbDialect) FrontendRules() *frontRules { return &innodbFrontend }
func (innodbDialect) ExecutionRules() *execRules { return &innodbExecution }

// DeclareCounters does nothing, because AUTO_INCREMENT uses a sequence.
func (innodbDialect) DeclareCounters(*ddlCompiler, *table, *nodes.CreateStmt) {}

// DecodeDumpedRows does nothing, because mysqldump writes only literals.
func (innodbDialect) DecodeDumpedRows(*nodes.InsertStmt) {}

// ResolveType resolves the type names of the MySQL grammar.
func (innodbDialect) ResolveType(r *resolver, spec typeSpec) (Type, bool) {
	if spec.namespace != sqlgrammar.MySQLTypes {
		return Type{}, false
	}
	return r.mysqlType(spec.name, spec.limits, spec.labels), true
}

// IgnoresCase holds for the default collation, and for those whose names end in _ci.
func (innodbDialect) IgnoresCase(r *reporter, collation string) bool {
	if strings.HasSuffix(collation, "_as_ci") {
		r.schemaCaveat(onInnoDB, "collation "+collation+" is simulated as accent-insensitive")
	}
	return collation == "" || strings.HasSuffix(collation, "_ci")
}

// FinishSchema rejects deferred foreign keys, and adds an index for each foreign key that has none. That
// index counts as part of CREATE TABLE, so its entries are written before those of indexes added later.
func (innodbDialect) FinishSchema(d *frontDatabase) {
	c := d.newDDL()
	for _, t := range d.tables {
		for _, f := range t.refers {
			if f.deferred {
				raise(NotSupported, "foreign key %q is INITIALLY DEFERRED: InnoDB has only immediate constraints", f.name)
			}
			if f.childIndex() == nil {
				x := &index{name: f.name, columns: f.columns}
				c.addIndex(t, x)
				last := len(t.indexes) - 1
				t.indexes = slices.Insert(t.indexes[:last], min(t.declaredIndexes, last), x)
				t.declaredIndexes++
			}
		}
	}
}

// StricterBeginnings returns serializable.
func (innodbDialect) StricterBeginnings() []Beginning {
	return []Beginning{{Name: "serializable, with retry", Words: "set transaction isolation level serializable; begin", Level: txnproto.Serializable}}
}

// Connect reads the parameters of the protocol innodb.
func (innodbDialect) Connect(d *execDatabase) protocolServer {
	product := d.params.Choice("server")
	s := &innodbServer{mysql: product != "mariadb", mysql9: product == "mysql", checksKeysFirst: product == "mysql"}
	s.checksSnapshot = !s.mysql && d.params.Bool("innodb_snapshot_isolation")
	switch d.params.Choice("transaction_isolation") {
	case "read-uncommitted":
		s.level = txnproto.ReadUncommitted
	case "read-committed":
		s.level = txnproto.ReadCommitted
	case "serializable":
		s.level = txnproto.Serializable
	}
	return s
}

// Engine returns InnoDB's engine for a session that locks ranges, under any protocol. The engine also
// loads an InnoDB schema, but then reads as the generic engine does.
func (innodbDialect) Engine(x *executor) engine {
	r := &x.run
	if r.simulated && !r.session.options.LocksRanges {
		return nil
	}
	server, ok := r.db.server.(*innodbServer)
	if !ok {
		server = &defaultServer
	}
	_, native := r.session.dialect.(innodbDialect)
	en := reuseEngine[innodbEngine](x)
	*en = innodbEngine{genericEngine: &x.generic, server: server, native: native, locksRanges: r.session.options.LocksRanges}
	en.optimizer = innodbOptimizer{run: r, db: r.db, access: &x.access, reader: &x.reader, server: server, engine: en}
	en.modifier = innodbWriter{
		run: r, db: r.db, access: &x.access, reader: &x.reader, writer: &x.writer, keys: &x.keys, server: server, engine: en,
	}
	return en
}

// innodbServer implements protocolServer. It describes the product and its configuration.
type innodbServer struct {
	mysql           bool           // the product is MySQL, not MariaDB
	mysql9          bool           // it is MySQL 9.6
	checksKeysFirst bool           // foreign keys are enforced above the storage engine, before a row is written
	checksSnapshot  bool           // innodb_snapshot_isolation is on, which disables semi-consistent reads
	level           txnproto.Level // the default isolation level, unless that is repeatable read
}

// defaultServer is MariaDB with its defaults. It applies while no protocol is set, and under other protocols.
var defaultServer innodbServer

func (s *innodbServer) Rules() serverRules {
	return serverRules{
		DropsGuardDigits: s.mysql9, ComparesGuardDigits: s.mysql, UnpaddedBranches: s.mysql, RoundKeepsScale: s.mysql,
		StrictDeletes: s.mysql, DefaultsToUTF8: s.mysql,
	}
}

func (*innodbServer) ScanCaveat() string { return "" }
