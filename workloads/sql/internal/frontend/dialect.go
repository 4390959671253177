package frontend

import (
	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/ddl"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/sqltext"
)

// Dialect covers all the differences between SQL systems. Packages postgres, innodb and sqlite implement it. Each
// embedded interface is declared by the package that calls it.
type Dialect interface {
	plan.Dialect
	ddl.Dialect
	exec.Dialect

	// FrontendRules returns the same rules on every call.
	FrontendRules() *Rules
	// DecodeDumpedRows replaces the function calls with which a dump tool encodes values by literals.
	DecodeDumpedRows(n *nodes.InsertStmt)
	// FinishSchema applies the system's rules to a complete schema. It may raise an error.
	FinishSchema(d *Database)
	// StricterBeginnings lists the ways to begin a transaction above the default isolation level.
	StricterBeginnings() []Beginning
}

// Rules describes a dialect's syntax and session commands.
type Rules struct {
	// Syntax selects the grammar. PostgreSQL's grammar is the fallback in every dialect.
	Syntax sqltext.Syntax
	// ServerVariants means that several server products, such as MySQL and MariaDB, share the dialect. Each
	// statement is then checked for signs of which product it was written for, and the product decides which of
	// its executable comments run.
	ServerVariants bool
	// LacksLockingClause means that the server has no SELECT … FOR UPDATE.
	LacksLockingClause bool
	// ValuesReadColumns means that the server lets the VALUES of an INSERT refer to columns.
	ValuesReadColumns bool
	// IsolationIsSessionVariable makes SET transaction_isolation apply to the session, not the transaction.
	IsolationIsSessionVariable bool
}

// Beginning is a way to begin a transaction.
type Beginning struct {
	Name, Words string
	Level       txnproto.Level // the isolation level that it requests, or DefaultLevel
}
