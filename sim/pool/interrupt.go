package pool

import (
	"context"
	"fmt"
	"runtime/debug"
	"time"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/base/userbug"
)

// Grace is how long runs have to return a partial result after their context ends.
const Grace = 900 * time.Millisecond

// CatchPanic carries out f, and makes an error of a panic. The exit code of a panic is that
// of bad input, which git bisect run, for one, takes for a commit that cannot be judged.
// The error is a *userbug.Error if the user's code is at fault.
func CatchPanic(f func() error) (err error) {
	defer func() {
		v := recover()
		if v == nil {
			return
		}
		if bug := userbug.Of(v); bug != nil {
			err = bug
		} else {
			err = panicError(fmt.Sprintf("%v\n\n%s", v, debug.Stack()))
		}
	}()
	return f()
}

// panicError is the value of a panic, followed by its stack trace.
type panicError string

// Error implements error.
func (e panicError) Error() string { return "internal error: " + string(e) }

// AwaitEnd returns what comes from ended or, when nothing does within patience
// of the end of ctx, removes the files that are being written.
func AwaitEnd(ctx context.Context, ended <-chan error, patience func() time.Duration) error {
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
	}
	select {
	case err := <-ended:
		return err
	case <-time.After(patience()):
		atomicfile.DiscardUnfinished()
		return exit.Interrupted("interrupted")
	}
}
