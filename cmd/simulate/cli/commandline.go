package cli

import (
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

// commandLine is a command line in parts, from which suggestions are built.
type commandLine struct {
	command string   // "" if none is named
	words   []string // the arguments that are not flags
	flags   []flagArg
	rest    []string // "--" and the arguments after it
}

// flagArg is one flag of a command line.
type flagArg struct {
	name, value string
	bare        bool // it has no value
	joined      bool // the value follows an equals sign
}

// splitCommandLine splits the arguments that selected the command c. They need not be valid.
func splitCommandLine(c *cobra.Command, args []string) (line commandLine) {
	for i := 0; i < len(args); i++ {
		name, isFlag := strings.CutPrefix(args[i], "--")
		switch {
		case args[i] == "--":
			line.rest = args[i:]
			return line
		case isFlag:
			var f flagArg
			f.name, f.value, f.joined = strings.Cut(name, "=")
			f.bare = !f.joined
			if f.bare && i+1 < len(args) && takesValue(c, f.name, args[i+1]) {
				i++
				f.value, f.bare = args[i], false
			}
			line.flags = append(line.flags, f)
		case line.command == "" && c.HasParent() && args[i] == c.Name():
			line.command = args[i]
		default:
			line.words = append(line.words, args[i])
		}
	}
	return line
}

// takesValue reports whether a flag of c, or else of any other command, is followed by its value. An unknown flag is,
// unless the next argument is a flag.
func takesValue(c *cobra.Command, name, next string) bool {
	for _, owner := range append([]*cobra.Command{c}, c.Root().Commands()...) {
		if f := owner.Flags().Lookup(name); f != nil {
			return f.NoOptDefVal == ""
		}
	}
	return !strings.HasPrefix(next, "-")
}

func (l commandLine) args() (args []string) {
	if l.command != "" {
		args = append(args, l.command)
	}
	args = append(args, l.words...)
	for _, f := range l.flags {
		switch {
		case f.bare:
			args = append(args, "--"+f.name)
		case f.joined:
			args = append(args, "--"+f.name+"="+f.value)
		default:
			args = append(args, "--"+f.name, f.value)
		}
	}
	return append(args, l.rest...)
}

// as returns the line's flags under another command, with other words.
func (l commandLine) as(command string, words ...string) commandLine {
	l.command, l.words = command, words
	return l
}

// with returns the line with more flags before its own.
func (l commandLine) with(flags ...flagArg) commandLine {
	l.flags = slices.Concat(flags, l.flags)
	return l
}

// without returns the line without the named flags.
func (l commandLine) without(flags ...string) commandLine {
	l.flags = slices.DeleteFunc(slices.Clone(l.flags), func(f flagArg) bool { return slices.Contains(flags, f.name) })
	return l
}

// withValue returns the line with another value for its i-th flag.
func (l commandLine) withValue(i int, value string) commandLine {
	l.flags = slices.Clone(l.flags)
	l.flags[i].value = value
	return l
}

// withRepeated returns the line with its i-th flag once for each of the values.
func (l commandLine) withRepeated(i int, values []string) commandLine {
	var flags []flagArg
	for _, v := range values {
		flags = append(flags, flagArg{name: l.flags[i].name, value: v})
	}
	l.flags = slices.Concat(l.flags[:i], flags, l.flags[i+1:])
	return l
}

// readsStream reports whether the line names a pipe or a device, which cannot be read a second time.
func (l commandLine) readsStream() bool {
	return slices.ContainsFunc(l.flags, func(f flagArg) bool {
		info, err := os.Stat(f.value)
		return f.value == "-" || err == nil && !info.IsDir() && !info.Mode().IsRegular()
	})
}

// valid reports whether the line has valid flags and arguments, and settings that describe runs. It runs nothing.
func (l commandLine) valid() bool {
	if l.readsStream() {
		return false
	}
	c, args, err := newRootCommand(&environment{out: io.Discard, err: io.Discard}).Find(l.args())
	if err != nil {
		return false
	}
	c.InitDefaultHelpFlag()
	if c.ParseFlags(args) != nil {
		return false
	}
	if c.Flags().Changed("help") {
		return true
	}
	if c.ValidateArgs(c.Flags().Args()) != nil || wrongKindError(c, nil) != nil {
		return false
	}
	var metrics []metric.Metric
	for _, f := range l.flags {
		for _, name := range metricsIn(c, f) {
			m, err := result.KnownMetrics().ParseStored(name)
			if metrics = append(metrics, m); err != nil {
				return false
			}
		}
	}
	return validSettings(c, metrics)
}

// validSettings reports whether the settings of c, if it takes any, describe runs that measure the metrics.
func validSettings(c *cobra.Command, metrics []metric.Metric) bool {
	f := c.Flags().Lookup("protocol")
	if f == nil || !isSetting(f) {
		return true
	}
	s, err := f.Value.(*fieldFlag).flags.load(strings.NewReader(""))
	if err != nil {
		return false
	}
	runs, err := s.Expand()
	return err == nil && scopeOfRuns(runs).check("metric", metrics...) == nil
}

// metricsIn returns the names that stand for metrics in a flag of c. They need not be known.
func metricsIn(c *cobra.Command, f flagArg) (all []string) {
	if flag := c.Flags().Lookup(f.name); flag == nil || flag.Annotations[metricsAnnotation] == nil || f.value == "" {
		return nil
	}
	for _, clause := range metric.Clauses(f.value) {
		if comparison, err := metric.SplitComparison(clause); err == nil {
			all = append(all, comparison.Name)
		} else if !metric.HasOperator(clause) {
			all = append(all, strings.TrimSpace(clause))
		}
	}
	return all
}

func isMetric(name string) bool {
	_, err := result.KnownMetrics().ParseStored(name)
	return err == nil
}
