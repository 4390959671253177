package sql

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/innodbserver"
	"interleave/internal/sql/sqltext"
	"interleave/txnproto"
)

// statementHeader is what a client can see of a prepared statement.
type statementHeader struct {
	Source
	Verb Verb
	// Level is what begin or set transaction asks for; DefaultLevel: nothing.
	Level txnproto.Level
	// Mode is what MySQL or SQLite say in it and PostgreSQL does not know: immediate in begin
	// immediate.
	Mode string
}

// execStatement is a prepared statement. It can run any number of times, in any session.
type execStatement struct {
	statementHeader
	// Columns are the names of the columns of its result; nil: it has none.
	Columns []string

	tag        string // of the answer, "INSERT 0"
	query      *query
	change     *changing
	do         func(r *executor) // of what concerns the session alone
	readOnly   *bool             // what begin or set transaction says of it
	name       string            // of a savepoint
	row        []Value           // the result of a pragma
	autocommit *bool             // what SET autocommit says
	define     func()            // runs DDL
	namedLock  string            // LOCK TABLE, or the advisory lock function that it calls

	statementInfo
	deviations []deviation
	assumed    innodbserver.Assumed
}

// Verb is what a statement does to its transaction.
type Verb uint8

// The verbs.
const (
	Works       Verb = iota // reads or writes
	Begins                  // begin, start transaction
	Commits                 // commit, end
	RollsBack               // rollback
	SetsLevel               // set transaction
	Saves                   // savepoint
	Releases                // release
	RollsBackTo             // rollback to
	Sets                    // set: it concerns the session alone
	Defines                 // create, alter, drop
)

// Prepare makes one statement ready, against the tables there are. The error names the place.
func (d *frontDatabase) Prepare(t Source) (s *execStatement, err *Error) {
	defer d.reclassify(t, &err)
	defer catch(&err)
	s = &execStatement{statementHeader: statementHeader{Source: t}}
	c := d.newCompiler(s)
	if d.blankComments(s) {
		return s, nil
	}
	c.statement(s, c.parser.parse(s))
	c.parser.checkTokens()
	s.deviations = d.log.deviations
	s.query.checkSeries()
	if s.change != nil {
		s.change.query.checkSeries()
	}
	return s, nil
}

func (c *statementCompiler) statement(s *execStatement, n nodes.Node) {
	c.check.checkClauses(n)
	if _, creates := n.(*nodes.CreateStmt); !creates || !c.db.declared.loading { // later statements need the table
		c.log.stopIfRefused()
	}
	if !c.utilityStatement(s, n) {
		c.commonStatement(s, n)
	}

	if s.change != nil {
		c.writes.dialectClauses(s.change)
		c.writes.checkChange(s.change)
		s.Columns = s.change.heads
	}
	s.namedLock = cmp.Or(s.namedLock, s.advisory.function)
	if s.define == nil {
		c.log.stopIfRefused()
	}
}

// commonStatement compiles a query, a write or a session statement, and refuses any other.
func (c *statementCompiler) commonStatement(s *execStatement, n nodes.Node) {
	switch n := n.(type) {
	case *nodes.SelectStmt:
		s.query, s.Columns = c.queries.query(n)
		s.tag = "SELECT"
		s.query.roundQuotients()
	case *nodes.InsertStmt, *nodes.UpdateStmt, *nodes.DeleteStmt:
		s.change = c.writes.change(n)
		s.tag = s.change.tag
	case *nodes.TransactionStmt:
		c.commands.transaction(s, n)
	case *nodes.VariableSetStmt:
		c.commands.set(s, n)
	case *nodes.ConstraintsSetStmt:
		c.beyond("constraints", "SET CONSTRAINTS")
	case *nodes.LockStmt:
		c.commands.lockTables(s, n)
	default:
		word := s.Text
		if i := strings.IndexAny(word, " \t\r\n("); i > 0 {
			word = word[:i]
		}
		what := strings.ToLower(word)
		if words := strings.Fields(strings.Replace(strings.ToLower(sqltext.Excerpt(s.Text)), " or replace", "", 1)); len(words) > 1 && (what == "create" || what == "alter" || what == "set") {
			what += " " + words[1]
		}
		c.beyond(word, cmp.Or(outOfScope(sqltext.OutlineOf(c.Text)), strings.ToUpper(what)))
	}
}

