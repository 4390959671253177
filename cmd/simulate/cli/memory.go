package cli

import (
	"fmt"
	"os"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/memlimit"
	"interleave/sim/pool"
)

// Go cannot recover from a failed allocation. Three guards report a memory shortage as bad input:
//
//   - The pool rejects runs whose estimated memory use exceeds the limit, before any run starts.
//   - exitOnExhaustion ends a process that has nearly used up the machine's or container's memory.
//   - If an allocation fails, the parent process replaces the runtime's crash report with an error message:
//     see package pool and supervise.
//
// guardMemory installs the last two.
func guardMemory() {
	if _, err := memlimit.Configured(); err != nil {
		exitWithBadInput(err)
	}
	if len(os.Args) < 2 || os.Args[1] != pool.WorkerCommand {
		supervise()
	}
	go exitOnExhaustion()
}

func exitOnExhaustion() { exitWithBadInput(pool.OutOfMemory(memlimit.AwaitExhaustion())) }

// exitWithBadInput prints err and exits, without waiting for the command to return.
func exitWithBadInput(err error) {
	atomicfile.DiscardUnfinished()
	fmt.Fprintln(os.Stderr, "simulate: "+err.Error())
	os.Exit(exitBadInput)
}
