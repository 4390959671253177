// Package sqlgrammar parses the SQL of MySQL, MariaDB and SQLite into the syntax trees of
// PostgreSQL's parser, so that one compiler serves all dialects.
//
//	text ── lex ──> tokens ── recursive descent ──> Statement: a tree, and the clauses that it lacks
//
// The grammar covers transactions, queries, writes, table definitions and the output of the dump
// tools. It follows the syntax summaries in the manuals of MySQL and SQLite, but reserves fewer words.
// A script variable, :name, is a column named ":name".
//
// A type keeps its own name, qualified by MySQLTypes or SQLiteTypes. In CREATE TABLE, an inline KEY is
// an IndexStmt, and a column or table attribute without a PostgreSQL form is a DefElem.
package sqlgrammar

import (
	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/sqltext"
)

// Statement is a parsed statement.
type Statement struct {
	Tree nodes.Node
	// Mode is deferred, immediate, exclusive or concurrent for BEGIN; snapshot for WITH CONSISTENT
	// SNAPSHOT; session for SET SESSION TRANSACTION; and share for LOCK IN SHARE MODE.
	Mode string

	Ignore, Replace bool        // INSERT IGNORE or OR IGNORE; REPLACE or OR REPLACE
	OnDuplicate     *nodes.List // the assignments of ON DUPLICATE KEY UPDATE; "excluded" is the new row
	Sort            *nodes.List // the ORDER BY clause of an UPDATE or DELETE
	Limit           nodes.Node
	Hints           map[*nodes.RangeVar][]IndexHint

	ANSIQuotes bool     // MySQL: double quotes were read as enclosing an identifier
	Ignored    []string // clauses that were dropped although they can affect locking
}

// IndexHint is USE, FORCE or IGNORE INDEX, INDEXED BY or NOT INDEXED.
type IndexHint struct {
	Ignore  bool
	Indexes []string // "primary" is the primary key
}

// Administrative is a statement that dumps contain and that changes no table, such as USE.
type Administrative struct {
	Command string // in upper case
	Name    string // the database of USE, the view of CREATE VIEW, or the collation of CREATE DATABASE
}

// Settings is a MySQL SET statement with several variables, a user variable or a global one.
type Settings struct{ Items []Setting }

// Setting is one assignment. The name of a user variable starts with @.
type Setting struct {
	Name, Value string
	Global      bool
	Copied      bool // the value is that of another variable
}

// Tag implements nodes.Node.
func (*Administrative) Tag() nodes.NodeTag { return nodes.T_Invalid }

// Tag implements nodes.Node.
func (*Settings) Tag() nodes.NodeTag { return nodes.T_Invalid }

// The qualifiers of type names.
const (
	MySQLTypes  = "mysql"
	SQLiteTypes = "sqlite"
)

// The names of the DefElem nodes in table definitions.
const (
	AutoIncrement = "auto_increment" // as a table option, Arg is the next value; on a column, Arg is nil
	OnUpdate      = "on_update"      // Arg is the expression of ON UPDATE
	Collation     = "collation"      // Arg is the collation's name; a character set implies its default collation
	WithoutRowid  = "without_rowid"
)

// Catalog resolves identifiers, which are case-insensitive in these dialects.
type Catalog interface {
	// Spelling returns the declared name that matches name case-insensitively, or "". It searches the table names
	// if table is true, and otherwise the column names.
	Spelling(name string, table bool) string
}

// Error is a syntax error or, if Feature is set, valid syntax that is not supported.
type Error struct {
	At      int // byte offset
	Feature string
}

// Parse parses one statement without its semicolon. The catalog may be nil.
// REQUIRES: syntax is MySQL or SQLite, and text passes sqltext.CheckSize.
func Parse(text string, syntax sqltext.Syntax, catalog Catalog) (*Statement, *Error) {
	return parse(text, syntax, catalog, nil)
}

func parse(text string, syntax sqltext.Syntax, catalog Catalog, refused *[]*Error) (s *Statement, err *Error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case *Error:
			s, err = nil, r
		default:
			panic(r)
		}
	}()
	p := &parser{Statement: &Statement{}, tokens: lex(text, syntax), mysql: syntax == sqltext.MySQL, catalog: catalog, refused: refused}
	p.Tree = p.statement()
	p.accept(";")
	if p.peek().kind != end {
		p.fail()
	}
	return p.Statement, nil
}
