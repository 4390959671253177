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

// textFlag is a flag that takes a string. It rejects the empty string, which usually comes from an
// unset shell variable. It also rejects - unless that means standard input, because few commands
// can remove a file of that name.
type textFlag struct {
	text  *string
	want  string // describes the allowed values
	stdin bool   // - is allowed
	given []string
}

// textVar defines a flag that takes a string. want describes the allowed values.
func textVar(c *cobra.Command, text *string, name, want, help string) {
	c.Flags().Var(&textFlag{text: text, want: want}, name, help)
}

// inputVar is like textVar for an input file, which may be - for standard input.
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

// choiceFlag is a flag that takes one of several names.
type choiceFlag struct {
	name    *string
	choices []string
}

// choiceVar defines a flag that takes one of choices, with shell completion. The default is the
// current value of chosen.
func choiceVar(c *cobra.Command, chosen *string, name string, choices []string, help string) {
	c.Flags().Var(&choiceFlag{chosen, choices}, name, help)
	_ = c.RegisterFlagCompletionFunc(name, cobra.FixedCompletions(choices, cobra.ShellCompDirectiveNoFileComp))
}

func (f *choiceFlag) String() string { return *f.name }

func (f *choiceFlag) Set(s string) error {
	if s = input.Choice(input.Unquote(s), f.choices); !slices.Contains(f.choices, s) {
		return errInvalidValue
	}
	*f.name = s
	return nil
}

// Type implements pflag.Value.
func (f *choiceFlag) Type() string { return "string" }

func (f *choiceFlag) allowed() string { return "one of " + strings.Join(f.choices, ", ") }

// countFlag is a flag that takes an integer within bounds.
type countFlag struct {
	count    *int
	min, max int
	unit     string // an optional suffix of the number
}

// countVar defines a flag that takes an integer from lowest to highest. The default is the current
// value of count.
func countVar(c *cobra.Command, count *int, name string, lowest, highest int, help string) {
	c.Flags().Var(&countFlag{count: count, min: lowest, max: highest}, name, help)
}

func (f *countFlag) String() string { return strconv.Itoa(*f.count) }

// Set accepts the same number formats as the settings do.
func (f *countFlag) Set(s string) error {
	n, err := strconv.Atoi(input.Number(strings.TrimSuffix(s, f.unit)))
	if err != nil || n < f.min || n > f.max {
		return errInvalidValue
	}
	*f.count = n
	return nil
}

// Type implements pflag.Value.
func (f *countFlag) Type() string { return "int" }

func (f *countFlag) allowed() string {
	return fmt.Sprintf("an integer from %d to %d", f.min, f.max)
}

// maxProcesses is the upper limit of the flags that count processes.
const maxProcesses = 4096

// jobsVar defines --jobs, which defaults to the number of CPUs. unit names what the command executes.
func jobsVar(c *cobra.Command, jobs *int, unit string) {
	*jobs = min(runtime.NumCPU(), maxProcesses)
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
