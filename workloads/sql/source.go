package sql

import (
	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/diag"
)

// Source is the text of one or more statements. It has the fields Text and Line. Line is the 1-based line of the file
// on which the text begins, or 0 if there is no file. Its method Explain adds the position in the file to an error.
type Source = diag.Source

// Split divides a text at the semicolons that end its statements. An unclosed comment or quotation
// becomes part of the last statement, which Prepare refuses.
func Split(t Source) []Source { return ast.Split(t) }

// Fill replaces each variable :name in a statement with value(name). It leaves strings, comments and
// casts (::) unchanged.
func Fill(text string, value func(name string) string) string { return ast.Fill(text, value) }
