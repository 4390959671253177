// Package labs runs textbook experiments on transactions.
//
// This package is kept for compatibility. To run a lab, use the command "simulate lab".
// The types are aliases. [interleave/internal/course/labs] documents their fields and methods.
package labs

import (
	"interleave/internal/course/labs"
)

// Names returns the labs that come with the program, sorted.
func Names() []string { return labs.Names() }

// Open returns the lab of that name or, where the name is that of a folder with a lab.yaml, the
// one there.
func Open(name string) (*Lab, error) { return labs.Open(name) }

// Lab is a question with the cases that answer it.
type Lab = labs.Lab

// Table is a table of results, with a row for each case to which one of its values applies.
type Table = labs.Table

// Column is a protocol, or its parameters, under which all cases are run.
type Column = labs.Column

// Case is one thing that is tried.
type Case = labs.Case

// Outcome is what has come of a case in a column.
type Outcome = labs.Outcome

// Prediction is a multiple-choice question that a student answers before the lab runs. No answer is marked as correct:
// the results determine which one holds.
type Prediction = labs.Prediction

// Answer is one choice of a Prediction.
type Answer = labs.Answer
