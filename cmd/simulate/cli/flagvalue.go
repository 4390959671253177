package cli

import (
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/internal/base/input"
)

// errInvalidValue is returned by a flag that rejects its value. flagError replaces it with a message
// that lists the allowed values.
var errInvalidValue = errors.New("invalid flag value")

// constrained is a flag value that can describe the values that it accepts.
type constrained interface {
	// allowed completes the phrase "want ..." in an error message.
	allowed() string
}

// singleValued is a flag value that uses only the last of the values that it is given.
type singleValued interface {
	// values returns all the given values, in order.
	values() []string
}

// allowedValues describes the values that a flag accepts.
func allowedValues(f *pflag.Flag) string {
	if v, ok := f.Value.(constrained); ok {
		return v.allowed()
	}
	switch t := f.Value.Type(); t {
	case "bool":
		return "true or false"
	case "stringArray":
		return "name=value"
	default:
		return "a value of type " + t
	}
}

// textFlag is a flag that takes a string. It rejects the empty string, which usually comes from an unset shell
// variable. It also rejects "-" unless the flag can read standard input, because an output file named "-" is
// awkward to remove.
type textFlag struct {
	text  *string
	want  string // describes the allowed values
	stdin bool   // "-" is allowed, and means standard input
	given []string
}

// textVar defines a flag that takes a string. want describes the allowed values.
func textVar(c *cobra.Command, text *string, name, want, help string) {
	c.Flags().Var(&textFlag{text: text, want: want}, name, help)
}

// inputVar is like textVar for an input file, which may be "-" for standard input.
func inputVar(c *cobra.Command, path *string, name, want, help string) {
	c.Flags().Var(&textFlag{text: path, want: want, stdin: true}, name, help)
}

func (f *textFlag) String() string { return *f.text }

func (f *textFlag) Set(s string) error {
	if s = input.Unquote(s); s == "" || s == "-" && !f.stdin {
		return errInvalidValue
	}
	*f.text, f.given = s, append(f.given, s)
	return nil
}

// Type implements pflag.Value.
func (f *textFlag) Type() string { return "string" }

func (f *textFlag) allowed() string { return f.want }

func (f *textFlag) values() []string { return f.given }

// scalarFlag is a flag that parses one value of type T. Its default is the current *value.
type scalarFlag[T any] struct {
	value    *T
	typeName string // the placeholder for the value in the help
	want     string // describes the allowed values
	parse    func(string) (value T, ok bool)
}

func (f *scalarFlag[T]) String() string { return fmt.Sprint(*f.value) }

func (f *scalarFlag[T]) Set(s string) error {
	value, ok := f.parse(s)
	if !ok {
		return errInvalidValue
	}
	*f.value = value
	return nil
}

// Type implements pflag.Value.
func (f *scalarFlag[T]) Type() string { return f.typeName }

func (f *scalarFlag[T]) allowed() string { return f.want }

// choiceVar defines a flag that takes one of choices, with shell completion. The default is the
// current value of chosen.
func choiceVar[T ~string](c *cobra.Command, chosen *T, name string, choices []T, help string) {
	names := make([]string, len(choices))
	for i, choice := range choices {
		names[i] = string(choice)
	}
	parse := func(s string) (T, bool) {
		s = input.Choice(input.Unquote(s), names)
		return T(s), slices.Contains(names, s)
	}
	c.Flags().Var(&scalarFlag[T]{chosen, "string", "one of " + strings.Join(names, ", "), parse}, name, help)
	completeWith(c, name, names)
}

// countFlag returns a flag that takes an integer from lowest to highest, optionally followed by unit.
// It accepts the same number formats as the settings do.
func countFlag(count *int, lowest, highest int, unit string) pflag.Value {
	parse := func(s string) (int, bool) {
		n, err := strconv.Atoi(input.Number(strings.TrimSuffix(s, unit)))
		return n, err == nil && n >= lowest && n <= highest
	}
	return &scalarFlag[int]{count, "int", fmt.Sprintf("an integer from %d to %d", lowest, highest), parse}
}

// countVar defines a countFlag without a unit. The default is the current value of count.
func countVar(c *cobra.Command, count *int, name string, lowest, highest int, help string) {
	c.Flags().Var(countFlag(count, lowest, highest, ""), name, help)
}

// maxProcesses limits the value of --jobs, of verify's --parallel and of compare's --pairs.
const maxProcesses = 4096

// defaultJobs is the default of --jobs.
var defaultJobs = min(runtime.NumCPU(), maxProcesses)

// jobsVar defines --jobs. unit names what the command executes.
func jobsVar(c *cobra.Command, jobs *int, unit string) {
	*jobs = defaultJobs
	countVar(c, jobs, "jobs", 1, maxProcesses, "number of "+unit+" to execute in parallel, in separate processes")
}

// boolFlag makes a standard boolean flag accept the same spellings as a boolean setting.
type boolFlag struct{ pflag.Value }

func (f boolFlag) Set(s string) error { return f.Value.Set(input.Bool(s)) }

// IsBoolFlag tells pflag to format the flag's help as that of a boolean.
func (boolFlag) IsBoolFlag() bool { return true }

func extendBoolFlag(f *pflag.Flag) {
	if !isSetting(f) && f.Value.Type() == "bool" {
		f.Value = boolFlag{f.Value}
	}
}
