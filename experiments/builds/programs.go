// Package programs compares two builds of the command simulate: what happens in their runs,
// and how much processor time they take for them.
//
// The processes run in turn, in pairs. Wall time says little on a machine that does other
// things, too, and a time from yesterday says little today.
package programs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/reports"
	"interleave/reports/analysis/regress"
)

// Pairs is how many pairs of processes find a slowdown of 18 % nine times in ten on a busy machine, and a
// smaller one where less is going on.
const Pairs = 20

// Is reports whether the file is a program, and not results of one.
func Is(file string) bool {
	at, err := os.Stat(file)
	if err != nil || !at.Mode().IsRegular() || !isExecutable(at) {
		return false
	}
	f, err := os.Open(file)
	if err != nil {
		return false
	}
	defer f.Close()
	first := make([]byte, 1)
	_, err = input.NewReader(f).Read(first)
	return err != io.EOF && !strings.Contains("{ \t\r\n", string(first)) // some file systems call everything a program
}

// isExecutable goes by the name on Windows, whose files have no execute bits.
func isExecutable(file os.FileInfo) bool {
	if runtime.GOOS == "windows" {
		return strings.EqualFold(filepath.Ext(file.Name()), ".exe")
	}
	return file.Mode()&0o111 != 0
}

// Time is Compare for the speed alone. It also returns what the old and the new program wrote.
func Time(ctx context.Context, old, new string, args []string, pairs int, progress func(pair int)) (speed regress.Speed, results [2][]*reports.Result, err error) {
	var took [2][]time.Duration
	for pair := range pairs {
		for i := range 2 {
			side := (pair + i) % 2 // who is first takes turns, too
			program := [2]string{old, new}[side]
			text, t, err := run(ctx, program, args)
			if err != nil {
				return speed, results, err
			}
			took[side] = append(took[side], t)
			if pair > 0 {
				continue
			}
			if results[side], err = reports.ReadJSON(bytes.NewReader(text)); err != nil {
				return speed, results, fmt.Errorf("%s: reading results: %w", program, err)
			}
		}
		progress(pair)
		if speed = regress.MeasureSpeed(took[0], took[1], results[0], results[1]); speed.Collapsed() {
			break
		}
	}
	return speed, results, nil
}

// Results returns the results of simulate run with the arguments, as the program executes it.
func Results(ctx context.Context, program string, args []string) ([]*reports.Result, error) {
	text, _, err := run(ctx, program, args)
	if err != nil {
		return nil, err
	}
	return reports.ReadJSON(bytes.NewReader(text))
}

// run returns the results that the program writes, and the processor time that it and its
// workers took.
func run(ctx context.Context, program string, args []string) ([]byte, time.Duration, error) {
	path, err := filepath.Abs(program) // without a slash it would be looked for elsewhere
	if err != nil {
		return nil, 0, err
	}
	var out, errs bytes.Buffer
	c := exec.CommandContext(ctx, path, append(append([]string{"run"}, args...), "--format", "json", "--wall", "--jobs", "1")...)
	c.Stdout, c.Stderr = &out, &errs
	err = c.Run()
	var exit *exec.ExitError
	switch {
	case ctx.Err() != nil:
		return nil, 0, ctx.Err()
	case errors.As(err, &exit) && exit.ExitCode() == 1 && hasFailed(out.Bytes()): // a run did not keep its promise, and its result says so
	case err != nil:
		return nil, 0, fmt.Errorf("%s: %w: %s", program, err, strings.TrimPrefix(strings.TrimSpace(errs.String()), "simulate: "))
	}
	took := c.ProcessState.UserTime() + c.ProcessState.SystemTime()
	if runtime.GOOS == "windows" {
		// Windows counts whole ticks, and a ratio to a time of zero would mean nothing.
		const tick = time.Second / 64
		took = max(took, tick)
	}
	return out.Bytes(), took, nil
}

// hasFailed reports whether one of the results in text is of a run that failed. A program
// whose run breaks down has the same exit status, and writes the results of the others.
func hasFailed(text []byte) bool {
	results, err := reports.ReadJSON(bytes.NewReader(text))
	return err == nil && slices.ContainsFunc(results, func(r *reports.Result) bool { return r.Verdict.Failed() })
}
