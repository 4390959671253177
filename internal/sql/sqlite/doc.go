// Package sqlite implements frontend.Dialect for SQLite.
//
// It has SQLite's type affinities, collations and error codes. Its engine extends the generic engine with rowids and
// AUTOINCREMENT, and skips updates that would modify no page. SQLite locks the whole database, so the engine need not
// reproduce the order in which the rows are accessed.
package sqlite
