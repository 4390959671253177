package pool

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"time"

	"interleave/internal/base/exit"
	"interleave/reports"
)

// WorkerCommand is the subcommand of a worker process.
const WorkerCommand = "worker"

// report is a line that a worker writes: how far it is, its result, or why it has none.
type report struct {
	Done   int64           `json:"done,omitempty"`
	Total  int64           `json:"total,omitempty"`
	Result *reports.Result `json:"result,omitempty"`
	Cause  string          `json:"cause,omitempty"` // of a JobError
	Hung   bool            `json:"hung,omitempty"`  // the error is ErrHang
}

// Serve is the body of a worker process: it reads jobs from in, executes one after another, and
// writes reports to out. It returns after an error, or once ctx has ended. When in ends, Serve calls
// stop, which must end ctx: that is how a parent stops its worker, even if the parent is killed.
func Serve(ctx context.Context, e Engine, in io.Reader, out io.Writer, stop func()) error {
	jobs := make(chan Job)
	var badInput error // once jobs is closed
	go func() {
		defer stop()
		defer close(jobs)
		badInput = readJobs(in, jobs)
	}()
	enc := json.NewEncoder(out)
	for j := range jobs {
		if err := e.report(ctx, j, enc); err != nil || ctx.Err() != nil {
			return err
		}
	}
	return badInput
}

// readJobs hands on the jobs that are in r until that ends.
func readJobs(r io.Reader, jobs chan<- Job) error {
	for in := json.NewDecoder(r); ; {
		var j Job
		if err := in.Decode(&j); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return exit.Badf("worker: job: %w", err)
		}
		jobs <- j
	}
}

// report carries out a job and writes reports of it, the last one with its result.
func (e Engine) report(ctx context.Context, j Job, to *json.Encoder) error {
	last := time.Now()
	r, err := e.Execute(ctx, j, func(done, total int64) {
		if now := time.Now(); now.Sub(last) > 100*time.Millisecond {
			last = now
			_ = to.Encode(report{Done: done, Total: total})
		}
	})
	if e, ok := errors.AsType[*JobError](err); ok {
		_ = to.Encode(report{Cause: e.Cause}) // The command reports the whole error.
	}
	if errors.Is(err, ErrHang) {
		_ = to.Encode(report{Hung: true})
	}
	if err != nil {
		return err
	}
	return to.Encode(report{Result: r})
}
