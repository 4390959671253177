// Package fake builds results with known values, so that analysis and rendering can be tested without simulating.
package fake

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"interleave/reports/analysis/percentile"
	"interleave/reports/result"
	"interleave/txnproto"
)

// Run is a run of 10 s with a throughput of rate ± half. The settings are pairs of name and value.
func Run(digest string, rate, half float64, settings ...any) *result.Result {
	spec := map[string]any{"protocol": "2pl", "seed": 1}
	for i := 0; i < len(settings); i += 2 {
		spec[settings[i].(string)] = settings[i+1]
	}
	text, err := json.Marshal(spec)
	if err != nil {
		panic(err)
	}
	r := &result.Result{Spec: text, Digest: digest, ValueDigest: digest, Verdict: result.VerdictOK, Throughput: rate, Command: "simulate run --again", AbortRatio: 0.1, Committed: uint64(10 * rate), WindowNS: 1e10}
	r.Latency.MeanNS = int64(1e9 / rate)
	r.Confidence = result.Confidence{Batches: 20, Throughput: result.Interval{Mean: rate, Half: half}, LatencyNS: result.Interval{Half: 1e12}, AbortRatio: result.Interval{Half: 0.01}}
	return r
}

// Seeds returns a result for each value, with seeds from 1, which set stores in it.
func Seeds(digest string, set func(*result.Result, int64), values ...int64) (results []*result.Result) {
	for i, v := range values {
		r := Run(digest, 100, 1, "seed", i+1)
		set(r, v)
		results = append(results, r)
	}
	return results
}

// WithMetrics is a run with the given values of MainMetrics, each known to ±precision of itself.
func WithMetrics(protocol, settings string, seed int, values [4]float64, precision float64) *result.Result {
	r := Point(protocol, settings, seed, values[0], precision*values[0])
	r.AbortRatio, r.Latency.P99NS, r.Starved, r.Committed = values[1], int64(values[2]), values[3], 100_000
	r.Confidence.AbortRatio = result.Interval{Mean: values[1], Half: precision * values[1]}
	r.Confidence.P99NS = &result.Interval{Mean: values[2], Half: precision * values[2]}
	r.Confidence.Starved = &result.Interval{Mean: values[3], Half: precision * values[3]}
	if protocol == "si" || protocol == "rc" {
		r.Isolation.Promised = "snapshot-isolation"
	} else if protocol == "none" {
		r.Isolation.Promised = "none"
	}
	return r
}

// Point is a run with a throughput and a p99 latency of mean, known to ±half.
func Point(protocol, settings string, seed int, mean, half float64) *result.Result {
	r := &result.Result{
		Spec:    fmt.Appendf(nil, `{"protocol":%q,%s,"seed":%d}`, protocol, settings, seed),
		Verdict: result.VerdictOK, Throughput: mean, Committed: 1000, WindowNS: int64(1e12 / mean),
		Confidence: result.Confidence{Batches: 20, Throughput: result.Interval{Mean: mean, Half: half}, P99NS: &result.Interval{Mean: mean, Half: half}},
	}
	r.Isolation.Promised, r.Latency.P99NS = "serializable", int64(mean)
	return r
}

// TwoProtocols sweeps a setting over 1, 2, …. Protocol a stays at 100, and b differs by the leads.
func TwoProtocols(setting string, leads ...float64) (all []*result.Result) {
	for i, lead := range leads {
		at := fmt.Sprintf(`%q:%d`, setting, i+1)
		all = append(all, Point("a", at, 1, 100, 2), Point("b", at, 1, 100+lead, 2))
	}
	return all
}

// Executed returns a serializable run at rate txn/s.
func Executed(protocol string, rate float64, e result.Execution, settings ...any) *result.Result {
	r := Run(protocol, rate, 1, append([]any{"protocol", protocol, "logic", "client"}, settings...)...)
	r.Isolation.Promised, r.Execution = "serializable", &e
	return r
}

// CommitSweep has two commit protocols on three seeds.
// Seeds differ by 100, and the commit protocols by about 10: only a paired test finds the lead.
func CommitSweep(protocol, settings string) (all []*result.Result) {
	for i, lead := range []float64{9, 10, 11} {
		base := float64(100 * (i + 1))
		all = append(all, Point(protocol, settings+`"commit":"default"`, i, base, 50), Point(protocol, settings+`"commit":"parallel"`, i, base+lead, 50))
	}
	return all
}

// WithCounter returns results of a program with other protocols: this one registers none of these names.
func WithCounter(digest string, seeds int, probes uint64, counter txnproto.Counter) (results []*result.Result) {
	for seed := range seeds {
		r := Run(digest, 100, 3, "seed", seed+1) // 1,000 commits
		r.Aborts, r.AbortedAttempts = map[string]uint64{"overtaken": 50, "deadlock": 10, "late": 40}, 100
		r.ReasonHelp = map[string]string{"overtaken": "a later transaction committed first"}
		r.ProtocolExtra, r.Counters = map[string]uint64{counter.Name: probes + uint64(seed)}, []txnproto.Counter{counter}
		results = append(results, r)
	}
	return results
}

// MainMetrics names the values that WithMetrics takes.
var MainMetrics = []string{"throughput", "abort_ratio", "p99", "starved"}

// Measured returns a Point of the simulator, and one of real servers with the same settings.
func Measured(protocol, settings string, predicted, measured float64) []*result.Result {
	pair := []*result.Result{Point(protocol, settings, 1, predicted, 1), Point(protocol, settings, 1, measured, 1)}
	pair[1].Measured = &result.Measurement{System: "servers"}
	return pair
}

// Fitted is Measured for a command that added a delay to the network. The fit found a total time, and gave cpu-log the same.
func Fitted(protocol, added, total string, predicted, measured float64) []*result.Result {
	pair := Measured(protocol, fmt.Sprintf(`"network":%q,"cpu-log":%[1]q`, total), predicted, measured)
	pair[0].Command = "simulate run --protocol " + protocol + " --network " + total + " --cpu-log " + total
	pair[1].Command = "simulate measure --protocol " + protocol + " --network " + added
	pair[1].Measured.Procedure = &result.Procedure{Fitted: []string{"network", "cpu-log"}}
	for _, r := range pair {
		r.Digest = fmt.Sprint(r.Throughput, r.Command)
		r.Latency.P99NS, r.Confidence.P99NS = 0, nil
	}
	return pair
}

// WithDeadline returns a run of 10 s with 10,000 requests in each of the classes short and long, of which the given numbers
// commit and the others are abandoned. A commit takes 10 ms or 100 ms.
func WithDeadline(protocol string, deadline time.Duration, short, long int) *result.Result {
	r := Run(fmt.Sprint(protocol, short, long), float64(short+long)/10, 1, "protocol", protocol)
	r.Isolation.Promised = "serializable"
	add := func(name string, commits int, latency int64) {
		abandoned := uint64(10_000 - commits)
		r.GivenUp += abandoned
		r.Classes = append(r.Classes, result.Class{
			Name: name, Committed: uint64(commits), GivenUp: abandoned, Misses: &result.Misses{DeadlineNS: int64(deadline), Abandoned: abandoned},
			Latency: result.Latency{SumNS: latency * int64(commits)}, LatencyHistogram: percentile.Of(slices.Repeat([]int64{latency}, commits)...).Encode(),
		})
	}
	add("short", short, 10e6)
	add("long", long, 100e6)
	r.Misses = &result.Misses{Abandoned: r.GivenUp}
	return r
}
