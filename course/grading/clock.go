package grading

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"interleave/internal/base/busytime"
	"interleave/sim/pool"
)

// wallFactor is how many times its limit a submission may take in wall time.
const wallFactor = 10

var (
	errTimeLimit  = errors.New("the time limit has expired")
	errOverloaded = errors.New("the machine gives it too little time")
)

// clock stops a worker whose time is over, or whose command is interrupted.
type clock struct {
	isFree atomic.Bool // The worker's time does not count, since its grade is known.
	ctx    context.Context
	cancel context.CancelCauseFunc
}

// startClock counts ticks, which leaves out the time in which this process is suspended.
func startClock(ctx context.Context, worker *pool.Process, limit time.Duration) *clock {
	const tick = 500 * time.Millisecond
	c := &clock{}
	c.ctx, c.cancel = context.WithCancelCause(ctx)
	go func() {
		defer worker.Stop()
		meter, ticks := busytime.Meter{Pid: worker.Pid()}, busytime.Tick(tick)
		for used, wall := time.Duration(0), tick; ; wall += tick {
			select {
			case <-c.ctx.Done():
				return
			case <-ticks:
			}
			if used += meter.Charge(tick); used >= limit && !c.isFree.Load() {
				c.cancel(errTimeLimit)
			} else if wall/wallFactor >= max(limit, 10*tick) {
				c.cancel(errOverloaded)
			}
		}
	}()
	return c
}

// stop returns the reason for which the worker was stopped before, if it was.
func (c *clock) stop() error {
	defer c.cancel(nil)
	return context.Cause(c.ctx)
}
