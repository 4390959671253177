package cli

import (
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"interleave/internal/experiment/pool"
)

// workerCommand is the hidden command that the pool's worker processes run.
func (a *app) workerCommand() *cobra.Command {
	return &cobra.Command{
		Use: pool.WorkerCommand, Hidden: true, Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			// A closed pipe must not end the process: it has files to remove.
			signal.Ignore(syscall.SIGPIPE)
			a.patience.Store(int64(workerGrace))
			return pool.Serve(c.Context(), a.run, a.in, a.out, a.interrupt)
		},
	}
}
