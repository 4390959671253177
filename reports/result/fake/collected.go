package fake

import (
	"encoding/json"
	"fmt"
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/analysis/collect"
	"interleave/reports/analysis/outcome"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// SkewSweep has three protocols at each theta, each with a different main overhead.
func SkewSweep(thetas ...string) (all []*result.Result) {
	for i, theta := range thetas {
		for j, protocol := range []string{"to", "2pl", "si"} {
			r := Collected(Spec(protocol, "zipfian", theta), 12, txnproto.Deadlock)
			r.Throughput, *r.Evidence() = 3000/float64(1+i*(j+1)), outcome.Evidence{}
			r.Confidence.Throughput = result.Interval{Mean: r.Throughput, Half: 20}
			r.Breakdown = result.Breakdown{wire.PartNetwork: 20 * time.Millisecond}
			r.Breakdown[[]wire.Part{wire.PartBackoff, wire.PartLostAttempts, wire.PartLockWait}[j]] = 80 * time.Millisecond
			if protocol == "si" {
				r.Isolation.Promised = "snapshot"
			}
			all = append(all, r)
		}
	}
	return all
}

// Collected makes the result of a run of 20 clients with a short and a long class, in
// which an attempt of a class is aborted so many times in a row for a reason.
func Collected(spec string, longAborts int, reason txnproto.AbortReason) *result.Result {
	c := collect.New(collect.Config{Classes: []string{"short", "long"}, Clients: 20, StarvationAttempts: 10})
	now := event.Time(0)
	for i := range 400 {
		class, aborts, ops := txnproto.ClassID(0), i%7/6, 4
		if i%10 == 9 {
			class, aborts, ops = 1, longAborts, 40
		}
		who := txnproto.ClientID(i % 20)
		arrival := event.Time(0)
		if i >= 20 {
			arrival = now - event.Time(19*time.Millisecond)
		}
		now += event.Time(time.Millisecond)
		attempt := now.Sub(arrival) / time.Duration(aborts+1)
		var parts wire.Parts
		parts[wire.PartLostAttempts] = attempt * time.Duration(aborts)
		parts[wire.PartNetwork] = attempt / 2
		parts[wire.PartReplication] = now.Sub(arrival) - attempt*time.Duration(aborts) - attempt/2
		for n := range aborts {
			begin := arrival.Add(attempt * time.Duration(n))
			c.AttemptEnded(&client.AttemptRecord{
				Client: who, Class: class, Attempt: n + 1, Begin: begin, End: begin.Add(attempt), Outcome: txnproto.Aborted, Reason: reason,
				Key: txnproto.Key(n % 3), KeyKnown: true, Ops: ops / 2,
			})
			c.Work(false, time.Millisecond)
		}
		c.AttemptEnded(&client.AttemptRecord{Client: who, Class: class, Begin: now.Add(-attempt), End: now, Outcome: txnproto.Committed, Ops: ops})
		c.Work(true, time.Millisecond)
		last := reason
		if aborts == 0 {
			last = txnproto.NoReason
		}
		c.RequestEnded(&client.RequestRecord{
			Request: txnproto.RequestID(i + 1), Client: who, Class: class, Attempts: aborts + 1, Ops: ops,
			Arrival: arrival, Begin: arrival, LastTry: now.Add(-attempt), End: now, Parts: parts, Reason: last,
		})
	}
	r := c.Finish(now, []collect.Open{{Request: 401, Client: 3, Class: 1, Attempts: longAborts, Arrival: now - event.Time(time.Millisecond), Reason: reason}})
	r.SetOperations(14344)
	r.Spec = json.RawMessage(spec)
	r.Command = "simulate run --protocol x"
	r.Resources = result.Resources{
		Stations:     []result.Station{{Name: "n1 cpu", Utilisation: 0.2, Useful: 0.1}, {Name: "n2 disk", Utilisation: 0.95, Useful: 0.5, QueueMean: 1.5, QueueMax: 3}},
		Messages:     []result.Traffic{{Kind: "op", Count: 8000, Bytes: 1_000_000}},
		MessageCount: 8000, MessageBytes: 1_000_000, LogEntries: 1600, LogBatches: 700, Fsyncs: 2100,
	}
	r.Isolation = result.Isolation{Promised: "serializable", Found: "serializable", Exact: true, Transactions: 400, Anomalies: []result.Anomaly{}}
	return r
}

// Spec returns the settings of a YCSB run on a small cluster. An empty theta is left out.
func Spec(protocol, distribution, theta string) string {
	if theta != "" {
		theta = `"theta":` + theta + ","
	}
	return fmt.Sprintf(`{"protocol":%q,"workload":"ycsb","mix":"custom","distribution":%q,%s"keys":100000,"ops":10,`+
		`"clients":20,"think":"0s","rate":0,"mpl":0,"shards":3,"replicas":3,"machines":3,"replication":"raft","network":"lan","seed":1}`,
		protocol, distribution, theta)
}

// ThreeRuns returns a run with few aborts, one that fails its isolation check, and one with starvation.
func ThreeRuns() []*result.Result {
	bad := Collected(Spec("to", "zipfian", "0.99"), 3, txnproto.TSOrder)
	bad.Verdict, bad.Why = result.VerdictIsolation, "to guarantees serializable: lost update"
	bad.Isolation.Found = "read-committed"
	bad.Isolation.Note = "checked in windows of 1000 transactions overlapping by 100"
	bad.Isolation.Anomalies = []result.Anomaly{{Name: "lost-update", Count: 2, Cycle: []string{"T5 → T7: T7 overwrote key 3", "T7 → T5: T5 did not see it"}}}
	return []*result.Result{
		Collected(Spec("2pl", "uniform", ""), 1, txnproto.Deadlock),
		bad,
		Collected(Spec("occ", "zipfian", "0.99"), 14, txnproto.Validation),
	}
}
