// Package labs runs textbook experiments on transactions.
//
// A lab is a directory with a lab.yaml and SQL files. It asks a question and answers it with
// cases of three kinds:
//
//	steps     interleaved SQL sessions (package sessions)
//	schedule  a schedule in textbook notation (package stepwise)
//	run       a full simulation (package sim)
//
// Open loads a lab, Lab.Play runs every case under every column, and Lab.Text tabulates the
// results. The web UI renders the same values from Lab.Report and Lab.Traces. docs/reference/schedules.md describes
// the file format.
//
// A built-in lab also needs a prediction, entries in expected_test.go and mutation_slow_test.go, a file in
// testdata/screens, and a topic in cmd/internal/weblabs.
package labs
