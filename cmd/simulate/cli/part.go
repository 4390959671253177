package cli

import (
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"interleave/experiments/search"
	"interleave/internal/base/exit"
	"interleave/internal/base/layout"
	"interleave/sim/pool/seeds"
	"interleave/sim/spec"
)

// partFlag is the value of --part, which splits a sweep or a search among several jobs. The value i/n selects the
// i-th of n parts. The value auto takes i and n from environment variables.
type partFlag struct {
	i, n int
	auto bool
	note string // explains why auto selects the whole sweep
}

// define adds the flag to c. whole names what it splits.
func (p *partFlag) define(c *cobra.Command, whole string) {
	c.Flags().Var(p, "part", "with --out, execute one part of a "+whole+", such as 2/4 for the second of four; auto takes the part number from Slurm, Kubernetes or the CI system")
}

// check resolves auto, and requires the directory of --out.
func (p *partFlag) check(env *environment, out string) error {
	if err := p.resolve(os.Getenv); err != nil {
		return err
	}
	if p.isSet() && out == "" {
		return badf("part: %s needs an output directory: want --out DIR, shared by all parts", p)
	}
	if p.note != "" {
		env.note(p.note)
	}
	return nil
}

func (p *partFlag) isSet() bool { return p.n > 0 }

func (p *partFlag) String() string {
	if p.n == 0 {
		return ""
	}
	return fmt.Sprintf("%d/%d", p.i, p.n)
}

func (p *partFlag) Set(text string) error {
	first, second, hasCount := strings.Cut(text, "/")
	n, err := strconv.Atoi(second)
	if first == "auto" && (!hasCount || err == nil && n > 0) {
		*p = partFlag{n: n, auto: true}
		return nil
	}
	i, errI := strconv.Atoi(first)
	if errI != nil || err != nil || i < 1 || i > n {
		return errInvalidValue
	}
	*p = partFlag{i: i, n: n}
	return nil
}

// Type implements pflag.Value.
func (p *partFlag) Type() string { return "i/n" }

func (p *partFlag) allowed() string {
	return "i/n for part i of n (such as 1/4), auto, or auto/n if the scheduler does not provide the job count"
}

// jobArray names the environment variables in which a scheduler tells each job of an array its index
// and the number of jobs.
type jobArray struct {
	system       string
	index, count string
	first        int // the lowest index
}

// slurmArray is special because its indexes need not be consecutive; see slurmPart.
var slurmArray = jobArray{"Slurm", "SLURM_ARRAY_TASK_ID", "SLURM_ARRAY_TASK_COUNT", 0}

var jobArrays = []jobArray{
	slurmArray,
	{"Kubernetes", "JOB_COMPLETION_INDEX", "", 0},
	{"GitLab CI", "CI_NODE_INDEX", "CI_NODE_TOTAL", 1},
	{"CircleCI", "CIRCLE_NODE_INDEX", "CIRCLE_NODE_TOTAL", 0},
	{"Buildkite", "BUILDKITE_PARALLEL_JOB", "BUILDKITE_PARALLEL_JOB_COUNT", 0},
	{"Azure Pipelines", "SYSTEM_JOBPOSITIONINPHASE", "SYSTEM_TOTALJOBSINPHASE", 1},
	{"Bitbucket", "BITBUCKET_PARALLEL_STEP", "BITBUCKET_PARALLEL_STEP_COUNT", 0},
	{"Semaphore", "SEMAPHORE_JOB_INDEX", "SEMAPHORE_JOB_COUNT", 1},
}

