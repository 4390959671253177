package main

import (
	"slices"
	"time"

	"interleave/experiments/search"
	"interleave/reports"
	"interleave/sim/pool"
)

// scaledDown returns an executor for runs in which a stage is saturated. It simulates a twentieth of the clients on
// stages that are twenty times as slow, which keeps the latencies, and multiplies the throughput by twenty.
func scaledDown(execute search.Executor) search.Executor {
	const (
		scale    = 20
		warmup   = 3 * time.Second
		requests = 4000
	)
	return func(step string, jobs []pool.Job) ([]*reports.Result, error) {
		jobs = slices.Clone(jobs)
		for i := range jobs {
			s := &jobs[i].Spec
			s.Clients, s.Warmup, s.Requests = s.Clients/scale, warmup, requests
			s.CPUSequence, s.CPUSchedule, s.CPUCheck = s.CPUSequence*scale, s.CPUSchedule*scale, s.CPUCheck*scale
		}
		results, err := execute(step, jobs)
		for _, r := range results {
			r.Throughput *= scale
		}
		return results, err
	}
}
