package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"interleave/experiments/calibrate"
	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/userbug"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
	"interleave/txnproto/external"
	"interleave/txnproto/schedule"
	"interleave/workloads/sql"
)

// Main runs the simulate command on the process's arguments and exits with its exit code.
// The command knows every protocol and workload registered so far. It takes over the process: it
// handles signals, monitors memory and calls [sim.TuneProcess]. From then on, what the program writes to os.Stdout
// goes to standard error, so that a protocol's prints stay out of the command's output.
//
// Sweeps start the executable again as worker processes, so the program must reach Main
// with the same registrations whatever its arguments.
func Main() { runProcess(sim.Run) }

func runProcess(engine pool.Engine) {
	if len(os.Args) < 2 || os.Args[1] != pool.WorkerCommand {
		supervise()
	}
	out, errs := pool.TakeStreams()
	args := pool.Args()
	_ = os.Unsetenv(pool.ParentVariable) // The name is valid.
	guardMemory(errs)
	sim.TuneProcess()
	ctx, stop := signalContext()
	defer stop()
	env := &environment{engine: engine, program: thisProgram(), in: os.Stdin, out: out, err: errs}
	code := execute(ctx, env, args)
	external.Close()
	os.Exit(code)
}

// execute runs a command line, reports any error on standard error, and returns the exit code.
func execute(ctx context.Context, env *environment, args []string) int {
	env.terminal = terminalOf(env.out, os.Getenv)
	stdin, stdout := &headRecorder{Reader: env.in}, &errorRecorder{to: env.out}
	env.in, env.out = stdin, stdout
	root := newRootCommand(env)
	if len(args) > 0 && strings.HasPrefix(args[0], cobra.ShellCompRequestCmd) {
		registerCompletions(root)
	}
	env.args = restoreHyphens(root, args)
	root.SetArgs(env.args)
	root.SetIn(env.in)
	root.SetErr(env.err)
	ctx, env.cancel = context.WithCancel(ctx)
	defer env.cancel()
	defer env.workers.Close()
	err := runInterruptibly(ctx, env, func() error {
		c, err := root.ExecuteContextC(ctx)
		if errors.As(causeOf(err), new(*userbug.Error)) {
			return err
		}
		if errors.As(err, new(exit.InputError)) || errors.As(err, new(*schedule.SyntaxError)) {
			err = cmp.Or(wrongKindError(c, stdin.head), flagInSpecError(c, err), err)
			return withIntent(env, c, withOtherProblems(c, splitCommandLine(c, env.args), err))
		}
		return err
	})
	if err == nil && stdout.err != nil {
		err = fmt.Errorf("write the output: %w", stdout.err)
	}
	if err == nil {
		return env.exitCode
	}
	message, code := describeError(err)
	fmt.Fprintln(env.err, "simulate: "+message)
	return code
}

// describeError returns the message and the exit code for the error of a command.
func describeError(err error) (message string, code int) {
	var badInput exit.InputError
	var interrupted exit.Interrupted
	var syntax *schedule.SyntaxError
	var refusals *sql.Refusals
	var intent *intentError
	var several problems
	var inFile spec.Problems
	isUserBug := errors.As(causeOf(err), new(*userbug.Error))
	switch {
	case errors.As(err, &intent): // The message ends with commands, each on its own line.
		message, code = describeError(intent.cause)
		return message + "\n" + intent.advice, code
	case errors.As(err, &several):
		var messages []string
		for _, problem := range several {
			message, _ := describeError(problem)
			messages = append(messages, message)
		}
		return strings.Join(messages, "\nsimulate: "), exitBadInput
	case errors.As(err, &syntax): // The message has several lines, and points at the token.
		return "schedule: " + syntax.Error(), exitBadInput
	case errors.As(err, &badInput) && errors.As(badInput.Cause(), &refusals): // The message is a list.
		return refusals.Error(), exitBadInput
	case errors.As(err, &badInput) && (isUserBug || errors.As(badInput.Cause(), new(*calibrate.ColumnsError))): // These have several lines too.
		return input.PrintableLines(err.Error()), exitBadInput
	case errors.As(err, &badInput) && errors.As(badInput.Cause(), &inFile):
		for _, problem := range inFile {
			several = append(several, bad(causeOf(problem)))
		}
		return describeError(several)
	case errors.As(err, &badInput):
		return oneLine(err.Error()), exitBadInput
	case errors.As(err, &interrupted):
		return interrupted.Error(), exitInterrupt
	default:
		return input.PrintableLines(err.Error()), exitFailed
	}
}

// errorRecorder records the first write error, so that commands need not check each write.
type errorRecorder struct {
	to  io.Writer
	err error
}

func (r *errorRecorder) Write(p []byte) (int, error) {
	n, err := r.to.Write(p)
	if err != nil && r.err == nil {
		r.err = err
	}
	return n, err
}