var levels = map[string]txnproto.Level{
	"read uncommitted": txnproto.ReadUncommitted, "read committed": txnproto.ReadCommitted,
	"repeatable read": txnproto.RepeatableRead, "serializable": txnproto.Serializable,
}

func (c *commandCompiler) transaction(s *execStatement, n *nodes.TransactionStmt) {
	if n.Chain {
		c.beyond("chain", "AND CHAIN")
	}
	c.refuseIf(s.Mode == "concurrent", "concurrent", "BEGIN CONCURRENT")
	s.name = n.Savepoint
	switch n.Kind {
	case nodes.TRANS_STMT_BEGIN, nodes.TRANS_STMT_START:
		s.Verb, s.tag = Begins, "BEGIN"
		c.modes(s, n.Options)
	case nodes.TRANS_STMT_COMMIT:
		s.Verb, s.tag = Commits, "COMMIT"
	case nodes.TRANS_STMT_ROLLBACK:
		s.Verb, s.tag = RollsBack, "ROLLBACK"
	case nodes.TRANS_STMT_SAVEPOINT:
		s.Verb, s.tag = Saves, "SAVEPOINT"
	case nodes.TRANS_STMT_RELEASE:
		s.Verb, s.tag = Releases, "RELEASE"
	case nodes.TRANS_STMT_ROLLBACK_TO:
		s.Verb, s.tag = RollsBackTo, "ROLLBACK"
	default:
		c.beyond("prepared", "a prepared transaction")
	}
}

// modes reads the modes of begin and set transaction.
func (c *commandCompiler) modes(s *execStatement, l *nodes.List) {
	if l == nil {
		return
	}
	for _, i := range l.Items {
		d, ok := i.(*nodes.DefElem)
		if !ok {
			c.beyond("transaction", "this form of SET TRANSACTION")
		}
		value := argument(d.Arg)
		switch d.Defname {
		case "transaction_isolation":
			s.Level = c.levelNamed(d.Defname, value)
		case "transaction_read_only":
			only := value == "1" || value == "true" || value == "t"
			s.readOnly = &only
		default:
			c.beyond("deferrable", "a deferrable transaction")
		}
	}
}

// argument is the value of a setting as text.
func argument(n nodes.Node) string {
	k, ok := n.(*nodes.A_Const)
	if !ok {
		return ""
	}
	switch v := k.Val.(type) {
	case *nodes.String:
		return v.Str
	case *nodes.Integer:
		return fmt.Sprint(v.Ival)
	case *nodes.Boolean:
		return fmt.Sprint(v.Boolval)
	default:
		return ""
	}
}

// Answer is what a statement has come to.
type Answer struct {
	// Rows are those of its result, with a value for each of Statement.Columns.
	Rows [][]Value
	Tag  string // "UPDATE 1", as psql shows it
	Err  *Error
	// Ends says that the transaction is over with the statement: the caller now commits it, or
	// rolls it back.
	Ends End
}

// End is how a transaction is to end.
type End uint8

// The ends.
const (
	GoesOn End = iota
	Commit
	Rollback
)

// OnlyReads reports whether the statement writes nothing and locks nothing.
func (s *execStatement) OnlyReads() bool {
	return !s.writes() && s.define == nil && !s.locksRows
}

func (s *execStatement) writes() bool { return s.change != nil || s.modifying != nil }

// ConcernsSession reports whether a statement does not look at the store.
func (v Verb) ConcernsSession() bool { return v == Begins || v == SetsLevel || v == Sets }

// statementInfo is what planning records about a statement as a whole, including its subqueries.
type statementInfo struct {
	tables     []tableLock // the tables that it names
	scans      []tableScan
	modifying  []*cte // the data-modifying queries of its WITH clause
	locksRows  bool   // it has a locking clause
	noWait     bool   // it has NOWAIT
	subqueries subqueries
	advisory   advisoryCalls
}
