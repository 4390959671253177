package runset

import (
	"strings"

	"interleave/internal/base/shell"
	"interleave/reports/result"
)

// CommandFor returns the command that repeats runs that differ only in their seeds, with any search for their load.
func CommandFor(runs []*result.Result) shell.Command {
	command := runs[0].Settings().Command
	if len(runs) == 1 {
		return command
	}
	if len(runs) > 2 && hasUnpooledWindow(runs[0]) {
		command = command.With("run-length", "single") // the default with this many seeds is pooled
	}
	return command.With("seed", Seeds(runs, ","))
}

// hasUnpooledWindow reports whether a run has an automatic window that is not pooled with those of other seeds.
func hasUnpooledWindow(r *result.Result) bool {
	return r.Settings().ExtendsRequests && !r.Settings().PoolsSeeds
}

// Arguments returns a command that repeats runs, without the leading "simulate run".
func Arguments(command string) string { return strings.TrimPrefix(command, "simulate run ") }

// RequestedCommand returns the command that asked for a run. It is r.Command, unless a search chose the load.
func RequestedCommand(r *result.Result) string {
	if r.Peak != nil {
		return r.Peak.Command
	}
	return r.Command
}

// Lacking returns those of the commands that have no finished result, each once. An empty command stands for an unknown run,
// and is always lacking.
func Lacking(results []*result.Result, commands []string) (lacking []string) {
	seen := map[string]bool{}
	finished, _ := result.Finished(results)
	for _, r := range finished {
		seen[r.Command], seen[RequestedCommand(r)] = true, true
	}
	for _, command := range commands {
		if command == "" || !seen[command] {
			seen[command] = true
			lacking = append(lacking, command)
		}
	}
	return lacking
}
