package fuzzer

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// Failure is a case that shows a bug.
type Failure struct {
	Number  int    // of the case that was drawn
	Kind    string // a verdict, or one of kindPanic, kindError and kindHang
	Message string // may have several lines
	Command string // reproduces the failure
	Faults  int    // in Command
	// FaultFree, if set, is a command that makes no progress even without faults.
	FaultFree string

	c Case
}

// Kinds of failure that leave no result.
const (
	kindPanic = "panic"
	kindError = "error"
	kindHang  = "hang"
)

// An excuse is why a run that lacked progress is no failure.
type excuse uint8

const (
	noExcuse     excuse = iota
	slowRecovery        // it passes when given more time
	contention          // it livelocks without faults
	disconnected        // the faults that never heal may prevent progress
)

// outcome is what became of a case.
type outcome struct {
	run     spec.Run
	size    Size
	result  *reports.Result // nil after a panic, an error or a hang
	failure *Failure
	excuse  excuse
}

const (
	// extraPatience multiplies the time to recover when a run ends without progress.
	extraPatience = 8
	// The number and length of the runs that look for a livelock without faults.
	controlRuns     = 4
	controlRequests = 1000
)

// judge executes cases and classifies their results.
type judge struct {
	executor pool.Executor
	timeout  time.Duration // the pool.Job.Limit of each run
}

func (j judge) newJob(r spec.Run) pool.Job {
	job := pool.NewJob(r)
	job.Limit = j.timeout
	return job
}

// try returns an error if c is invalid or ctx has ended.
func (j judge) try(ctx context.Context, c Case) (outcome, error) {
	o, err := j.withExcuses(ctx, c)
	if err != nil || o.failure != nil || o.excuse != contention && o.result.Committed > 0 {
		return o, err
	}
	// Neither contention nor faults explain it if a single client cannot commit either.
	if alone := j.alone(ctx, c); alone != nil && alone.Verdict.NoProgress() && !outlastsLimit(alone) {
		o.excuse = noExcuse
		o.failure = &Failure{Kind: string(alone.Verdict), Message: "even with one client and no faults: " + alone.Why, Command: alone.Command, c: c}
	}
	return o, ctx.Err()
}

// outlastsLimit reports whether a run lacks progress because its transactions are too long for its protocol, which is no bug.
func outlastsLimit(r *reports.Result) bool {
	_, found := note.Find(r.NoteDetails, finding.OutlastsLimit)
	return found
}

// ofLoad has the settings that decide how many requests compete, and when they are given up.
var ofLoad = []string{"clients", "dedicated-clients", "rate", "requests", "deadline", "attempt-timeout", "max-attempts"}

// alone returns a run of c with one client, which meets no fault and gives up no request. It returns nil if the other
// settings allow no such run.
func (j judge) alone(ctx context.Context, c Case) *reports.Result {
	settings := slices.DeleteFunc(slices.Clone(c.settings), func(s setting) bool { return slices.Contains(ofLoad, s.name) })
	settings = append(settings, setting{name: "clients", value: "1"}, setting{name: "requests", value: "20"})
	control, err := Case{settings: settings, seed: c.seed}.Run()
	if err != nil {
		return nil
	}
	result, _ := j.executor.Execute(ctx, j.newJob(control), nil)
	return result
}

// withExcuses executes c, and excuses a lack of progress that its faults or its contention may explain.
func (j judge) withExcuses(ctx context.Context, c Case) (outcome, error) {
	o, err := j.execute(ctx, c)
	if o.result != nil && !c.plan.HasFailures() {
		// A run that reaches the time bound still completes requests, or it would have stalled. See also largeBackoff.
		if v := o.result.Verdict; v == reports.VerdictLivelocked && (!c.large || outlastsLimit(o.result)) || v == reports.VerdictVirtualTimeBound {
			o.failure, o.excuse = nil, contention
		}
		return o, nil
	}
	// The verdict unrecovered comes after a generous limit, and is not caused by contention.
	if err != nil || o.result == nil || !o.result.Verdict.NoProgress() || o.result.Verdict == reports.VerdictUnrecovered {
		return o, err
	}
	if !progressRequired(o.result) {
		o.failure, o.excuse = nil, disconnected
		return o, nil
	}
	// The longer run has the same events up to the end of the first. Unlike a run with less
	// contention, it therefore cannot miss a rare bug.
	c.patience *= extraPatience
	longer, err := j.execute(ctx, c)
	switch {
	case err != nil:
		return o, err
	case longer.failure == nil:
		longer.excuse = slowRecovery
	case longer.result != nil && livelocked(longer.result) && j.withoutFaults(ctx, &o.run).Verdict == reports.VerdictLivelocked:
		longer.failure, longer.excuse = nil, contention
	}
	return longer, ctx.Err()
}

