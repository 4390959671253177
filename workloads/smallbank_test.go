package workloads

import (
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// Amalgamate needs a second customer even when one has all the probability.
func TestSmallBankDegenerateDistributions(t *testing.T) {
	for _, c := range []struct {
		given map[string]string
		want  [5]bool // the possible second customers
	}{
		{map[string]string{"distribution": "hotspot", "hot-ops": "1"}, [5]bool{false, true, true, true, true}},
		{map[string]string{"distribution": "moving-hotspot", "hot-ops": "1"}, [5]bool{false, true, true, true, true}},
		{map[string]string{"distribution": "hotspot", "hot-ops": "0", "hot-data": "0.8"}, [5]bool{true, true, true, true, false}},
		{map[string]string{"distribution": "zipfian", "theta": "100"}, [5]bool{1: true}},
		{map[string]string{"distribution": "zipfian", "theta": "1.7e308"}, [5]bool{1: true}},
		{map[string]string{"distribution": "latest", "theta": "100"}, [5]bool{3: true}},
		{map[string]string{"distribution": "exponential", "fraction": "1e-9"}, [5]bool{1: true}},
		{map[string]string{"distribution": "sequential"}, [5]bool{1: true}},
	} {
		c.given["keys"] = "5"
		w := mustNew(t, "smallbank", c.given, 1).(*smallBank)
		s := rng.Seed(1).Stream("s")
		var got [5]bool
		for range 50 {
			got[w.otherCustomer(s, txnproto.Key(w.chooser.Next(s)))] = true
		}
		if got != c.want {
			t.Errorf("%v: second customers %v, want %v", c.given, got, c.want)
		}
	}
}

// SendPayment moves money between two checking accounts, or rolls back if the payer has too little.
func TestSmallBankSendPayment(t *testing.T) {
	const n = 2000
	w := mustNew(t, "smallbank", map[string]string{"keys": "3", "transactions": "Balance=70, SendPayment=30"}, 1)
	g, d := w.Generator(1, "c", 0), newDatabase(w)
	total := func() txnproto.Value { return d.Get(1).Value + d.Get(3).Value + d.Get(5).Value }
	d.put(1, 0, true)
	before, payments, rollbacks := total(), 0, 0
	for range n {
		p := g.Next(nil)
		ops, end, _ := run(t, p, d, 1, false)
		switch {
		case p.Class() == classBalance:
			continue
		case p.Class() != classSendPayment:
			t.Fatalf("class %d has no weight", p.Class())
		case end == txnproto.StepRollback:
			rollbacks++
		}
		payments++
		for _, op := range ops {
			if op.Key%2 == 0 || d.Get(op.Key).Value < 0 {
				t.Fatalf("%v accesses savings or overdraws an account", ops)
			}
		}
	}
	within(t, "SendPayments", payments, n, 0.3)
	if total() != before || rollbacks == 0 || rollbacks == payments {
		t.Errorf("the total went from %d to %d, and %d of %d payments rolled back", before, total(), rollbacks, payments)
	}
}

// The default mix draws its class as it did before there were weights, so that runs keep their digests.
func TestSmallBankDefaultMix(t *testing.T) {
	w := mustNew(t, "smallbank", nil, 1).(*smallBank)
	got, want := rng.Seed(1).Stream("s"), rng.Seed(1).Stream("s")
	for range 100 {
		if class := w.Class(0, 0, got); uint64(class) != want.Uint64n(5) || len(w.Names) != 5 {
			t.Fatalf("drew class %d of %v", class, w.Names)
		}
	}
}
