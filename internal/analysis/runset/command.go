package runset

import (
	"regexp"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/reports/result"
)

// A result's command line is its only record of which settings were given explicitly. This file is the one place
// that parses that command line.

// Flag is a flag of a run's command line. Its name is that of the setting in a result.
type Flag struct{ Name, Value string }

// Flags returns the flags of the command that asked for a run, without their quotes.
func Flags(r *result.Result) (flags []Flag) {
	for _, f := range strings.Split(RequestedCommand(r), " --")[1:] {
		at := strings.IndexAny(f+" ", " =")
		flags = append(flags, Flag{names.Resolve(f[:at]), strings.Trim(f[min(at+1, len(f)):], "'")})
	}
	return flags
}

// WasGiven reports whether the run's command gives a value for the setting.
func WasGiven(r *result.Result, setting string) bool {
	return slices.ContainsFunc(Flags(r), func(f Flag) bool { return f.Name == names.Resolve(setting) })
}

// CommandFor returns the command that repeats runs that differ only in their seeds, with any search for their load.
func CommandFor(runs []*result.Result) string {
	if len(runs) == 1 {
		return RequestedCommand(runs[0])
	}
	command := seedFlag.ReplaceAllString(RequestedCommand(runs[0]), "")
	if len(runs) > 2 && hasUnpooledWindow(runs[0]) {
		command += " --run-length single" // the default with this many seeds is pooled
	}
	return command + " --seed " + Seeds(runs, ",")
}

// hasUnpooledWindow reports whether a run has an automatic window that is not pooled with those of other seeds.
func hasUnpooledWindow(r *result.Result) bool {
	extend := r.Setting("extend")
	return (extend == "both" || extend == "requests") && r.Setting("run-length") == "single"
}

var seedFlag = regexp.MustCompile(` --seed \d+`)

// Arguments returns a command that repeats runs, without the leading "simulate run".
func Arguments(command string) string { return strings.TrimPrefix(command, "simulate run ") }

// RequestedCommand returns the command that asked for a run. It is r.Command, unless a search chose the load.
func RequestedCommand(r *result.Result) string {
	if r.Peak != nil {
		return r.Peak.Command
	}
	return r.Command
}
