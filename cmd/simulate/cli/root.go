package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"sync/atomic"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/internal/base/units"
	"interleave/internal/experiment/pool"
	"interleave/sim"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
	"interleave/workloads/sql"
)

// Exit codes.
const (
	exitOK        = exit.OK
	exitFailed    = exit.Failed
	exitBadInput  = exit.BadInput
	exitInterrupt = exit.Interrupt
)

// app is one invocation of the command.
type app struct {
	run      pool.Engine
	in       io.Reader
	out, err io.Writer
	screen   screen // what out is
	program  program
	code     int // exit code of a command that ended without an error

	interrupt context.CancelFunc // does what a signal does
	patience  atomic.Int64       // nanoseconds that the command may go on after that
}

func bad(err error) error { return exit.Bad(err) }

func badf(format string, args ...any) error { return exit.Badf(format, args...) }

// execute runs the command line args and returns the exit code. An error is
// one line on a.err.
func (a *app) execute(ctx context.Context, args []string) int {
	a.screen = screenOf(a.out, os.Getenv)
	out := &output{to: a.out}
	stdin := &headRecorder{Reader: a.in}
	a.in, a.out = stdin, out
	root := a.root()
	if len(args) > 0 && strings.HasPrefix(args[0], cobra.ShellCompRequestCmd) {
		completeSettings(root)
	}
	root.SetArgs(plainDashes(root, args))
	root.SetIn(a.in)
	root.SetErr(a.err)
	ctx, a.interrupt = context.WithCancel(ctx)
	defer a.interrupt()
	err := a.attend(ctx, func() error {
		c, err := root.ExecuteContextC(ctx)
		if errors.As(err, new(exit.InputError)) || errors.As(err, new(*schedule.SyntaxError)) {
			return cmp.Or(wrongKind(c, stdin.head), err)
		}
		return err
	})
	if err == nil && out.err != nil {
		err = fmt.Errorf("write the output: %w", out.err)
	}
	var badInput exit.InputError
	var interrupted exit.Interrupted
	var syntax *schedule.SyntaxError
	var refusals *sql.Refusals
	switch {
	case err == nil:
		return a.code
	case errors.As(err, &syntax): // several lines: it points at the token
		fmt.Fprintln(a.err, "simulate: schedule: "+syntax.Error())
		return exitBadInput
	case errors.As(err, &badInput) && errors.As(badInput.Cause(), &refusals): // a list
		fmt.Fprintln(a.err, "simulate: "+refusals.Error())
		return exitBadInput
	case errors.As(err, &badInput):
		fmt.Fprintln(a.err, "simulate: "+oneLine(err.Error()))
		return exitBadInput
	case errors.As(err, &interrupted):
		fmt.Fprintln(a.err, "simulate: "+interrupted.Error())
		return exitInterrupt
	default:
		fmt.Fprintln(a.err, "simulate: "+err.Error())
		return exitFailed
	}
}

// note prints a remark on standard error.
func (a *app) note(text string) { fmt.Fprintln(a.err, "simulate: note: "+input.Printable(text)) }

// output is where a command prints. It keeps the first error, which most of them
// do not look at.
type output struct {
	to  io.Writer
	err error
}

func (o *output) Write(p []byte) (int, error) {
	n, err := o.to.Write(p)
	if err != nil && o.err == nil {
		o.err = err
	}
	return n, err
}

// suggestion names the one of known that word may have been meant for, if there is one.
func suggestion(word string, known []string) string { return names.Suggestion(word, known) }

func plural(n int, noun string) string { return units.Plural(n, noun) }

// oneLine collapses white space and escapes control characters.
func oneLine(s string) string { return input.Printable(strings.Join(strings.Fields(s), " ")) }

func (a *app) root() *cobra.Command {
	root := &cobra.Command{
		Use:           "simulate",
		Version:       version(),
		Short:         "Simulate and compare distributed concurrency control protocols",
		SilenceErrors: true,
		SilenceUsage:  true,
	}
	run, schedules := a.runCommand(), a.scheduleCommand()
	addGroup(root, "Simulation", run, a.explainCommand(), a.tuneCommand(), a.fuzzCommand(), a.listCommand(), a.serveCommand())
	addGroup(root, "Analysis", a.reportCommand(), a.compareCommand(), a.nightlyCommand(), a.verifyCommand(), a.checkCommand())
	addGroup(root, "Teaching", a.labCommand(), schedules)
	addGroup(root, "Other", a.schemaCommand(), a.manCommand(), a.versionCommand(), a.workerCommand())
	root.SetCompletionCommandGroupID("Other")
	for _, c := range root.Commands() {
		c.Flags().VisitAll(extendBoolFlag)
	}
	root.SetHelpCommand(&cobra.Command{
		Use: "help [COMMAND]", Short: "Print the help of a command",
		RunE: func(_ *cobra.Command, args []string) error {
			c, rest, err := root.Find(args)
			if err != nil || len(rest) > 0 {
				return badf("help: %q is not a command: see simulate help", strings.Join(args, " "))
			}
			return c.Help()
		},
	})
	root.Args = func(c *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		if isBool(args[0]) {
			return noArgs(c, args)
		}
		var known []string
		for _, c := range root.Commands() {
			if !c.Hidden {
				known = append(known, c.Name())
			}
		}
		return badf("command: %q is unknown%s: want one of %s", args[0], suggestion(args[0], known), strings.Join(known, ", "))
	}
	root.SetOut(a.out) // completion keeps what it is now
	root.InitDefaultCompletionCmd()
	if c, _, err := root.Find([]string{"completion"}); err == nil {
		c.Short = "Print a shell completion script"
		c.Args = cobra.ArbitraryArgs
		c.RunE = func(c *cobra.Command, args []string) error {
			if len(args) > 0 {
				return badf("completion: %q is unknown: want one of bash, fish, powershell, zsh", args[0])
			}
			return c.Help()
		}
		for _, shell := range c.Commands() {
			shell.Args = noArgs
		}
	}
	// Without a subcommand the flags are those of run, which then runs.
	addRunFlags := func() { root.Flags().AddFlagSet(run.Flags()) }
	addRunFlags()
	root.RunE = func(_ *cobra.Command, _ []string) error { return run.RunE(run, nil) }
	root.Flags().Bool("version", false, "print the version") // cobra's own would also be -v
	root.SetVersionTemplate("{{.Name}} {{.Version}}\n")
	root.SetFlagErrorFunc(flagError)
	root.SetGlobalNormalizationFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		return pflag.NormalizedName(names.Resolve(name))
	})
	root.SetUsageTemplate(strings.ReplaceAll(root.UsageTemplate(), "FlagUsages", fmt.Sprint("FlagUsagesWrapped ", helpWidth)))
	inherited := root.HelpFunc()
	root.SetHelpFunc(func(c *cobra.Command, args []string) {
		switch c {
		case root:
			writeRootHelp(a.out, root)
		case run:
			writeRunHelp(a.out, run.Flags())
		case schedules:
			writeScheduleHelp(a.out, c)
		default:
			hideSettings(c)
			inherited(c, args)
		}
	})
	// The root's own RunE calls run's, which then has no context of its own. It
	// must be the root's: the one that a signal ends.
	root.PersistentPreRun = func(c *cobra.Command, _ []string) {
		run.SetContext(root.Context())
		a.noteRepeatedFlags(c)
		a.introduce(c)
	}
	return root
}

