package runset

import (
	"strings"

	"interleave/reports/result"
)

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
