package cli

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"sync"

	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/store"
	"interleave/reports"
)

// workerPool returns a pool that executes up to parallel runs at a time. From then on the command
// outlives a signal for long enough to print what the pool has finished.
func (a *app) workerPool(parallel int) pool.Pool {
	a.patience.Store(int64(reportGrace))
	return pool.Pool{Engine: a.run, Parallel: parallel, Log: a.err}
}

// sweep returns the store that --out names.
func (a *app) sweep(o *outputFlags) *store.Sweep {
	return &store.Sweep{Dir: o.out, Spec: o.spec, Runs: o.asked, Variants: o.cures, Log: a.err}
}

// performMissing executes the jobs. With --out, it reuses stored results and stores new ones.
func (a *app) performMissing(ctx context.Context, jobs []pool.Job, o *outputFlags) ([]*reports.Result, error) {
	if o.out == "" || len(jobs) == 0 {
		return a.workerPool(o.jobs).Run(ctx, jobs)
	}
	build, err := thisBuild()
	if err != nil {
		return nil, err
	}
	return a.workerPool(o.jobs).Resume(ctx, jobs, a.sweep(o), build)
}

// thisBuild tells this program from every other. The version and the commit alone do not:
// a protocol may have been changed since, and go run records no commit.
var thisBuild = sync.OnceValues(func() (string, error) {
	name, err := pool.Executable()
	if err != nil {
		return "", err
	}
	program, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer program.Close()
	sum := sha256.New()
	if _, err := io.Copy(sum, program); err != nil {
		return "", err
	}
	return fmt.Sprintf("%s, program %x", version(), sum.Sum(nil)[:8]), nil
})