// flagError says of a flag that does not exist which one was meant, or whose it is.
func flagError(c *cobra.Command, err error) error {
	if errors.Is(err, pflag.ErrHelp) {
		return err
	}
	var unknown *pflag.NotExistError
	if errors.As(err, &unknown) {
		if letters := unknown.GetSpecifiedShortnames(); letters != "" {
			return unknownLetter(c, letters)
		}
		return unknownFlag(c, unknown.GetSpecifiedName())
	}
	var syntax *pflag.InvalidSyntaxError
	if errors.As(err, &syntax) {
		return badf("flag %s is not allowed: want a name after two hyphens, such as --protocol 2pl", syntax.GetSpecifiedFlag())
	}
	var value *pflag.InvalidValueError
	if errors.As(err, &value) {
		return badf("%s: %q is not allowed: want %s", value.GetFlag().Name, value.GetValue(), allowed(value.GetFlag()))
	}
	var missing *pflag.ValueRequiredError
	if errors.As(err, &missing) {
		return badf("%s: missing value: want %s", missing.GetSpecifiedName(), allowed(missing.GetFlag()))
	}
	return bad(err)
}

// unknownLetter is the error for a flag of one letter, the first of letters, which
// somebody may have meant as a name, with two hyphens.
func unknownLetter(c *cobra.Command, letters string) error {
	name, _, _ := strings.Cut(letters, "=")
	if len(name) > 1 && c.Flags().Lookup(name) != nil {
		return badf("flag -%s is unknown: did you mean --%s?", name, name)
	}
	letter, _ := utf8.DecodeRuneInString(letters)
	return badf("flag -%c is unknown: see %s", letter, helpOf(c))
}

// unknownFlag is the error for a flag that c does not have.
func unknownFlag(c *cobra.Command, name string) error {
	var known []string
	c.Flags().VisitAll(func(f *pflag.Flag) { known = append(known, f.Name) })
	if c.Flags().Lookup("param") != nil {
		for _, p := range txnproto.AllProtocols() {
			for i := range p.Params {
				if p.Params[i].Name == name {
					return badf("flag --%s is unknown: it is a parameter of %s: want --param %s.%s=VALUE", name, p.Name, p.Name, name)
				}
			}
		}
	}
	if n := names.Nearest(name, known); n != "" {
		return badf("flag --%s is unknown: did you mean --%s?", name, n)
	}
	var owners []string
	for _, other := range c.Root().Commands() {
		if other.Flags().Lookup(name) != nil && !other.Hidden {
			owners = append(owners, other.Name())
		}
	}
	if len(owners) > 0 {
		return badf("flag --%s does not apply to %s, only to %s: see %s", name, flagsOf(c), strings.Join(owners, ", "), helpOf(c))
	}
	return badf("flag --%s is unknown: see %s", name, helpOf(c))
}

// flagsOf is the command whose flags c takes: without a subcommand, those of run.
func flagsOf(c *cobra.Command) string {
	if !c.HasParent() {
		return "run"
	}
	return strings.TrimPrefix(c.CommandPath(), c.Root().Name()+" ")
}

// helpOf is the command that prints the flags of c.
func helpOf(c *cobra.Command) string { return c.Root().Name() + " " + flagsOf(c) + " --help" }

// Main runs the simulate command on the process's arguments and exits with its exit code.
// The command knows every protocol and workload registered so far.
//
// Sweeps start the executable again as worker processes, so the program must reach Main
// with the same registrations whatever its arguments.
func Main() { runProcess(sim.Run) }

func runProcess(engine pool.Engine) {
	guardMemory()
	ctx, stop := interruptible()
	defer stop()
	a := &app{run: engine, program: thisProgram(), in: os.Stdin, out: os.Stdout, err: os.Stderr}
	os.Exit(a.execute(ctx, os.Args[1:]))
}
