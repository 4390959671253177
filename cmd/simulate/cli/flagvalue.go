package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/internal/base/input"
)

// errNotWanted is why a flag refuses a value; what it takes is said by wanted.
var errNotWanted = errors.New("invalid flag value")

// textFlag is a flag that takes text: never the empty one, which is what a shell's
// unset variable leaves, and - only where that is standard input. Elsewhere it would make
// a file of that name, which few commands can remove.
type textFlag struct {
	text  *string
	what  string
	given []string
}

// textVar adds a flag that takes what is said, and is unset at first.
func textVar(flags *pflag.FlagSet, text *string, name, what, help string) {
	flags.Var(&textFlag{text: text, what: what}, name, help)
}

func (f *textFlag) String() string { return *f.text }

func (f *textFlag) Set(s string) error {
	if s = input.Unquote(s); s == "" || s == "-" && !strings.Contains(f.what, "- for standard input") {
		return errNotWanted
	}
	*f.text, f.given = s, append(f.given, s)
	return nil
}

// Type implements pflag.Value.
func (f *textFlag) Type() string { return "string" }

func (f *textFlag) wanted() string { return f.what }

// values returns the values of a flag that takes only one, in the order given.
func (f *textFlag) values() []string { return f.given }

// noteRepeatedFlags reports values that a later flag replaces. Repeating most settings makes a
// sweep, so users may expect the same of --spec or --file.
func (a *app) noteRepeatedFlags(c *cobra.Command) {
	c.Flags().Visit(func(f *pflag.Flag) {
		if v, ok := f.Value.(interface{ values() []string }); ok {
			if given := slices.Compact(slices.Clone(v.values())); len(given) > 1 {
				a.note(fmt.Sprintf("--%s is repeated: only the last value, %q, is used", f.Name, given[len(given)-1]))
			}
		}
	})
}

// choiceFlag is a flag that takes one of several names.
type choiceFlag struct {
	name    *string
	choices []string
}

// choiceVar adds a flag that takes one of choices, and holds what chosen is at first.
// It completes them.
func choiceVar(c *cobra.Command, chosen *string, name string, choices []string, help string) {
	c.Flags().Var(&choiceFlag{chosen, choices}, name, help)
	_ = c.RegisterFlagCompletionFunc(name, cobra.FixedCompletions(choices, cobra.ShellCompDirectiveNoFileComp))
}

func (f *choiceFlag) String() string { return *f.name }

func (f *choiceFlag) Set(s string) error {
	if s = input.Choice(input.Unquote(s), f.choices); !slices.Contains(f.choices, s) {
		return errNotWanted
	}
	*f.name = s
	return nil
}

// Type implements pflag.Value.
func (f *choiceFlag) Type() string { return "string" }

func (f *choiceFlag) wanted() string { return "one of " + strings.Join(f.choices, ", ") }

// countFlag is a flag that takes a whole number within bounds.
type countFlag struct {
	count       *int
	least, most int
	unit        string // may follow the number
}

// countVar adds a flag that takes a whole number from least to most, and holds what
// count is at first.
func countVar(flags *pflag.FlagSet, count *int, name string, least, most int, help string) {
	flags.Var(&countFlag{count: count, least: least, most: most}, name, help)
}

func (f *countFlag) String() string { return strconv.Itoa(*f.count) }

// Set takes a number as the settings do.
func (f *countFlag) Set(s string) error {
	n, err := strconv.Atoi(input.Number(strings.TrimSuffix(s, f.unit)))
	if err != nil || n < f.least || n > f.most {
		return errNotWanted
	}
	*f.count = n
	return nil
}

// Type implements pflag.Value.
func (f *countFlag) Type() string { return "int" }

func (f *countFlag) wanted() string {
	return fmt.Sprintf("an integer from %d to %d", f.least, f.most)
}

// allowed says in words what a flag takes.
func allowed(f *pflag.Flag) string {
	switch v := f.Value.(type) {
	case *fieldFlag:
		return v.field.Allowed()
	case interface{ wanted() string }:
		return v.wanted()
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

// plainDashes restores the hyphens of flags pasted from a typeset document, where --seed has
// become –seed or −−seed.
func plainDashes(root *cobra.Command, args []string) []string {
	args = slices.Clone(args)
	for i, arg := range args {
		typed, _, _ := strings.Cut(arg, "=")
		plain := input.Plain(strings.ReplaceAll(typed, "—", "-"))
		name := strings.TrimLeft(plain, "-")
		hasFlag := func(c *cobra.Command) bool { return c.Flags().Lookup(name) != nil }
		if plain != typed && name != plain && slices.ContainsFunc(root.Commands(), hasFlag) {
			args[i] = "--" + name + arg[len(typed):]
		}
	}
	return args
}

// boolFlag makes a standard boolean flag accept what boolean settings do.
type boolFlag struct{ pflag.Value }

func (f boolFlag) Set(s string) error { return f.Value.Set(input.Bool(s)) }

// IsBoolFlag keeps the flag's help that of a boolean.
func (boolFlag) IsBoolFlag() bool { return true }

func extendBoolFlag(f *pflag.Flag) {
	if _, setting := f.Value.(*fieldFlag); !setting && f.Value.Type() == "bool" {
		f.Value = boolFlag{f.Value}
	}
}

// isBool reports whether an argument looks like the value of a boolean flag.
func isBool(arg string) bool {
	return strings.EqualFold(arg, "true") || strings.EqualFold(arg, "false")
}

// boolFlagGiven names a boolean flag on the command line, or else an example of one.
func boolFlagGiven(c *cobra.Command) string {
	name := ""
	c.Flags().Visit(func(f *pflag.Flag) {
		if f.Value.Type() == "bool" && !strings.HasPrefix(f.Name, "print-") {
			name = f.Name
		}
	})
	return cmp.Or(name, "check")
}
