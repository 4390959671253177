package pool

import (
	"context"
	"errors"
	"runtime/metrics"
	"time"

	"interleave/internal/base/process"
	"interleave/reports"
)

// ErrHang is the error of a job that has reached its Job.Limit.
var ErrHang = errors.New("the run hangs")

// samplesPerLimit is the number of times that a job is sampled within its limit, on an idle machine.
const samplesPerLimit = 60

// activity is a sample of this process.
type activity struct {
	cpu     time.Duration // used so far
	blocked bool          // only the sampling goroutine wants a CPU
}

func sampleActivity() activity {
	counts := []metrics.Sample{{Name: "/sched/goroutines/running:goroutines"}, {Name: "/sched/goroutines/runnable:goroutines"}}
	metrics.Read(counts)
	return activity{process.CPUTime(), counts[0].Value.Uint64()+counts[1].Value.Uint64() <= 1}
}

// since returns how much of one sampling interval counts towards a limit. An endless loop uses CPU time and a deadlock
// leaves the process blocked, whereas a run that waits for a busy machine does neither. The result is at most the
// interval, although the process may have been suspended for longer, or may have other work on further CPUs.
func (a activity) since(previous activity, interval time.Duration) time.Duration {
	if a.blocked {
		return interval
	}
	return min(a.cpu-previous.cpu, interval)
}

// executeLimited executes a job until it has computed or been blocked for j.Limit. It then abandons the job's
// goroutine, which may never end.
func (e Engine) executeLimited(ctx context.Context, j Job, progress func(done, total int64)) (*reports.Result, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var result *reports.Result
	ended := make(chan error, 1)
	go func() {
		var err error
		result, err = e.executeCatching(ctx, j, progress)
		ended <- err
	}()
	interval := max(j.Limit/samplesPerLimit, time.Millisecond)
	previous := activity{cpu: process.CPUTime()}
	for left := j.Limit; left > 0; {
		select {
		case err := <-ended:
			return result, err
		case <-time.After(interval):
			now := sampleActivity()
			left -= now.since(previous, interval)
			previous = now
		}
	}
	// A run that still handles events gets a moment to remove its files.
	cancel()
	select {
	case <-ended:
	case <-time.After(interval):
	}
	return nil, ErrHang
}
