package cli

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"interleave/internal/base/exit"
	"interleave/sim/spec"
)

// share is a flag that takes i/n: every n-th run, from the i-th on. Neighbours take about
// equally long, and are in different shares. auto has i/n from the environment.
type share struct {
	i, n int
	auto bool
	note string // why auto takes the whole sweep
}

func (s *share) String() string {
	if s.n == 0 {
		return ""
	}
	return fmt.Sprintf("%d/%d", s.i, s.n)
}

func (s *share) Set(text string) error {
	first, second, several := strings.Cut(text, "/")
	n, err := strconv.Atoi(second)
	if first == "auto" && (!several || err == nil && n > 0) {
		*s = share{n: n, auto: true}
		return nil
	}
	i, errI := strconv.Atoi(first)
	if errI != nil || err != nil || i < 1 || i > n {
		return errNotWanted
	}
	*s = share{i: i, n: n}
	return nil
}

// Type implements pflag.Value.
func (s *share) Type() string { return "i/n" }

func (s *share) wanted() string {
	return "i/n for part i of n (such as 1/4), auto, or auto/n if the scheduler does not provide the job count"
}

// jobArray is how a system that starts one job several times tells each which it is.
type jobArray struct {
	system       string
	index, count string // variables
	first        int    // the lowest index
}

var jobArrays = []jobArray{
	{"Slurm", "SLURM_ARRAY_TASK_ID", "SLURM_ARRAY_TASK_COUNT", 0}, // see slurm
	{"Kubernetes", "JOB_COMPLETION_INDEX", "", 0},
	{"GitLab CI", "CI_NODE_INDEX", "CI_NODE_TOTAL", 1},
	{"CircleCI", "CIRCLE_NODE_INDEX", "CIRCLE_NODE_TOTAL", 0},
	{"Buildkite", "BUILDKITE_PARALLEL_JOB", "BUILDKITE_PARALLEL_JOB_COUNT", 0},
	{"Azure Pipelines", "SYSTEM_JOBPOSITIONINPHASE", "SYSTEM_TOTALJOBSINPHASE", 1},
	{"Bitbucket", "BITBUCKET_PARALLEL_STEP", "BITBUCKET_PARALLEL_STEP_COUNT", 0},
	{"Semaphore", "SEMAPHORE_JOB_INDEX", "SEMAPHORE_JOB_COUNT", 1},
}

// settle finds out which share auto is.
func (s *share) settle(getenv func(string) string) error {
	if !s.auto {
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
	n := s.n
	if count := getenv(found.count); found.count != "" && err == nil {
		n, err = strconv.Atoi(count)
	}
	if found.system == "Slurm" && err == nil {
		i, err = slurmPlace(i-1, n, getenv)
	}
	var said exit.InputError
	switch {
	case errors.As(err, &said):
		return said
	case err != nil:
		return badf("part: auto cannot parse the environment variables of %s (%s): want i/n", found.system, found.index)
	case n == 0:
		return badf("part: auto found the job index in %s, but no job count: want auto/n", found.index)
	case s.n > 0 && s.n != n:
		return badf("part: auto/%d conflicts with the job count from %s (%s=%d): want auto", s.n, found.system, found.count, n)
	case i == unknownPlace:
		s.note = fmt.Sprintf("the Slurm array is not evenly spaced, so task %s executes all missing runs; use --array=1-%d to share them equally", getenv(found.index), n)
		i, n = 1, 1
	case i < 1 || i > n:
		return badf("part: auto found the invalid part %d/%d in the environment variables of %s (%s): want i/n", i, n, found.system, found.index)
	}
	s.i, s.n = i, n
	return nil
}

// unknownPlace is the place of a task that cannot tell which part the other tasks leave to it.
const unknownPlace = math.MinInt

// slurmPlace returns the place of a task among the count tasks of its array, from 1.
//
// A task knows only its own index, the lowest and the highest. SLURM_ARRAY_TASK_STEP is no help:
// it is the number after the first colon of --array, or else 1, so it is 1 for 1,3,5 and 2 for
// 0,1,4-6:2 (_create_job_array in slurmctld/job_mgr.c). Instead, the tasks assume equal spacing.
// If every index fits that, the places are distinct. Otherwise a place is vacant, and a task that
// does not fit gets unknownPlace. Either all tasks return an error or none does.
func slurmPlace(id, count int, getenv func(string) string) (int, error) {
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
		return unknownPlace, nil
	}
	return (id-low)/step + 1, nil
}

// shareOf returns the runs of a share: all when none is asked for. That it has none is no
// fault: an array may have more jobs than there are runs.
func (a *app) shareOf(runs []spec.Run, s *share) []spec.Run {
	if s.n == 0 {
		return runs
	}
	if s.note != "" {
		a.note(s.note)
	}
	var mine []spec.Run
	for i := s.i - 1; i < len(runs); i += s.n {
		mine = append(mine, runs[i])
	}
	if mine == nil {
		fmt.Fprintf(a.err, "simulate: note: part %s is empty: the sweep has only %s\n", s, plural(len(runs), "run"))
	}
	return mine
}
