package fake

import (
	"fmt"

	"interleave/reports/result"
)

// LoadModel is a system with a capacity in txn/s. Its throughput is 100 txn/s per client at first, and its p99 latency
// is the mean latency times Tail.
type LoadModel struct{ Capacity, Tail float64 }

func (m LoadModel) at(clients int) result.LoadPoint {
	n := float64(clients)
	throughput := 1 / (1/(100*n) + 1/m.Capacity)
	mean := n / throughput * 1e9
	return result.LoadPoint{Clients: clients, Throughput: throughput, MeanNS: int64(mean), P99NS: int64(mean * m.Tail)}
}

// Peak fabricates five seeds at the load that a search chose. With a condition, the search excluded all higher loads.
func (m LoadModel) Peak(clients int, condition string) (runs []*result.Result) {
	peak := result.Peak{Clients: clients, SubjectTo: condition, Shape: result.PeakPlateau, Limit: result.LimitResource, Resource: "CPU"}
	for _, n := range []int{clients / 4, clients / 2, clients, clients + 1} {
		peak.Curve = append(peak.Curve, m.at(n))
	}
	if condition != "" {
		peak.Shape, peak.Curve[3].Excluded = result.PeakBounded, result.LoadCondition
	}
	at := m.at(clients)
	for seed := 1; seed <= 5; seed++ {
		noise := 1 + float64((seed+clients)%5-2)/200
		r := Run(fmt.Sprint(m, clients, seed), at.Throughput*noise, at.Throughput/100, "seed", seed, "clients", clients, "requests", 100*clients)
		r.Latency.MeanNS, r.Latency.P99NS, r.Classes = at.MeanNS, int64(float64(at.P99NS)/noise), []result.Class{{}}
		r.Confidence.LatencyNS.Half = float64(at.MeanNS) / 100
		r.Command, peak.Command = fmt.Sprint("simulate run --clients ", clients, " --seed ", seed), fmt.Sprint("simulate run --clients peak --seed ", seed)
		runs = append(runs, r.AtPeak(peak))
	}
	return runs
}
