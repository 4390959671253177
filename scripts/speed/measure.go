//go:build unix

package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"runtime"
	"strings"
	"syscall"
	"time"
)

// sample is the cost of one run.
type sample struct {
	cpu       time.Duration // user and system
	peakBytes int64         // resident set size
	messages  uint64        // simulated, in the measurement window
	timedOut  bool
	failed    bool // its verdict is not ok, as when it reached the bound on virtual time
}

// complete reports whether the run did all its work.
func (s sample) complete() bool { return !s.timedOut && !s.failed }

// measure runs a benchmark on both sides alternately.
func measure(ctx context.Context, programs [sides]string, b benchmark, opt options) (row, error) {
	r, pairs, timeout := row{benchmark: b}, 1, time.Duration(0)
	if b.repeated {
		pairs = opt.pairs
	}
	if b.scaling {
		timeout = opt.timeout
	}
	for pair := range pairs {
		for turn := range sides {
			side := (pair + turn) % sides // neither side always runs first
			if side == baseline && (b.noBaseline || b.perMessage) {
				continue
			}
			s, err := runOnce(ctx, programs[side], b, timeout)
			if err != nil {
				return r, err
			}
			r.samples[side] = append(r.samples[side], s)
		}
	}
	return r, nil
}

// runOnce runs a simulation in one process. A timeout of 0 is unlimited.
func runOnce(ctx context.Context, program string, b benchmark, timeout time.Duration) (sample, error) {
	limited := ctx
	if timeout > 0 {
		var cancel context.CancelFunc
		limited, cancel = context.WithTimeout(ctx, timeout)
		defer cancel()
	}
	args := cmp.Or(b.command, "run") + " --jobs 1 --format json " + b.flags
	c := exec.CommandContext(limited, program, strings.Fields(args)...)
	var stdout, stderr bytes.Buffer
	c.Stdout, c.Stderr = &stdout, &stderr
	err := c.Run()
	if ctx.Err() != nil {
		return sample{}, context.Cause(ctx)
	}
	state := c.ProcessState
	if state == nil || err != nil && limited.Err() == nil && state.ExitCode() != 1 {
		return sample{}, fmt.Errorf("simulate %s: %w\n%s", args, err, &stderr)
	}
	s := sample{cpu: state.UserTime() + state.SystemTime(), timedOut: err != nil && limited.Err() != nil, failed: state.ExitCode() == 1}
	if usage, ok := state.SysUsage().(*syscall.Rusage); ok {
		if s.peakBytes = int64(usage.Maxrss); runtime.GOOS != "darwin" {
			s.peakBytes *= 1024
		}
	}
	if s.complete() && b.perMessage {
		s.messages, err = countMessages(stdout.Bytes())
		return s, err
	}
	return s, nil
}

// countMessages returns the number of messages in a result.
func countMessages(result []byte) (n uint64, err error) {
	var decoded struct {
		Runs []struct {
			Resources struct {
				Messages uint64 `json:"message_count"`
			}
		}
	}
	err = json.Unmarshal(result, &decoded)
	for _, r := range decoded.Runs {
		n += r.Resources.Messages
	}
	return n, err
}
