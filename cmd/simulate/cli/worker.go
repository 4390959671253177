package cli

import (
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"interleave/cmd/internal/nativeworker"
	"interleave/cmd/internal/site"
	"interleave/cmd/internal/webprotocol"
	"interleave/course/grading"
	"interleave/sim/pool"
	"interleave/txnproto/external"
)

// workerCommand implements the hidden command that the worker processes of the pool, of the web UI and of grading run.
type workerCommand struct {
	env      *environment
	web      bool
	webTests bool
	grade    bool
}

func newWorkerCommand(env *environment) *cobra.Command {
	cmd := &workerCommand{env: env}
	c := &cobra.Command{Use: pool.WorkerCommand, Hidden: true, Args: noArgs, RunE: cmd.run}
	c.Flags().BoolVar(&cmd.web, nativeworker.Flag, false, "answer the calls of the web UI")
	c.Flags().BoolVar(&cmd.webTests, nativeworker.TestsFlag, false, "answer the calls of the web UI that test a protocol in a file")
	c.Flags().BoolVar(&cmd.grade, grading.WorkerFlag, false, "grade one submission")
	inheritedVar(c)
	return c
}

func (cmd *workerCommand) run(c *cobra.Command, _ []string) error {
	env := cmd.env
	if cmd.web {
		external.StartAll()
		return site.Work(c.Context(), env.in, env.out)
	}
	if cmd.webTests {
		return nativeworker.WorkUnconfined(c.Context(), webprotocol.Methods(), env.in, env.out)
	}
	// A closed pipe must not terminate the process before it has removed its temporary files.
	signal.Ignore(syscall.SIGPIPE)
	if cmd.grade {
		return grading.Serve(c.Context(), env.engine, env.in, env.out, env.cancel)
	}
	env.setGracePeriod(workerGrace)
	return pool.Serve(c.Context(), env.engine, env.in, env.out, env.cancel)
}
