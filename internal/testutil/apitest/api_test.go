// Package apitest runs code written against the Go API of 0.1. tools/apicheck only
// checks that it would compile.
package apitest

//lint:file-ignore SA1019 These tests exercise the deprecated API.

import (
	"encoding/json"
	"slices"
	"testing"

	_ "interleave/internal/testutil/apitest/testdata/predicate"
	"interleave/nodes"
	"interleave/reports"
	"interleave/sim"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
	"interleave/txnproto/history"
	"interleave/txnproto/schedule"
	"interleave/txnproto/wire"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func protocol(name string) *txnproto.Protocol {
	all := txnproto.Protocols()
	return all[slices.IndexFunc(all, func(p *txnproto.Protocol) bool { return p.Name == name })]
}

func run(t *testing.T, protocol string) *reports.Result {
	s := sim.NewSpec()
	if err := s.Load("spec", []byte("{replication: quorum, initial-leaders: preset, requests: 100, warmup: 0s, keys: 1000, clients: 4, seed: 1, protocol: "+protocol+"}")); err != nil {
		t.Fatal(err)
	}
	r := must(s.Expand())[0]
	r.Retry = txnproto.RetryFixed
	return must(sim.Run(t.Context(), r, sim.Options{}))
}

func TestProtocolOfTheGuide(t *testing.T) {
	conformance.Run(t, "predicate-nowait")
	r := run(t, "predicate-nowait")
	if r.Verdict != reports.VerdictOK || r.Committed != 100 || r.AbortedAttempts == 0 || r.Breakdown[txnproto.PartLockWait] != 0 {
		t.Errorf("%s, %d commits, %d aborts, latency %v: want 100 commits, aborts and no lock waits", r.Verdict, r.Committed, r.AbortedAttempts, r.Breakdown)
	}
}

// draws receives two random numbers from each controller of protocol random.
var draws []uint64

func init() {
	p := *protocol("predicate-nowait")
	create := p.New
	p.Name, p.New = "random", func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
		host := h.(txnproto.RandHost)
		draws = append(draws, host.Rand().Uint64n(1000), host.Rand().Uint64n(1000))
		return create(h, params)
	}
	txnproto.Register(&p)
}

func TestRandHasTheStreamsOfTheRelease(t *testing.T) {
	draws = nil
	run(t, "random")
	controltest.NewDriver(controltest.Config{Protocol: protocol("random"), Shards: 2, Seed: 1})
	if want := []uint64{85, 609, 611, 349, 538, 109, 20, 348, 961, 793}; !slices.Equal(draws, want) {
		t.Errorf("drew %d, 0.1 drew %d", draws, want)
	}
}

func TestSchedule(t *testing.T) {
	s := must(schedule.Parse("r1(x) r2(x) w1(x) w2(x) c1 c2"))
	c := schedule.Classify(s, schedule.Options{})
	var doc struct{ Verdicts []map[string]string }
	if err := json.Unmarshal(must(json.Marshal(c)), &doc); err != nil {
		t.Fatal(err)
	}
	v := c.Verdict(schedule.Recoverable)
	if got := doc.Verdicts[v.Class]; got["class"] != "recoverable" || got["holds"] != "yes" || got["because"] != v.Because {
		t.Errorf("verdict %v is %v in JSON", v, got)
	}
	r := must(sim.RunSchedule("predicate-nowait", nil, s, sim.ScheduleOptions{}))
	if !slices.ContainsFunc(r.Steps, func(s sim.RunStep) bool { return s.Txn == 1 && s.Event == sim.StepAborted }) {
		t.Errorf("T1 must abort on T2's read lock:\n%s", sim.SummaryTable([]*sim.ScheduleRun{r}))
	}
}

// everyThird has rows 0, 3 and 6.
type everyThird struct{ txnproto.Workload }

func (everyThird) InitialKeys() uint64                 { return 9 }
func (everyThird) Initial(txnproto.Key) txnproto.Value { return 1 }
func (everyThird) Absent(k txnproto.Key) bool          { return k%3 != 0 }

func TestWorkloadWithAbsent(t *testing.T) {
	s := nodes.NewStore(0, must(nodes.NewPlacement("range", 1, 9)), everyThird{}, 0)
	for k := range txnproto.Key(9) {
		if want := k%3 == 0; s.Present(k) != want || txnproto.HoldsAtStart(everyThird{}, k) != want {
			t.Errorf("row %d: want present %v", k, want)
		}
		if next, ok := s.NextKey(k); ok != (k <= 6) || ok && next != (k+2)/3*3 {
			t.Errorf("NextKey(%d) = %d, %v", k, next, ok)
		}
	}
}

func TestWorld(t *testing.T) {
	for name, serializable := range map[string]bool{"2pl": true, "rc": false} {
		c := controltest.WorldConfig{
			Config:  controltest.Config{Protocol: protocol(name), Shards: 2, Keys: 6, Present: []txnproto.Key{0, 1, 2}, Seed: 1},
			Clients: 4, Requests: 30, Ops: 4,
		}
		r := must(controltest.RunWorld(c))
		if r.Rollbacks == 0 || r.Commits+r.Rollbacks != 120 {
			t.Errorf("%s: %d commits and %d rollbacks of 120 requests", name, r.Commits, r.Rollbacks)
		}
		if got := controltest.CheckLevel(r.History, history.Serializable); got.OK != serializable {
			t.Errorf("%s: %v", name, got)
		}
		c.MaxEvents = 10
		if _, err := controltest.RunWorld(c); err == nil {
			t.Error("MaxEvents was ignored")
		}
	}
}

func TestBareCountsResolves(t *testing.T) {
	h := controltest.NewBare(protocol("2pl"), 1)
	h.Blocked(nil, 0, nil)
	h.Resolve(nil, txnproto.Granted)
	if h.Resolved != 1 {
		t.Errorf("Resolved = %d, want 1", h.Resolved)
	}
}

// Import cycles force these values to be copies. The last of each enumeration stands for it.
func TestCopiesMatch(t *testing.T) {
	for name, anomalies := range conformance.Possible {
		if want := protocol(name).Anomalies; !slices.Equal(anomalies, want) {
			t.Errorf("Possible[%s] = %q, want %q", name, anomalies, want)
		}
	}
	if i := slices.Index([]bool{
		txnproto.PartTimestamp == wire.PartTimestamp, txnproto.NumParts == wire.NumParts,
		txnproto.MsgTimestampReply == wire.MsgTimestampReply, txnproto.NumMsgKinds == wire.NumMsgKinds,
		txnproto.NumEndings == client.NumEndings, txnproto.RetryAdaptive == client.RetryAdaptive,
		txnproto.FromOracle == client.FromOracle, txnproto.DoingTimestamp == client.DoingTimestamp,
	}, false); i >= 0 {
		t.Errorf("pair %d differs", i)
	}
}
