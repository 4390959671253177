package frontend

import (
	"cmp"
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/sqltext"
)

// commandCompiler compiles transaction control, SET, SET CONSTRAINTS, LOCK TABLE and VACUUM.
type commandCompiler struct {
	*diag.Reporter
	db     *Database
	lookup *catalog.Resolver
	check  *plan.Checker
}

var levels = map[string]txnproto.Level{
	"read uncommitted": txnproto.ReadUncommitted, "read committed": txnproto.ReadCommitted,
	"repeatable read": txnproto.RepeatableRead, "serializable": txnproto.Serializable,
}

func (c *commandCompiler) transaction(s *exec.Statement, n *nodes.TransactionStmt) {
	if n.Chain {
		c.Unsupported("chain", "AND CHAIN")
	}
	c.RefuseIf(s.Mode == "concurrent", "concurrent", "BEGIN CONCURRENT")
	s.Savepoint = n.Savepoint
	switch n.Kind {
	case nodes.TRANS_STMT_BEGIN, nodes.TRANS_STMT_START:
		s.Verb, s.Tag = exec.Begins, "BEGIN"
		c.modes(s, n.Options)
	case nodes.TRANS_STMT_COMMIT:
		s.Verb, s.Tag = exec.Commits, "COMMIT"
	case nodes.TRANS_STMT_ROLLBACK:
		s.Verb, s.Tag = exec.RollsBack, "ROLLBACK"
	case nodes.TRANS_STMT_SAVEPOINT:
		s.Verb, s.Tag = exec.Saves, "SAVEPOINT"
	case nodes.TRANS_STMT_RELEASE:
		s.Verb, s.Tag = exec.Releases, "RELEASE"
	case nodes.TRANS_STMT_ROLLBACK_TO:
		s.Verb, s.Tag = exec.RollsBackTo, "ROLLBACK"
	default:
		c.Unsupported("prepared", "a prepared transaction")
	}
}

// modes compiles the transaction modes of BEGIN and SET TRANSACTION.
func (c *commandCompiler) modes(s *exec.Statement, l *nodes.List) {
	if l == nil {
		return
	}
	for _, i := range l.Items {
		d, ok := i.(*nodes.DefElem)
		if !ok {
			c.Unsupported("transaction", "this form of SET TRANSACTION")
		}
		text := ast.ConstText(d.Arg)
		switch d.Defname {
		case "transaction_isolation":
			s.Level = c.levelNamed(d.Defname, text)
		case "transaction_read_only":
			only := text == "1" || text == "true" || text == "t"
			s.ReadOnly = &only
		default:
			c.Unsupported("deferrable", "a deferrable transaction")
		}
	}
}

// weakestConflict maps a LOCK TABLE mode to the weakest conflicting mode among the table locks that queries and
// writes take implicitly.
var weakestConflict = map[txnproto.NamedLock]txnproto.NamedLock{
	txnproto.Share: txnproto.RowExclusive, txnproto.ShareRowExclusive: txnproto.RowExclusive,
	txnproto.Exclusive: txnproto.RowShare, txnproto.AccessExclusive: txnproto.AccessShare,
}

func (c *commandCompiler) lockTables(s *exec.Statement, n *nodes.LockStmt) {
	mode, locks := txnproto.NamedLock(n.Mode), &c.db.Locks // the grammar uses the same numbers for the modes
	var tables []*catalog.Table
	for _, item := range n.Relations.Items {
		c.check.CheckRelation(item.(*nodes.RangeVar))
		t := c.lookup.Table(item.(*nodes.RangeVar))
		tables = append(tables, t)
		if weakest, ok := weakestConflict[mode]; ok {
			if locks.Weakest == nil {
				locks.Weakest = map[*catalog.Table]txnproto.NamedLock{}
			}
			locks.Weakest[t] = min(weakest, cmp.Or(locks.Weakest[t], weakest))
		}
	}
	s.Tag, s.NamedLock = exec.LockTableTag, exec.LockTableTag
	s.Command = func(x *exec.Executor) {
		if !x.Run.Session.Open() {
			diag.Raise(diag.NoTransaction, "LOCK TABLE can only be used in transaction blocks")
		}
		for _, t := range tables {
			op := locks.Op("table "+t.Name, mode)
			if op.Newest = true; n.Nowait {
				op.Wait = txnproto.WaitNot
			}
			if refused := x.Access.Try(op).Refused; refused == txnproto.CannotLock {
				diag.Raise(diag.LockNotAvailable, "could not obtain lock on relation %q", t.Name)
			} else if refused != txnproto.NoReason {
				panic(diag.AbortError(refused))
			}
		}
	}
}

// setConstraints compiles SET CONSTRAINTS. Only foreign keys can be deferrable here.
func (c *commandCompiler) setConstraints(s *exec.Statement, n *nodes.ConstraintsSetStmt) {
	c.RefuseOn(diag.InnoDB|diag.SQLite, "constraints", exec.SetConstraintsTag)
	var keys []*catalog.ForeignKey
	for _, t := range c.db.Tables {
		keys = append(keys, t.ForeignKeys...)
	}
	var names []string // none for ALL
	for _, item := range ast.Items(n.Constraints) {
		name := item.(*nodes.RangeVar).Relname
		known := slices.ContainsFunc(keys, func(f *catalog.ForeignKey) bool { return f.Name == name && f.Deferrable })
		c.RefuseIf(!known, name, "SET CONSTRAINTS for "+name+", which is not a deferrable foreign key,")
		names = append(names, name)
	}
	keys = slices.DeleteFunc(keys, func(f *catalog.ForeignKey) bool {
		return !f.Deferrable || names != nil && !slices.Contains(names, f.Name)
	})
	s.Tag = exec.SetConstraintsTag
	s.Command = func(x *exec.Executor) { x.Keys.SetConstraints(keys, n.Deferred) }
}

// vacuum compiles VACUUM and ANALYZE, which have no effect in the simulator.
func (c *commandCompiler) vacuum(s *exec.Statement, n *nodes.VacuumStmt) {
	c.Caveat(diag.AllSystems, "VACUUM and ANALYZE are ignored: they take no locks and change no plans")
	if sqltext.OutlineOf(c.Text).Has("full") {
		c.RefuseOn(diag.AllSystems, "full", "concurrent DDL (VACUUM FULL)")
	}
	s.Verb, s.Tag = exec.Sets, "VACUUM"
	s.Command = func(x *exec.Executor) {
		if n.IsVacuumCmd && x.Run.Session.Open() {
			diag.Raise(diag.ActiveTransaction, "VACUUM cannot run inside a transaction block")
		}
	}
}
