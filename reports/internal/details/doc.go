// Package details writes the tables of --details. Most have a row for each run, and a table without
// rows is omitted.
//
// To add a table, write a method of runTables and list it in [Write].
package details