// progressRequired reports false if the progress check was skipped because of the faults in effect.
func progressRequired(r *reports.Result) bool {
	return !slices.ContainsFunc(r.Checks, func(c result.Check) bool { return c.Reason == result.SkipFaultsPreventProgress })
}

// livelocked reports whether the run livelocked. That can also happen after the measurement has
// stalled for lack of a majority: only the progress check then says so.
func livelocked(r *reports.Result) bool {
	return r.Verdict == reports.VerdictLivelocked || r.Verdict == reports.VerdictStalled &&
		slices.ContainsFunc(r.Checks, func(c result.Check) bool { return c.Verdict == reports.VerdictLivelocked })
}

// withoutFaults returns a run of r without faults that makes no progress, or an empty result. It
// tries every client busy, as they all are after an outage, and r's own arrivals. Whether a
// livelock sets in depends on the seed, so it tries several.
func (j judge) withoutFaults(ctx context.Context, r *spec.Run) *reports.Result {
	for i := range controlRuns {
		control := r.Clone()
		control.Fault, control.Replication = "", "quorum"
		control.ElectionTimeout, control.Lease, control.RPCTimeout = 0, 0, 0
		control.Duration, control.Requests = 0, controlRequests
		if control.Seed += rng.Seed(i); i%2 == 0 {
			control.Think, control.Rate = rng.Dist{}, 0
		}
		if result, err := j.executor.Execute(ctx, j.newJob(control), nil); err == nil && result.Verdict.NoProgress() {
			return result
		}
	}
	return &reports.Result{}
}

// blameProtocol adds to a lack of progress that it also occurs without faults, if it does: the
// cause is then starvation or a deadlock in the protocol, and not recovery.
func (j judge) blameProtocol(ctx context.Context, f *Failure) {
	r, err := f.c.Run()
	if err != nil || f.Faults == 0 || !reports.Verdict(f.Kind).NoProgress() {
		return
	}
	if control := j.withoutFaults(ctx, &r); control.Verdict.NoProgress() {
		f.FaultFree = control.Command
	}
}

func (j judge) execute(ctx context.Context, c Case) (outcome, error) {
	r, err := c.Run()
	if err != nil {
		return outcome{}, err
	}
	job := j.newJob(r)
	job.Mode = pool.OnBoth // if the case has no faults
	result, err := j.executor.Execute(ctx, job, nil)
	o, f := outcome{run: r}, &Failure{Command: r.Command(), Faults: len(c.plan), c: c}
	if c.ordinary {
		o.size = Ordinary
	}
	switch {
	case ctx.Err() != nil:
		return o, ctx.Err()
	case errors.Is(err, pool.ErrHang):
		f.Kind, f.Message = kindHang, fmt.Sprintf("no result after computing or being blocked for %v", j.timeout)
	case err != nil:
		f.Kind, f.Message = describeError(err)
	case result.Verdict.Failed():
		o.result, f.Kind, f.Message = result, string(result.Verdict), result.Why
		f.Command = pool.FailureCommand(r, result)
	default:
		o.result, f = result, nil
	}
	o.failure = f
	return o, nil
}

var stackFrame = regexp.MustCompile(`(?m)^(\S.*)\(.*\)\n\t.*/([^/]+/[^/]+\.go:\d+)`)

// describeError reduces a panic to its message and the place that raised it. It reads the Go runtime's stack trace,
// because a crashed worker leaves nothing else.
func describeError(err error) (kind, message string) {
	failure, ok := errors.AsType[*pool.JobError](err)
	if !ok {
		return kindError, err.Error()
	}
	message, stack, panicked := strings.Cut(failure.Cause, "\ngoroutine ")
	if !panicked {
		return kindError, failure.Cause
	}
	message = strings.TrimSpace(message)
	// A recovered panic's stack begins with the frames of its handler.
	stack, _, _ = strings.Cut(stack, "\ngoroutine ")
	if i := strings.LastIndex(stack, "\npanic("); i >= 0 {
		stack = stack[i:]
	}
	for _, frame := range stackFrame.FindAllStringSubmatch(stack, -1) {
		if !strings.HasPrefix(frame[2], "runtime/") {
			return kindPanic, message + "\nat " + frame[2]
		}
	}
	return kindPanic, message
}

var (
	numbers = regexp.MustCompile(`0x[0-9a-f]+|[0-9][0-9.,]*([nµm]?s\b)?`)
	details = regexp.MustCompile(`[:;,] .*| \(.*`)
)

// signature is equal for failures that probably have one cause.
func (f *Failure) signature() string {
	line, rest, _ := strings.Cut(f.Message, "\n")
	if f.Kind != kindPanic && f.Kind != kindError {
		line, rest = details.ReplaceAllString(line, ""), ""
	}
	if i := strings.LastIndex(rest, "at "); i >= 0 {
		rest = rest[i:]
	}
	return f.Kind + " " + numbers.ReplaceAllString(line, "N") + " " + rest
}
