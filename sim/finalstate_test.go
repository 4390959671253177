package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/sim"
	"interleave/txnproto"
	"interleave/workloads"
)

// tpccWorkload has the methods of the built-in TPC-C that a run needs.
type tpccWorkload interface {
	txnproto.Workload
	txnproto.Sparse
	txnproto.Grouped
	txnproto.Homed
	Close()
}

// corruptedTPCC is TPC-C with one client that is not part of the benchmark. Its first transaction corrupts a row,
// without the knowledge of the TPC-C workload.
type corruptedTPCC struct {
	tpccWorkload
	rogue workloads.FuncWorkload
}

const corruptedTPCCName = "corrupted-tpcc"

func init() {
	workloads.Register(workloads.Info{Name: corruptedTPCCName, Help: "for a test"}, func(_ txnproto.Params, clients int) (txnproto.Workload, error) {
		base, err := workloads.New("tpcc", map[string]string{"warehouses": "2", "transactions": "new-order=1,payment=1"}, clients)
		if err != nil {
			return nil, err
		}
		w := &corruptedTPCC{tpccWorkload: base.(tpccWorkload)}
		w.rogue.Body = w.corrupt
		return w, nil
	})
}

func (w *corruptedTPCC) Generator(seed rng.Seed, name string, client txnproto.ClientID) txnproto.Generator {
	if client == 0 {
		return w.rogue.Generator(seed, name, client)
	}
	return w.tpccWorkload.Generator(seed, name, client)
}

func (w *corruptedTPCC) Close() {
	w.rogue.Close()
	w.tpccWorkload.Close()
}

// corrupt updates or deletes a customer, or a row of an undelivered order, or inserts a row. It builds keys as
// workloads/tpcckeys.go does.
func (w *corruptedTPCC) corrupt(tx *workloads.Tx) error {
	const customer, order, newOrder, orderLine = 2, 6, 7, 8
	s := tx.Rand()
	table, id := []uint64{customer, order, newOrder, orderLine}[s.Uint64n(4)], 2101+s.Uint64n(900)
	if table == orderLine {
		id = id<<4 | 1
	}
	k := txnproto.Key(s.Uint64n(2)<<44 | table<<40 | (1+s.Uint64n(10))<<36 | id)
	switch action := s.Uint64n(4); {
	case tx.Number() > 0:
		tx.Read(k)
	case action == 0:
		tx.Delete(k)
	case action == 1:
		tx.Insert(k+1<<12, 0)
	default:
		tx.Write(k, tx.ReadForUpdate(k).Value+1<<7)
	}
	return nil
}

// observedView counts the rows that a check reads. It hides the cluster's list of changed rows, so the check must
// read the unchanged rows too.
type observedView struct {
	txnproto.View
	reads int
}

func (v *observedView) Get(k txnproto.Key) txnproto.Row {
	v.reads++
	return v.View.Get(k)
}

// listingView is an observedView with the cluster's list of changed rows.
type listingView struct{ *observedView }

func (v listingView) ChangedKeys() []txnproto.Key {
	return v.View.(interface{ ChangedKeys() []txnproto.Key }).ChangedKeys()
}

// The final check takes the changed rows from the stores. Whichever way the rows were replicated, it must report the
// same error as a check that reads the unchanged rows too.
func TestFinalCheckFindsChangedRows(t *testing.T) {
	const regions = "regions=rtt:a=0.1/1;b=1/0.1 shards=4 "
	for i, settings := range []string{
		"protocol=2pl replication=raft",
		"protocol=mvto replication=quorum placement=range",
		regions + "protocol=slog replication=quorum",
		regions + "protocol=calvin replication=quorum full-replication=sync",
	} {
		if !suite.Samples(t, 4, i) {
			continue
		}
		violations := 0
		for _, run := range specOf(t, strings.Fields(settings+" workload="+corruptedTPCCName+" clients=5 requests=50 warmup=0s seed=1..8")...) {
			res, err := sim.Run(t.Context(), run, sim.Options{Final: func(w txnproto.Workload, final txnproto.View) {
				all, changed := &observedView{View: final}, listingView{&observedView{View: final}}
				got, want := fmt.Sprint(w.Check(changed)), fmt.Sprint(w.Check(all))
				if got != want || changed.reads > all.reads/50 {
					t.Errorf("%s:\n got %s after %d reads\nwant %s, for which the full check took %d", run.Command(), got, changed.reads, want, all.reads)
				}
			}})
			if err != nil {
				t.Fatalf("%s: %v", run.Command(), err)
			}
			if res.Verdict == reports.VerdictInvariant {
				violations++
			} else {
				mustBeOK(t, res)
			}
		}
		if violations < 3 {
			t.Errorf("%s: only %d corruptions violated the invariant", settings, violations)
		}
	}
}
