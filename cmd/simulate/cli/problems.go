package cli

import (
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/reports/result"
	"interleave/sim/spec"
)

// problems are the errors of one command line.
type problems []error

func (p problems) Error() string { return errors.Join(p...).Error() }

// withOtherProblems returns all the errors in the flags of c, of which err is the one that stopped the command. It checks
// each flag separately, so it reports no error that merely follows from another.
func withOtherProblems(c *cobra.Command, line commandLine, err error) error {
	var all problems
	for _, f := range line.flags {
		if problem := flagProblem(c, line, f); problem != nil {
			all = append(all, problem)
		}
	}
	for _, word := range line.words {
		if isShorthand(word) && c.Flags().ShorthandLookup(word[1:2]) == nil {
			all = append(all, unknownShorthandError(c, word[1:]))
		}
	}
	// The command may have added context to the same error.
	same := slices.IndexFunc(all, func(problem error) bool { return repeats(err, problem) })
	switch {
	case errors.As(causeOf(err), new(unknownFlag)): // It is in the list, with its hints.
	case same >= 0:
		all[same] = err
	default:
		all = slices.Insert(all, 0, err)
	}
	all = slices.CompactFunc(all, func(a, b error) bool { return a.Error() == b.Error() })
	switch len(all) {
	case 0:
		return err
	case 1:
		return all[0]
	default:
		return all
	}
}

// repeats reports whether err, or an error that it wraps, says the same as problem.
func repeats(err, problem error) bool {
	for ; err != nil; err = errors.Unwrap(causeOf(err)) {
		if err.Error() == problem.Error() {
			return true
		}
	}
	return false
}

// isShorthand reports whether an argument is a flag with one hyphen, which a commandLine has among its words.
func isShorthand(word string) bool { return len(word) > 1 && word[0] == '-' && word[1] != '-' }

// flagProblem returns the error in one flag of the line, or nil.
func flagProblem(c *cobra.Command, line commandLine, f flagArg) error {
	flag := c.Flags().Lookup(f.name)
	if flag == nil && f.name != "" && !strings.HasPrefix(f.name, "-") {
		return unknownFlagError(c, line, f)
	}
	// Parsing changes a command, so it needs a new one.
	fresh, args, err := newRootCommand(&environment{out: io.Discard, err: io.Discard}).Find(commandLine{command: line.command}.with(f).args())
	if err != nil || flag == nil || fresh.Flags().Lookup(f.name) == nil {
		return nil
	}
	if err := fresh.ParseFlags(args); err != nil {
		return flagError(c, err)
	}
	for _, name := range metricsIn(c, f) {
		if _, err := result.KnownMetrics().ParseStored(name); err != nil {
			return bad(err)
		}
	}
	return settingProblem(flag, f)
}

// settingProblem returns the error in the value of a setting, or nil. It does not read a stream a second time.
func settingProblem(flag *pflag.Flag, f flagArg) error {
	if !isSetting(flag) || f.bare || (commandLine{}).with(f).readsStream() {
		return nil
	}
	return bad(spec.New().Add(f.name, f.value))
}
