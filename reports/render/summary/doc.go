// Package summary says what a comparison shows: the ranking on one screen, the limits found by --until, the outcome of
// --require, and the table of fixes.
//
// [Build] makes the [Document] of a comparison, which the terminal, the HTML report and the web UI then only draw. Its
// tables are made in four steps:
//
//	sheet.go     A sheet holds the ranked variants that a table is about.
//	columns.go   One list has all that a table can say of a variant. To add a column, add an entry there.
//	ranking.go   A form arranges a sheet, and this file chooses it: a row for each variant of each configuration (rows.go),
//	             a column for each value of a swept setting (matrix.go), or a cell for each configuration (grid.go).
//	budget.go    The form is reduced until it fits the output, and its note says what it omits.
//
// [Maps] returns the grids that pages draw as pictures.
package summary
