package main

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"interleave/internal/exit"
	"interleave/sim/spec"
)

// share is a flag that takes i/n: every n-th run, from the i-th on. Neighbours take about
// equally long, and are in different shares. auto has i/n from the environment.
type share struct {
	i, n int
	auto bool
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
	if found.system == "Slurm" && err == nil {
		i, err = slurmPlace(i-1, getenv)
	}
	if count := getenv(found.count); found.count != "" && err == nil {
		n, err = strconv.Atoi(count)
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
	case i < 1 || i > n:
		return badf("part: auto found the invalid part %d/%d in the environment variables of %s (%s): want i/n", i, n, found.system, found.index)
	}
	s.i, s.n = i, n
	return nil
}

// slurmPlace is the place of a task in its array, from 1: the array may begin anywhere, and
// have steps.
func slurmPlace(id int, getenv func(string) string) (int, error) {
	var bounds [4]int // lowest, highest, step, count
	for i, name := range []string{"MIN", "MAX", "STEP", "COUNT"} {
		n, err := strconv.Atoi(getenv("SLURM_ARRAY_TASK_" + name))
		if err != nil {
			return 0, err
		}
		bounds[i] = n
	}
	low, high, step, count := bounds[0], bounds[1], max(bounds[2], 1), bounds[3]
	if (high-low)/step+1 != count {
		return 0, badf("part: auto found gaps in the Slurm array (%d tasks from %d to %d): want an evenly spaced array, such as --array=1-%d, or i/n", count, low, high, count)
	}
	return (id-low)/step + 1, nil
}

// shareOf returns the runs of a share: all when none is asked for. That it has none is no
// fault: an array may have more jobs than there are runs.
func (a *app) shareOf(runs []spec.Run, s *share) []spec.Run {
	if s.n == 0 {
		return runs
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
