package cli

import (
	"fmt"
	"io"
	"os"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/memlimit"
	"interleave/sim/pool"
)

// Go cannot recover from a failed allocation. Three guards report a memory shortage as bad input:
//
//   - The pool rejects runs whose estimated memory use exceeds the limit, before any run starts.
//   - A goroutine ends a process that has nearly used up the machine's or container's memory.
//   - If an allocation fails, the parent process replaces the runtime's crash report with an error message:
//     see package pool and supervise.
//
// guardMemory installs the second, which reports to errs.
func guardMemory(errs io.Writer) {
	if _, err := memlimit.Configured(); err != nil {
		exitWithBadInput(errs, err)
	}
	go func() { exitWithBadInput(errs, pool.OutOfMemory(memlimit.AwaitExhaustion())) }()
}

// exitWithBadInput prints err and exits, without waiting for the command to return.
func exitWithBadInput(errs io.Writer, err error) {
	atomicfile.DiscardUnfinished()
	fmt.Fprintln(errs, "simulate: "+err.Error())
	os.Exit(exitBadInput)
}
