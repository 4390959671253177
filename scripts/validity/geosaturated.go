package main

import (
	"slices"
	"time"

	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/search"
	"interleave/reports"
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

// leadCounts counts the pairs of protocols, under equal settings, in which one has over 1.5 times the other's throughput.
type leadCounts struct {
	measured, reproduced int
	spurious             int // predicted, but not measured
}

func countLeads(cells []measuredCell) (n leadCounts) {
	const lead = 1.5
	for _, a := range cells {
		for _, b := range cells {
			if a.spec.Clients != b.spec.Clients || a.multiHome() != b.multiHome() {
				continue
			}
			measuredA, predictedA := a.geoValues(comparedThroughput)
			measuredB, predictedB := b.geoValues(comparedThroughput)
			switch measured, predicted := measuredA > lead*measuredB, predictedA > lead*predictedB; {
			case measured && predicted:
				n.measured, n.reproduced = n.measured+1, n.reproduced+1
			case measured:
				n.measured++
			case predicted:
				n.spurious++
			}
		}
	}
	return n
}
