// Package ast parses SQL with PostgreSQL's grammar, splits scripts into statements, and has helpers for
// reading and building syntax trees.
//
// All dialects use the node types of pgplex/pgparser: package sqlgrammar builds the same trees for MySQL and
// SQLite. The trees have no source positions. A script variable :name appears as a column named ":name".
package ast
