package cli

import (
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"interleave/internal/experiment/pool"
)

// workerCommand implements the hidden command that the pool's worker processes run.
type workerCommand struct{ env *environment }

func newWorkerCommand(env *environment) *cobra.Command {
	cmd := &workerCommand{env: env}
	return &cobra.Command{Use: pool.WorkerCommand, Hidden: true, Args: noArgs, RunE: cmd.run}
}

func (cmd *workerCommand) run(c *cobra.Command, _ []string) error {
	// A closed pipe must not terminate the process before it has removed its temporary files.
	signal.Ignore(syscall.SIGPIPE)
	env := cmd.env
	env.setGracePeriod(workerGrace)
	return pool.Serve(c.Context(), env.engine, env.in, env.out, env.cancel)
}
