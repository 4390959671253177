package pool

import (
	"cmp"
	"math"
	"slices"
	"time"

	"interleave/sim/pool/seeds"
)

// queue hands out the indexes of a list of jobs, the longest first, so that no core is idle at the end.
//
// The length of a run is known only afterwards, but runs that differ only in their seeds take about equally long.
// So the queue starts with one probe of each configuration, and then orders the other seeds by its duration.
// It is not safe for concurrent use.
type queue struct {
	probes, others []int
	probeOf        []int           // by job
	took           []time.Duration // by job; stillRunning until it ends
	sorted         bool
}

const stillRunning = time.Duration(math.MaxInt64)

// newQueue returns a queue of all jobs. If they execute one at a time, it keeps their order.
func newQueue(jobs []Job, parallel int) *queue {
	q := &queue{probeOf: make([]int, len(jobs)), took: slices.Repeat([]time.Duration{stillRunning}, len(jobs))}
	if parallel == 1 {
		for i := range jobs {
			q.probes = append(q.probes, i)
		}
		return q
	}
	var replayed []int
	probes := map[string]int{}
	for i, j := range jobs {
		configuration := seeds.Key(j.Spec)
		switch probe, known := probes[configuration]; {
		case j.Mode == OnBoth:
			replayed = append(replayed, i)
		case known:
			q.probeOf[i], q.others = probe, append(q.others, i)
		default:
			probes[configuration], q.probes = i, append(q.probes, i)
		}
	}
	// A replayed run takes several times as long as the others, and a sweep's load or skew usually rises.
	slices.Reverse(q.probes)
	q.probes = append(replayed, q.probes...)
	return q
}

// next returns the job to start, or false if all have started.
func (q *queue) next() (job int, ok bool) {
	if len(q.probes) > 0 {
		job, q.probes = q.probes[0], q.probes[1:]
		return job, true
	}
	if len(q.others) == 0 {
		return 0, false
	}
	if !q.sorted {
		slices.SortStableFunc(q.others, func(a, b int) int { return cmp.Compare(q.took[q.probeOf[b]], q.took[q.probeOf[a]]) })
		q.sorted = true
	}
	job, q.others = q.others[0], q.others[1:]
	return job, true
}

// ended records how long a job took.
func (q *queue) ended(job int, took time.Duration) { q.took[job] = took }
