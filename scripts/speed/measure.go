//go:build unix

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"syscall"
	"time"

	"interleave/internal/base/shell"
)

// sample is the cost of one run.
type sample struct {
	cpu       time.Duration // user and system, including those of child processes
	peakBytes int64         // resident set size of the largest process
	timedOut  bool
	failed    bool // The program has no such feature.
}

// measure runs both inputs of a feature on the builds, alternately.
func measure(ctx context.Context, builds []build, f feature, opt options) (row, error) {
	r := row{feature: f}
	for input, size := range [inputs]int{f.size, growth * f.size} {
		for pair := range opt.pairs {
			for turn := range builds {
				side := (pair + turn) % len(builds) // neither side always runs first
				s, err := builds[side].run(ctx, f, size, opt.timeout)
				if err != nil && (side == current || ctx.Err() != nil) {
					return r, err
				}
				s.failed = err != nil
				r.samples[side][input] = append(r.samples[side][input], s)
			}
		}
	}
	return r, nil
}

// run measures a feature once.
func (b build) run(ctx context.Context, f feature, size int, timeout time.Duration) (sample, error) {
	dir, err := os.MkdirTemp(b.dir, "data")
	if err != nil {
		return sample{}, err
	}
	defer os.RemoveAll(dir)
	words := func(input func(int) string) []string {
		return shell.Split(strings.ReplaceAll(input(size), "DIR", shell.Quote(dir)))
	}
	if f.setup != nil {
		if err := command(ctx, ".", nil, b.program(), words(f.setup)...); err != nil {
			return sample{}, err
		}
	}
	limited, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	c, await := exec.CommandContext(limited, b.program()), (*exec.Cmd).Run
	switch f.via {
	case viaCommand:
		c.Args = append(c.Args, words(f.input)...)
	case viaLibrary:
		c = exec.CommandContext(limited, b.library, "-library", f.input(size))
	case viaServe:
		c.Args, await = append(c.Args, "worker", "--web"), awaitResponse(f.input(size))
	case viaSite:
		c, await = exec.CommandContext(limited, "node", "scripts/speed/site.cjs", b.connector, b.module(), f.input(size)), awaitResponse("")
	}
	var stderr bytes.Buffer
	c.Stderr, c.Cancel = &stderr, func() error { return c.Process.Signal(os.Interrupt) } // It then waits for its workers.
	err = await(c)
	state := c.ProcessState
	if ctx.Err() != nil || state == nil || err != nil && limited.Err() == nil {
		return sample{}, fmt.Errorf("%s: %w\n%s", f.input(size), errors.Join(err, ctx.Err()), &stderr)
	}
	s := sample{cpu: state.UserTime() + state.SystemTime(), timedOut: limited.Err() != nil}
	if usage, ok := state.SysUsage().(*syscall.Rusage); ok {
		if s.peakBytes = int64(usage.Maxrss); runtime.GOOS != "darwin" {
			s.peakBytes *= 1024
		}
	}
	return s, nil
}

// awaitResponse returns a function that runs a worker of the web UI until it has answered a request.
func awaitResponse(request string) func(*exec.Cmd) error {
	return func(c *exec.Cmd) error {
		in, errIn := c.StdinPipe()
		out, errOut := c.StdoutPipe()
		if err := errors.Join(errIn, errOut, c.Start()); err != nil {
			return err
		}
		err := errors.Join(json.NewEncoder(in).Encode(request), readResponse(out))
		return errors.Join(err, in.Close(), c.Wait())
	}
}

// readResponse returns the error in a worker's first response.
func readResponse(from io.Reader) error {
	var message struct{ Kind, JSON string }
	for decoder := json.NewDecoder(from); message.Kind != "response"; {
		if err := decoder.Decode(&message); err != nil {
			return err
		}
	}
	var response struct{ Error string }
	if err := json.Unmarshal([]byte(message.JSON), &response); err != nil || response.Error == "" {
		return err
	}
	return errors.New(response.Error)
}
