// Package sqlite implements frontend.Dialect for SQLite.
//
// It has SQLite's type affinities, collations and error codes. Its engine is the generic one, with rowids,
// AUTOINCREMENT and updates that modify no page. SQLite locks the whole database, so the engine need not
// reproduce the order in which the rows are accessed.
package sqlite
