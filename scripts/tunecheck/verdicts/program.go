package verdicts

import (
	"bytes"
	"cmp"
	"context"
	"encoding/csv"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// verdict is an exit code of simulate.
type verdict int

const (
	passed       verdict = 0
	failed       verdict = 1
	inconclusive verdict = 3
)

func (v verdict) String() string {
	return map[verdict]string{passed: "passed", failed: "failed", inconclusive: "inconclusive"}[v]
}

// program executes a build of simulate.
type program struct {
	path string
	dir  string        // the working directory
	env  []string      // additions to the environment
	cpu  time.Duration // the CPU time that its processes have used
	// timeout, unless it is 0, ends a command with context.DeadlineExceeded.
	timeout time.Duration
}

// execute returns the verdict and the standard output of a command. Any other exit code is an error.
func (p *program) execute(args ...string) (verdict, []byte, error) {
	var messages bytes.Buffer
	ctx, cancel := context.WithTimeout(context.Background(), cmp.Or(p.timeout, math.MaxInt64))
	defer cancel()
	cmd := exec.CommandContext(ctx, p.path, args...)
	cmd.Dir = p.dir
	cmd.Env = append(os.Environ(), p.env...)
	cmd.Stderr = &messages
	out, err := cmd.Output()
	if cmd.ProcessState == nil || ctx.Err() != nil {
		return 0, nil, cmp.Or(ctx.Err(), err)
	}
	p.cpu += cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	v := verdict(cmd.ProcessState.ExitCode())
	if !slices.Contains([]verdict{passed, failed, inconclusive}, v) {
		return 0, nil, fmt.Errorf("simulate %s: %w: %s", strings.Join(args, " "), err, bytes.TrimSpace(messages.Bytes()))
	}
	return v, out, nil
}

// run executes simulate run on one core.
func (p *program) run(c command, format string) (verdict, []byte, error) {
	return p.execute(slices.Concat([]string{"run"}, c.with("jobs", "1").with("format", format))...)
}

// measure executes a command, and returns the values of its runs.
func (p *program) measure(c command) ([]values, error) {
	_, table, err := p.run(c, "csv")
	if err != nil {
		return nil, err
	}
	return parseRuns(table)
}

// store executes simulate run, and writes the results to a file in the working directory.
func (p *program) store(file string, c command) (verdict, []byte, error) {
	v, results, err := p.run(c, "json")
	if err != nil {
		return 0, nil, err
	}
	return v, results, p.write(file, results)
}

func (p *program) write(file string, data []byte) error {
	return os.WriteFile(filepath.Join(p.dir, file), data, 0o666)
}

// load returns the values of the runs in a file of results.
func (p *program) load(file string) ([]values, error) {
	_, table, err := p.execute("report", file, "--format", "csv")
	if err != nil {
		return nil, err
	}
	return parseRuns(table)
}

// values are the metrics of one run, by their names in a condition, such as p99 or delivery.p90. Times are in nanoseconds.
type values map[string]float64

// parseRuns returns the values of each run in the output of --format csv.
func parseRuns(table []byte) (runs []values, _ error) {
	rows, err := csv.NewReader(bytes.NewReader(table)).ReadAll()
	if err != nil {
		return nil, err
	}
	lastSeed := ""
	for _, row := range rows[min(1, len(rows)):] {
		cell := func(column string) string { return row[slices.Index(rows[0], column)] }
		value, err := strconv.ParseFloat(cell("value"), 64)
		if err != nil || cell("kind") != "run" { // The value is undefined, or a summary of several seeds.
			continue
		}
		if cell("seed") != lastSeed {
			lastSeed = cell("seed")
			runs = append(runs, values{})
		}
		name := strings.TrimPrefix(strings.TrimSuffix(cell("metric"), "_ns"), "latency_")
		if class := cell("class"); class != "all" {
			name = class + "." + name
		}
		runs[len(runs)-1][name] = value
	}
	if runs == nil {
		return nil, fmt.Errorf("no run in the output %.100q", table)
	}
	return runs, nil
}

// length returns the virtual time of the run, including its warm-up.
func (v values) length() time.Duration { return time.Duration(v["warmup"] + v["window"]) }
