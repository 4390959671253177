package nightly

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"interleave/experiments/builds"
	"interleave/internal/base/protofile"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/changes"
)

const (
	screeningPairs   = 2      // the number of timings of each workload, to find the one that has slowed most
	maxTimedRequests = 10_000 // many short timings tell a slowdown from background load better than a few long ones
)

// timePrograms is a variable so that tests need neither executables nor a clock.
var timePrograms = programs.Time

// workload is something that both executables can run.
type workload struct {
	arguments []string // of simulate run
	settings  string   // the same run, as flags for the reader
	files     []string // the flags that supply the protocols in files
}

// benchmark compares the CPU time of the baseline's executable and tonight's.
func (n *night) benchmark(ctx context.Context, base *entry) error {
	const title, benchmarkFailed = "CPU time compared with the baseline", "CPU time benchmark failed"
	r := &n.report
	old, new := n.dir.path(nightsDir, base.ID, executableFile), n.dir.path(stagingDir, executableFile)
	if _, err := os.Stat(old); err != nil {
		r.announce(title, "Cannot read the baseline's binary: "+err.Error())
		r.needsDecision(benchmarkFailed, "CPU time cannot be compared without it.")
		return nil
	}
	if n.executableSince(base.ID) == unchanged {
		r.paragraph(title, "The binaries are identical.")
		n.entry.CPURatio = 1
		return nil
	}
	workloads, untimed, err := n.workloads()
	if untimed > 0 {
		r.announce(title, "Not timed until a night is accepted: "+units.Plural(untimed, "new configuration")+".")
	}
	if err != nil || workloads == nil {
		return err
	}
	w, speed, err := slowest(workloads, n.job.Pairs, func(w workload, pairs int) (regress.Speed, error) {
		speed, _, err := timePrograms(ctx, old, new, slices.Concat(w.arguments, w.files), pairs, func(int) {})
		return speed, err
	})
	command := n.job.command("simulate run " + w.settings)
	if err != nil {
		r.announce(title, err.Error())
		r.needsDecision(benchmarkFailed, "Both builds must be able to execute: "+command)
		return nil
	}
	n.entry.CPURatio = speed.Factor
	r.announce(title, changes.Speed(&speed))
	if !speed.Slower() {
		r.paragraph(title, "Timed: "+command)
		return nil
	}
	r.announce(title, "Timed: "+command)
	r.findings = append(r.findings, title+": SLOWER  "+changes.Speed(&speed))
	r.problems = append(r.problems, "the executable uses more CPU time than the baseline's")
	if r.suspect == nil {
		r.suspect = &suspectRange{since: base, title: base.label("the baseline"), settings: w.settings, cpuTime: true}
	}
	return nil
}

// workloads returns the job's benchmark or else one run of each configuration, as the baseline stored it. untimed
// counts the configurations that came later, which the baseline's executable may be unable to run.
func (n *night) workloads() (all []workload, untimed int, err error) {
	if given := n.job.Benchmark; given != nil {
		return []workload{{given, shell.Join(given...), protofile.Args(protofile.Loaded()...)}}, 0, nil
	}
	for i, m := range match(n.baseline.own, n.results) {
		run := m.Old[0].Runs[0]
		file := n.dir.path(filepath.Dir(stagingDir), fmt.Sprintf("timed-%d.json", i))
		if err := os.WriteFile(file, run.Spec, 0o666); err != nil {
			return nil, 0, err
		}
		w := workload{[]string{"--spec", file}, runset.Arguments(run.Command), protofile.Args(protofile.Named(run.Protocol()))}
		// A shorter run could end before its faults.
		if run.Settings().Requests > maxTimedRequests && !run.Faulted() {
			limit := strconv.Itoa(maxTimedRequests)
			w.arguments = append(w.arguments, "--requests", limit)
			w.settings = runset.Arguments(shell.ParseCommand(run.Command).With("requests", limit).String())
		}
		all = append(all, w)
	}
	return all, len(byConfiguration(n.results)) - len(all), nil
}

// slowest finds the workload that seems to have slowed most, and times it afresh, so that the choice does not bias the
// test. A sum over all workloads would hide one slow protocol among many. On an error, it returns the workload that failed.
func slowest(all []workload, pairs int, measure func(w workload, pairs int) (regress.Speed, error)) (workload, regress.Speed, error) {
	worst, factor := all[0], 0.0
	if len(all) > 1 {
		for _, w := range all {
			speed, err := measure(w, min(pairs, screeningPairs))
			if err != nil {
				return w, speed, err
			}
			if speed.Factor > factor {
				worst, factor = w, speed.Factor
			}
		}
	}
	speed, err := measure(worst, pairs)
	return worst, speed, err
}
