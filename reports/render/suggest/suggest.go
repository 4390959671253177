// Package suggest words advice for the command that prints it. Several commands present the same results, but only
// simulate run takes their settings as flags. A renderer therefore names the setting and its value, and the
// Context says how the reader applies them.
package suggest

import (
	"slices"

	"interleave/internal/base/layout"
	"interleave/internal/base/names"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// Command identifies a command that presents results.
type Command int

// The commands.
const (
	Run             Command = iota // also a program that uses the library
	Report                         // simulate report
	Compare                        // simulate compare, for stored results
	ComparePrograms                // simulate compare, for two executables
	CompareMeasured                // simulate compare, for two measurements
	Nightly                        // simulate nightly
)

// Context describes the command line whose output is being written. The zero value stands for simulate run.
type Context struct {
	Command Command
	Program Program
	// Rerun is a simulate run command for the results. It is set for Report, which takes no settings.
	Rerun string
	// Sensitivity is the command that tests the ranking of the results, or SameSettings. It is "" if none is
	// suggested, as for a sweep that is too large.
	Sensitivity string
	// Refused lists the flags of simulate run that the command line does not accept in addition to its own.
	Refused []string
	// Overridden lists the settings that come from a file. A flag replaces their values, instead of adding to them.
	Overridden []string
	// CommandOf returns the command with which this build repeats a run. If it is nil, that is the run's own.
	CommandOf func(*result.Result) string
}

// SameSettings stands for a sensitivity command with the settings of the command line, but not its output flags.
const SameSettings = "simulate sensitivity [the same settings]"

// Library is the context of a program that uses the library, whose command line is unknown.
var Library = Context{Sensitivity: SameSettings}

// Accepts reports whether the reader can add a flag of simulate run to the command line.
func (c Context) Accepts(flag string) bool {
	return c.Command == Run && !slices.Contains(c.Refused, flag)
}

// RerunWith returns Rerun with the changes, or "" if adding flags to it cannot make them.
func (c Context) RerunWith(changes note.Changes) string {
	if len(changes) == 0 || slices.ContainsFunc(changes, func(x note.Change) bool {
		return x.Value == "" || !slices.Contains(c.Overridden, names.Resolve(x.Setting))
	}) {
		return ""
	}
	return c.Rerun + " " + changes.String()
}

// Repeat returns the command that repeats one run.
func (c Context) Repeat(r *result.Result) string {
	if c.CommandOf == nil {
		return c.Program.Command(r.Command)
	}
	return c.Program.Command(c.CommandOf(r))
}

// Setting returns a phrase that says how to give a setting of the runs, as the object of "use".
func (c Context) Setting(name, value string) string {
	flag := "--" + name + layout.NoBreak + value
	switch c.Command {
	case Run, Report: // A report ends with the command to add it to.
		return flag
	case Compare:
		return flag + " in both simulate run commands"
	case CompareMeasured:
		return flag + " in both simulate measure commands"
	case ComparePrograms:
		return flag + " after the --"
	case Nightly:
		return name + ":" + layout.NoBreak + value + " in the spec"
	default:
		panic("suggest: unknown command")
	}
}
