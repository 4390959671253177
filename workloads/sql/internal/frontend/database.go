package frontend

import (
	"math"
	"strings"

	"interleave/internal/base/message"
	"interleave/txnproto"
	"interleave/workloads/sql/innodbserver"
	"interleave/workloads/sql/internal/ddl"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// Database accepts SQL text. It adds the state of parsing and planning to the database that the
// executor sees.
type Database struct {
	*exec.Database
	dialect Dialect // the dialect of the schema
	rules   *Rules  // the rules of that dialect
	env     plan.Environment
	log     diag.Log

	execs          uint64 // the number of BeginSetup calls; it selects each call's random stream
	serverEvidence innodbserver.Evidence
	assumed        innodbserver.Assumed // the executable comments that the schema was loaded with
}

// NewDatabase returns an empty database. Its setup statements and its new sessions run in the given
// dialect, which is also that of the schema until SetDialect is called.
func NewDatabase(dialect Dialect) *Database {
	d := &Database{Database: exec.NewDatabase(dialect)}
	d.env = plan.Environment{Catalog: d.Catalog, Log: &d.log, Clock: &d.Clock}
	d.SetDialect(dialect)
	return d
}

// SetDialect selects the dialect in which the schema and all statements are parsed and compiled.
func (d *Database) SetDialect(dialect Dialect) {
	d.dialect, d.rules, d.SchemaDialect = dialect, dialect.FrontendRules(), dialect
	d.env.SetDialect(dialect)
}

// SetProtocol names the protocol that sessions run under. server is the dialect of the system that the
// protocol models, or nil if it models none.
func (d *Database) SetProtocol(p *txnproto.Protocol, params txnproto.Params, server Dialect) {
	if caveat := d.serverEvidence.Caveat(p, params); caveat != "" {
		d.Caveats = []string{caveat}
	}
	if comment := d.assumed.IgnoredBy(p, params); comment != "" {
		d.Caveats = append(d.Caveats, "the schema was loaded with "+comment)
	}
	d.Connect(p, params, server)
}

// FinishSchema puts the pending foreign keys into effect, and applies a dialect's rules to the complete
// schema. Statements that were prepared earlier do not use the indexes that this adds.
func (d *Database) FinishSchema(dialect Dialect) (err *diag.Error) {
	defer diag.Catch(&err)
	if err := d.ResumeForeignKeys(); err != nil {
		return err
	}
	dialect.FinishSchema(d)
	d.RebuildIndexes()
	return nil
}

// NewDDL returns a compiler for schema changes that the engine makes itself, outside any SQL statement.
func (d *Database) NewDDL() *ddl.Compiler { return d.newCompiler(&exec.Statement{}).ddl }

// SelectParams returns params plus the protocol parameters implied by the SQL seen so far: SQLite's journal mode,
// and whether InnoDB's server is MySQL or MariaDB. server has the same meaning as in SetProtocol.
func (d *Database) SelectParams(p *txnproto.Protocol, params txnproto.Params, server Dialect) txnproto.Params {
	if d.Journal.Mode != "" && exec.RulesOf(server).JournalModes {
		return params.With("journal_mode", d.Journal.Mode)
	}
	return d.serverEvidence.Select(p, params)
}

// ReadDumpHeader looks for a server version in the header comments of a dump file, and records it for
// SelectParams.
func (d *Database) ReadDumpHeader(text string) { d.serverEvidence.AddHeader(text) }

// DescribeServer names the server that the protocol models, and says how to select another. It returns "" if
// the protocol has no choice of servers.
func (d *Database) DescribeServer() message.Message {
	if d.Protocol == nil {
		return nil
	}
	return d.serverEvidence.Describe(d.Protocol, d.Params)
}

// Ask prepares a statement and runs it, as a server does with a statement that it receives as text. The
// statement is nil if it could not be prepared.
func (d *Database) Ask(s *exec.Session, store rowstore.Store, text diag.Source, variable func(string) (value.Value, bool)) (*exec.Statement, exec.Answer) {
	st, err := d.Prepare(text)
	if err != nil {
		return nil, s.Reject(store, text, err)
	}
	return st, s.Run(store, st, variable)
}

// Table is the contents of a table.
type Table struct {
	Name    string
	Columns []string
	Rows    [][]value.Value
}

// ReadTables reads all tables from a store, in order of creation.
func (d *Database) ReadTables(store rowstore.Store) []Table {
	s := d.NewSession(nil)
	s.RowLimit, s.Unlimited = math.MaxInt64, true
	var all []Table
	for _, t := range d.Tables {
		st, a := d.Ask(&s, store, diag.Source{Text: "select * from " + quoteIdentifier(t.Name)}, nil)
		if a.Err != nil {
			panic("sql: reading " + t.Name + ": " + a.Err.Error())
		}
		all = append(all, Table{t.Name, st.Columns, a.Rows})
	}
	return all
}

func quoteIdentifier(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }
