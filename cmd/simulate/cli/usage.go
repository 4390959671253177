package cli

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/internal/base/shell"
	"interleave/sim/spec"
	"interleave/sim/spec/unknownfield"
)

// rejectUnknownCommand validates the arguments of the root command, which takes none.
func rejectUnknownCommand(root *cobra.Command, args []string) error {
	if len(args) == 0 || isBool(args[0]) {
		return noArgs(root, args)
	}
	if args[0] == "grade" {
		return badf("command: \"grade\" is unknown: want simulate test --assignment FILE FOLDER")
	}
	return unknownNameError("command", args[0], commandNames(root))
}

func commandNames(root *cobra.Command) (known []string) {
	for _, c := range root.Commands() {
		if !c.Hidden {
			known = append(known, c.Name())
		}
	}
	return known
}

// noArgs validates the arguments of a command that takes none.
func noArgs(c *cobra.Command, args []string) error {
	switch {
	case len(args) == 0:
		return nil
	case c.Flags().Lookup("protocol") == nil:
		return badf("argument: %q is not expected: %s takes no arguments", args[0], c.CommandPath())
	case isBool(args[0]):
		return badf("argument: %q is not expected: a boolean value needs an equals sign, as in --%s=%s", args[0], boolFlagGiven(c), args[0])
	case c.Flags().Lookup("spec") != nil && slices.Contains([]string{".yaml", ".yml", ".xml", ".h"}, strings.ToLower(filepath.Ext(args[0]))):
		return badf("argument: %q is not expected: to read settings from a file, use --spec %s", args[0], shell.Portable(args[0]))
	default:
		return badf("argument: %q is not expected: settings are flags, and lists have commas, as in --protocol 2pl,occ", args[0])
	}
}

// isBool reports whether an argument looks like the value of a boolean flag.
func isBool(arg string) bool {
	return strings.EqualFold(arg, "true") || strings.EqualFold(arg, "false")
}

// boolFlagGiven returns the name of a boolean flag on the command line, or else an example of one.
func boolFlagGiven(c *cobra.Command) string {
	name := ""
	c.Flags().Visit(func(f *pflag.Flag) {
		if f.Value.Type() == "bool" && !strings.HasPrefix(f.Name, "print-") {
			name = f.Name
		}
	})
	return cmp.Or(name, "check")
}

// flagError converts an error from parsing the flags into a message that says what is allowed.
func flagError(c *cobra.Command, err error) error {
	if errors.Is(err, pflag.ErrHelp) {
		return err
	}
	var unknown *pflag.NotExistError
	if errors.As(err, &unknown) {
		if letters := unknown.GetSpecifiedShortnames(); letters != "" {
			return unknownShorthandError(c, letters)
		}
		return bad(unknownFlag(unknown.GetSpecifiedName()))
	}
	var syntax *pflag.InvalidSyntaxError
	if errors.As(err, &syntax) {
		return badf("flag %s is not allowed: want a name after two hyphens, such as --protocol 2pl", syntax.GetSpecifiedFlag())
	}
	var value *pflag.InvalidValueError
	if errors.As(err, &value) {
		if _, explained := value.GetFlag().Value.(*toleranceFlag); explained {
			return badf("%s: %w", value.GetFlag().Name, value.Unwrap())
		}
		return badf("%s: %q is not allowed: want %s", value.GetFlag().Name, value.GetValue(), allowedValues(value.GetFlag()))
	}
	var missing *pflag.ValueRequiredError
	if errors.As(err, &missing) {
		return badf("%s: missing value: want %s", missing.GetSpecifiedName(), allowedValues(missing.GetFlag()))
	}
	return bad(err)
}

// flagInSpecError adds a hint to err if a spec file has a key that is only a flag of c. It may return nil if there is none.
func flagInSpecError(c *cobra.Command, err error) error {
	var badInput exit.InputError
	var unknown *unknownfield.Error
	if inFile, ok := errors.AsType[spec.Problems](causeOf(err)); ok {
		var hinted spec.Problems
		for _, problem := range inFile {
			hinted = append(hinted, cmp.Or(flagInSpecError(c, bad(problem)), problem))
		}
		return bad(hinted)
	}
	if !errors.As(err, &badInput) || !errors.As(badInput.Cause(), &unknown) || c.Flags().Lookup(unknown.Name) == nil {
		return nil
	}
	return badf("%w\n  it is not a setting of a run: give it on the command line, as --%s", err, unknown.Name)
}

// unknownShorthandError is the error for the unknown one-letter flag at the start of letters. The
// user may have typed a long flag with one hyphen.
func unknownShorthandError(c *cobra.Command, letters string) error {
	name, _, _ := strings.Cut(letters, "=")
	if len(name) > 1 && c.Flags().Lookup(name) != nil {
		return badf("flag -%s is unknown: did you mean --%s?", name, name)
	}
	letter, _ := utf8.DecodeRuneInString(letters)
	if letter == 'o' && c.Flags().Lookup("out") != nil {
		return badf("flag -o is unknown: did you mean --out?")
	}
	return badf("flag -%c is unknown: see %s", letter, helpCommand(c))
}

// unknownFlag is the name of a flag that the command lacks. withOtherProblems adds the hints, which need the whole line.
type unknownFlag string

func (name unknownFlag) Error() string { return "flag --" + string(name) + " is unknown" }

// unknownFlagError is the error for a flag of the line that c does not have. If possible, it names the intended
// flag or the commands that accept this one.
func unknownFlagError(c *cobra.Command, line commandLine, f flagArg) error {
	name := f.name
	var known, owners, uses []string
	c.Flags().VisitAll(func(f *pflag.Flag) { known = append(known, f.Name) })
	for _, other := range c.Root().Commands() {
		if other.Flags().Lookup(name) != nil && !other.Hidden {
			owners = append(owners, other.Name())
		}
	}
	asParam := name
	if !slices.Contains(known, "protocol") { // An argument names the protocol, and only its parameters apply.
		asParam = strings.Join(line.words[:min(1, len(line.words))], "") + "." + name
	}
	for _, flag := range []string{"workload-param", "param"} {
		if param, owners := (&unknownfield.Error{Name: asParam}).AsParameter(flag); param != "" && slices.Contains(known, flag) {
			uses = append(uses, fmt.Sprintf("--%s %s=VALUE to set this parameter of %s", flag, param, owners))
		}
	}
	var err error
	switch respelt := names.Respelt(name, known); {
	case isSettingName(name) && c.Name() == "nightly":
		return badf("flag --%s does not apply to nightly: want the setting %[1]s in the file of --spec", name)
	case respelt == names.Shown(name): // It has been renamed.
		return badf("%w: did you mean --%s?", unknownFlag(name), respelt)
	case uses != nil:
		err = badf("%w: use %s", unknownFlag(name), strings.Join(uses, ", or "))
	case respelt != "" && name != respelt+"s" && (owners == nil || !isSettingName(name)): // --seeds 5 is not --seed 5.
		return badf("%w: did you mean --%s?", unknownFlag(name), respelt)
	case owners != nil:
		err = badf("flag --%s does not apply to %s, only to %s: see %s", name, commandName(c), strings.Join(owners, ", "), helpCommand(c))
	}
	// A setting has no substitute in a command that simulates nothing.
	if nearest := nearestFlags(c, line, f, err != nil); nearest != "" && !isSettingName(name) {
		return &intentError{cmp.Or(err, bad(unknownFlag(name))), "The nearest in meaning:\n" + nearest}
	}
	if n := names.Nearest(name, known); n != "" && err == nil {
		return badf("%w: did you mean --%s?", unknownFlag(name), n)
	}
	return cmp.Or(err, badf("%w: see %s", unknownFlag(name), helpCommand(c)))
}

// commandName returns the name of c without the program's. The root stands for the default command.
func commandName(c *cobra.Command) string {
	if !c.HasParent() {
		return defaultCommand
	}
	return strings.TrimPrefix(c.CommandPath(), c.Root().Name()+" ")
}

// helpCommand returns the command line that prints the flags of c.
func helpCommand(c *cobra.Command) string { return c.Root().Name() + " " + commandName(c) + " --help" }

// restoreHyphens repairs flags that were pasted from a typeset document, where --seed has become
// –seed or −−seed.
func restoreHyphens(root *cobra.Command, args []string) []string {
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

// noteRepeatedFlags reports values that a later flag replaces. Repeating most settings makes a
// sweep, so users may expect the same of --spec or --file.
func noteRepeatedFlags(env *environment, c *cobra.Command) {
	c.Flags().Visit(func(f *pflag.Flag) {
		if v, ok := f.Value.(singleValued); ok {
			if given := slices.Compact(slices.Clone(v.values())); len(given) > 1 {
				env.note(fmt.Sprintf("--%s is repeated: only the last value, %q, is used", f.Name, given[len(given)-1]))
			}
		}
	})
}

// anyEnabled reports whether one of the flags was given with a value other than its default.
func anyEnabled(c *cobra.Command, flags ...string) bool {
	return slices.ContainsFunc(flags, func(name string) bool {
		f := c.Flags().Lookup(name)
		return f.Changed && f.Value.String() != f.DefValue
	})
}

// givenFlags returns those of the flags that are on the command line.
func givenFlags(c *cobra.Command, flags ...string) []string {
	return slices.DeleteFunc(slices.Clone(flags), func(name string) bool { return !c.Flags().Changed(name) })
}
