package laws

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"interleave/reports/result"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
)

func recomputedMetrics(t *trial) {
	r := t.runs(t.draw())[0]
	// If every request ends within the run, the window and the trace cover the same ones.
	r = t.vary(r, "rate=0", fmt.Sprint("per-client=", max(1, 100/r.Clients)), fmt.Sprint("requests=", max(1, 100/r.Clients)*r.Clients))
	t.exempt(t.measure(r).AbortsPerCommit > 50, "the trace of a near livelock takes gigabytes")
	res, trace := t.traced(r)
	t.matchesTrace(r, res, trace)
}

type traceEvent struct {
	Name, Cat, Ph string
	ID            uint64
	TS            float64 // in microseconds
	Args          struct{ Outcome string }
}

func (t *trial) traced(r spec.Run) (*result.Result, []traceEvent) {
	var text bytes.Buffer
	trace := timeline.NewTrace(&text)
	res := t.execute(r, sim.Options{Timeline: timeline.New(trace)})
	var file struct{ TraceEvents []traceEvent }
	if err := errors.Join(trace.Close(), json.Unmarshal(text.Bytes(), &file)); err != nil {
		t.fail("the trace is unreadable: "+err.Error(), r)
	}
	return res, file.TraceEvents
}

func (t *trial) matchesTrace(r spec.Run, res *result.Result, trace []traceEvent) {
	var latencies []float64
	var aborts, sum, end float64
	arrivals := map[uint64]traceEvent{}
	for _, e := range trace {
		switch {
		case e.Cat == "attempt" && strings.HasPrefix(e.Name, "aborted"):
			aborts++
		case e.Cat == "request" && e.Ph == "b":
			arrivals[e.ID] = e
		case e.Cat == "request":
			end = max(end, e.TS)
			if begin := arrivals[e.ID]; begin.Args.Outcome == "committed" {
				latency := 1000 * (e.TS - begin.TS)
				latencies = append(latencies, latency)
				sum += latency
			}
		}
	}
	if len(latencies) != int(res.Committed) {
		t.fail(fmt.Sprintf("the trace has %d committed requests, and the result %d", len(latencies), res.Committed), r)
	}
	slices.Sort(latencies)
	n := float64(len(latencies))
	percentile := func(p float64) float64 { return latencies[int(math.Ceil(p*n/100))-1] }
	p95, _ := res.Measure("all", "latency_p95_ns")
	const exact, threeDigits = 1e-6, 2e-3
	for _, m := range []struct {
		name                        string
		traced, reported, precision float64
	}{
		{"throughput", n / end * 1e6, res.Throughput, exact},
		{"aborted attempts", aborts, float64(res.AbortedAttempts), exact},
		{"total latency", sum, float64(res.Latency.SumNS), exact},
		{"maximum latency", percentile(100), float64(res.Latency.MaxNS), exact},
		{"median latency", percentile(50), float64(res.Latency.P50NS), threeDigits},
		{"p95 latency", percentile(95), p95, threeDigits},
		{"p99 latency", percentile(99), float64(res.Latency.P99NS), threeDigits},
	} {
		if math.Abs(m.traced-m.reported) > m.precision*m.traced {
			t.fail(fmt.Sprintf("%s: %v in the trace, and %v in the result", m.name, m.traced, m.reported), r)
		}
	}
}
