// Package cli is the simulate command as a library. A module that defines its own protocols or
// workloads gets the whole command from this program:
//
//	package main
//
//	import (
//		_ "example.org/research/myprotocol"
//		"interleave/cmd/simulate/cli"
//	)
//
//	func main() { cli.Main() }
//
// The package handles flags, processes and files. Simulation and analysis are in other packages.
//
//	flags, spec file ── spec.Spec ── Expand ──> jobs ──> sim.Run, in this process
//	                                                     or in worker processes
//	                  table, JSON, CSV <── reports <──── results, in order
//
// A Raft run is fastest alone in its process, so parallel runs are executed by the hidden subcommand
// worker. A worker reads a job as JSON from standard input, and writes its progress and result as
// lines of JSON. It exits when its input is closed, and therefore when its parent exits. Output
// files are written atomically: a file appears under its name only when it is complete.
//
// # Structure
//
// Each subcommand is a type, such as labCommand in lab.go. Its fields are its flags, its
// constructor returns the cobra command, and its run method does the work. To add a subcommand,
// write such a file and add one line to subcommands in root.go. The help, the manual page and shell
// completion are derived from that list. Then run scripts/regenerate. Validate the arguments in
// the command's Args function, which also decides whether a command line can be suggested.
//
// simulate run has several modes, such as --until. runmode.go lists them, with the flags that each refuses.
//
// Subcommands share these components:
//
//   - environment: the standard streams, the terminal and the exit code.
//   - settingsFlags: the flags of the settings table, with --spec and --link.
//   - executor: executes runs, shows their progress, and stores them under --out.
//   - output: prints results in the selected format, and applies --metric and --require.
//   - searchCommand: executes a searchPlan, whole or in parts, and saves and prints its result.
//   - reportFiles: writes the files of --html and --figures.
//
// A subcommand returns an error from badf for bad input (exit code 2), and any other error if it
// could not complete (exit code 1). If it completes but finds a failure, such as a violated check,
// it calls environment.fail and returns nil.
package cli
