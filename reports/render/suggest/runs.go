package suggest

import (
	"interleave/internal/base/shell"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// CommandFor returns the command that repeats runs that differ only in their seeds, with any search for their load.
func CommandFor(runs []*result.Result) shell.Command {
	command := shell.ParseCommand(runset.RequestedCommand(runs[0]))
	if len(runs) == 1 {
		return command
	}
	if len(runs) > 2 && runset.HasUnpooledWindow(runs[0]) {
		command = command.With("run-length", "single") // the default with this many seeds is pooled
	}
	return command.With("seed", runset.Seeds(runs, ","))
}

// CommandWithRule returns the command of a result for a table that has no version. It names the current rule of starvation,
// because a command without one may be that of a release with the former rule.
func CommandWithRule(r *result.Result) string {
	if r.StarvationRule() != result.RuleOvertaken || r.Command == "" {
		return r.Command
	}
	return shell.ParseCommand(r.Command).With("starvation-rule", result.RuleOvertaken).String()
}
