package sim_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"math"
	"testing"
	"unicode/utf8"

	"interleave/reports/timeline"
	"interleave/sim"
)

// traceEvent is an event in Chrome's trace format, with all the fields that the simulator writes.
type traceEvent struct {
	Phase    string         `json:"ph"`
	Process  *int           `json:"pid"`
	Thread   *int           `json:"tid"`
	At       *float64       `json:"ts"`
	Lasts    *float64       `json:"dur"`
	Name     string         `json:"name"`
	Category string         `json:"cat"`
	ID       int            `json:"id"`
	Bind     string         `json:"bp"`
	Args     map[string]any `json:"args"`
}

func (e *traceEvent) ns() int64  { return int64(math.Round(*e.At * 1000)) }
func (e *traceEvent) end() int64 { return e.ns() + int64(math.Round(*e.Lasts*1000)) }

// A trace must conform strictly to Chrome's trace format. Every event has all required fields and no unknown ones.
// The slices (events with a duration) of a thread are nested or disjoint. Both ends of each flow arrow lie in a
// slice.
func TestTraceIsWellFormed(t *testing.T) {
	for _, protocol := range firstCases(t, 2, []string{"2pl", "calvin", "2pl-ordered", "occ-forward", "tictoc"}) {
		t.Run(protocol, func(t *testing.T) {
			run := specOf(t, "protocol="+protocol, "replication=quorum", "distribution=zipfian", "keys=200", "update=0.3", "scan=0.05", "clients=8", "requests=120", "extend=none", "warmup=0s")[0]
			if protocol == "2pl" {
				run.Replication, run.Crash = "raft", "n1@50ms+100ms"
			}
			var file bytes.Buffer
			trace := timeline.NewTrace(&file)
			result, err := sim.Run(context.Background(), run, optionsFor(run, sim.Options{Timeline: timeline.New(trace)}))
			if err != nil {
				t.Fatal(err)
			}
			if err := trace.Close(); err != nil {
				t.Fatal(err)
			}
			arrows := checkTrace(t, file.Bytes())
			if arrows < 25 {
				t.Errorf("%d arrows for %d waits", arrows, result.LockWaits)
			}
		})
	}
}

// The spans of the requests add up to the reported latency, including the hop to the node and the wait for admission.
func TestTraceCoversLatency(t *testing.T) {
	run := specOf(t, "protocol=2pl-nowait", "replication=none", "logic=node", "mpl=2", "keys=50", "clients=4", "per-client=10")[0]
	var file bytes.Buffer
	trace := timeline.NewTrace(&file)
	result, err := sim.Run(context.Background(), run, sim.Options{Timeline: timeline.New(trace)})
	if err := errors.Join(err, trace.Close()); err != nil {
		t.Fatal(err)
	}
	checkTrace(t, file.Bytes())
	var parsed struct{ TraceEvents []traceEvent }
	if err := json.Unmarshal(file.Bytes(), &parsed); err != nil {
		t.Fatal(err)
	}
	edges := map[string]int64{}
	for _, e := range parsed.TraceEvents {
		if e.Category == "request" {
			edges[e.Phase] += e.ns()
		}
	}
	if got := edges["e"] - edges["b"]; got != result.Latency.SumNS {
		t.Errorf("the requests' spans last %d ns, want %d", got, result.Latency.SumNS)
	}
}

// checkTrace fails the test if the file violates the trace format. It returns the number of flow arrows.
func checkTrace(t *testing.T, file []byte) (arrows int) {
	t.Helper()
	if !utf8.Valid(file) {
		t.Error("not UTF-8")
	}
	var trace struct {
		Unit   string       `json:"displayTimeUnit"`
		Events []traceEvent `json:"traceEvents"`
	}
	d := json.NewDecoder(bytes.NewReader(file))
	d.DisallowUnknownFields()
	if err := d.Decode(&trace); err != nil {
		t.Fatal(err)
	}
	slices := map[int][]*traceEvent{}  // the clients' slices (events with a duration), indexed by thread
	around := map[int][]*traceEvent{}  // for each thread, the stack of slices that enclose the current event
	open := map[int]*traceEvent{}      // unfinished flow arrows and shard activities, indexed by event ID
	var ends []*traceEvent             // the start and finish events of the flow arrows
	named := map[string]map[int]bool{} // the threads and processes that have a name
	for i := range trace.Events {
		e := &trace.Events[i]
		if e.Process == nil || *e.Process == 0 || e.Thread == nil || *e.Thread == 0 || e.At == nil || e.Name == "" || (e.Lasts != nil) != (e.Phase == "X") {
			t.Fatalf("event %d lacks a field, or has one too many: %+v", i, *e)
		}
		switch e.Phase {
		case "M":
			if named[e.Name] == nil {
				named[e.Name] = map[int]bool{}
			}
			named[e.Name][*e.Thread] = true
			if e.Args["name"] == "" {
				t.Errorf("event %d names nothing", i)
			}
		case "X":
			if !named["thread_name"][*e.Thread] {
				t.Fatalf("event %d is of a thread without a name", i)
			}
			stack := around[*e.Thread]
			for len(stack) > 0 && stack[len(stack)-1].end() <= e.ns() {
				stack = stack[:len(stack)-1]
			}
			if n := len(stack); n > 0 && (e.ns() < stack[n-1].ns() || e.end() > stack[n-1].end()) {
				t.Fatalf("event %d, %+v, is partly in %+v", i, *e, *stack[n-1])
			}
			if all := slices[*e.Thread]; len(all) > 0 && all[len(all)-1].ns() > e.ns() {
				t.Fatalf("event %d of thread %d begins before the one before it", i, *e.Thread)
			}
			if (e.Category == "attempt") != (len(stack) == 0) {
				t.Fatalf("event %d, %+v: an attempt in another, or something outside of one", i, *e)
			}
			around[*e.Thread] = append(stack, e)
			slices[*e.Thread] = append(slices[*e.Thread], e)
		case "b", "s":
			if open[e.ID] != nil || e.ID == 0 {
				t.Fatalf("event %d: id %d is taken", i, e.ID)
			}
			open[e.ID] = e
		case "e", "f":
			from := open[e.ID]
			if from == nil || from.Name != e.Name || from.Category != e.Category || from.ns() > e.ns() || (from.Phase == "s") != (e.Phase == "f") {
				t.Fatalf("event %d ends %+v: %+v", i, from, *e)
			}
			delete(open, e.ID)
			if e.Phase == "f" {
				ends = append(ends, from, e)
			}
		default:
			t.Fatalf("event %d has phase %q", i, e.Phase)
		}
	}
	if len(open) > 0 {
		t.Errorf("%d events without an end", len(open))
	}
	for _, e := range ends {
		in := false
		for _, s := range slices[*e.Thread] {
			in = in || s.ns() <= e.ns() && e.ns() < s.end()
		}
		if !in {
			t.Fatalf("an arrow's end is in no slice: %+v", *e)
		}
	}
	return len(ends) / 2
}