// resolve determines the part that auto stands for.
func (p *partFlag) resolve(getenv func(string) string) error {
	if !p.auto {
		return nil
	}
	var found *jobArray
	var known []string
	for i := range jobArrays {
		a := &jobArrays[i]
		known = append(known, a.system)
		if getenv(a.index) == "" {
			continue
		}
		if found != nil {
			return badf("part: auto found two job arrays, %s (%s) and %s (%s): want i/n", found.system, found.index, a.system, a.index)
		}
		found = a
	}
	if found == nil {
		return badf("part: auto found no job array in the environment: want i/n, or one of %s", strings.Join(known, ", "))
	}
	i, err := strconv.Atoi(getenv(found.index))
	i += 1 - found.first
	n := p.n
	if count := getenv(found.count); found.count != "" && err == nil {
		n, err = strconv.Atoi(count)
	}
	if *found == slurmArray && err == nil {
		i, err = slurmPart(i-1, n, getenv)
	}
	var badInput exit.InputError
	switch {
	case errors.As(err, &badInput):
		return badInput
	case err != nil:
		return badf("part: auto cannot parse the environment variables of %s (%s): want i/n", found.system, found.index)
	case n == 0:
		return badf("part: auto found the job index in %s, but no job count: want auto/n", found.index)
	case p.n > 0 && p.n != n:
		return badf("part: auto/%d conflicts with the job count from %s (%s=%d): want auto", p.n, found.system, found.count, n)
	case i == unknownPart:
		p.note = fmt.Sprintf("the Slurm array is not evenly spaced, so task %s executes all missing runs; use --array=1-%d to share them equally", getenv(found.index), n)
		i, n = 1, 1
	case i < 1 || i > n:
		return badf("part: auto found the invalid part %d/%d in the environment variables of %s (%s): want i/n", i, n, found.system, found.index)
	}
	p.i, p.n = i, n
	return nil
}

// unknownPart is returned by slurmPart for a task that cannot determine its position in the array.
const unknownPart = math.MinInt

// slurmPart returns the position of a task among the count tasks of its array, starting at 1.
//
// A task knows only its own index, and the lowest and highest indexes of the array. SLURM_ARRAY_TASK_STEP cannot
// be used: it is the number after the first colon of --array, or else 1, so it is 1 for 1,3,5 and 2 for
// 0,1,4-6:2 (_create_job_array in slurmctld/job_mgr.c). Instead, each task assumes that the indexes are evenly
// spaced. If they are, every task gets a distinct position. Otherwise some position belongs to no task, and a
// task whose index is off the even spacing gets unknownPart, which makes it execute all missing runs. Either all
// tasks return an error or none does.
func slurmPart(id, count int, getenv func(string) string) (int, error) {
	low, errLow := strconv.Atoi(getenv("SLURM_ARRAY_TASK_MIN"))
	high, errHigh := strconv.Atoi(getenv("SLURM_ARRAY_TASK_MAX"))
	switch {
	case errLow != nil || errHigh != nil || low < 0 || id < low || id > high || count < 1 || count-1 > high-low:
		return 0, strconv.ErrRange
	case id == low && count <= 3:
		return 1, nil
	case id == high && count <= 3:
		return count, nil
	case count <= 3:
		return 2, nil
	case (high-low)%(count-1) != 0:
		return 0, badf("part: auto found gaps in the Slurm array (%d tasks from %d to %d): want an evenly spaced array, such as --array=1-%d, or i/n", count, low, high, count)
	}
	step := (high - low) / (count - 1)
	if (id-low)%step != 0 {
		return unknownPart, nil
	}
	return (id-low)/step + 1, nil
}

// part returns the selected part, which has all the work if the flag is not set.
func (p *partFlag) part() search.Part { return search.Part{Index: p.i, Count: p.n} }

// selectRuns returns the runs of the part, or all the runs if the flag is not set. If a search chooses their load,
// the seeds of a row stay together, because they share it. An empty part is not an error, because an array may have
// more jobs than the sweep has runs.
func (p *partFlag) selectRuns(env *environment, runs []spec.Run, searched bool) []spec.Run {
	if !p.isSet() {
		return runs
	}
	selected, size := search.Select(p.part(), runs), plural(len(runs), "run")
	if searched {
		rows := seeds.Group(runs)
		selected, size = slices.Concat(search.Select(p.part(), rows)...), plural(len(rows), "row")
	}
	if selected == nil {
		env.notef("part %s is empty: the sweep has only %s", p, size)
	}
	return selected
}

// partHeading returns the lines that mark the output of a part. what is a sentence on what the part has done.
func partHeading(p search.Part, what string) string {
	var text layout.Text
	text.Wrap(styler.Wait("PART "+p.String())+"  ", what+" "+partAdvice)
	return text.String()
}

const partAdvice = "For the whole result, repeat the command without --part once all parts have ended."

// commandsBeside returns the commands of the runs of a sweep that are not in a part of it.
func commandsBeside(part, all []spec.Run) (commands []string) {
	if len(part) == len(all) {
		return nil
	}
	own := map[string]bool{}
	for i := range part {
		own[part[i].Command()] = true
	}
	for i := range all {
		if command := all[i].Command(); !own[command] {
			commands = append(commands, command)
		}
	}
	return commands
}
