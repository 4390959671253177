package workloads

import (
	"slices"
	"strings"
	"testing"

	"interleave/txnproto"
)

// With writes=atomic, each read for update and its write become one Modify of the same row.
func TestAtomicWrites(t *testing.T) {
	for _, name := range []string{"ycsb", "hot-row"} {
		split := programs(t, mustNew(t, name, nil, 1), 3, "c", 0, 50)
		atomic := programs(t, mustNew(t, name, map[string]string{"writes": "atomic"}, 1), 3, "c", 0, 50)
		for i, ops := range split {
			want := slices.DeleteFunc(ops, func(op txnproto.Op) bool { return op.Kind == txnproto.ReadForUpdate })
			for j := range want {
				if want[j].Kind == txnproto.Write {
					want[j].Kind = txnproto.Modify
				}
			}
			if !slices.Equal(atomic[i], want) {
				t.Fatalf("%s: transaction %d does %v, want %v", name, i, atomic[i], want)
			}
		}
	}
}

// accesses abbreviates TPC-C operations by their tables, in capitals for an update.
func accesses(ops []txnproto.Op) string {
	letters := map[tpccTable]string{tableWarehouse: "w", tableDistrict: "d", tableCustomer: "c", tableItem: "i", tableStock: "s"}
	var b strings.Builder
	for _, op := range ops {
		switch _, table, _, _ := splitTPCCKey(op.Key); {
		case letters[table] == "" || op.Kind != txnproto.Read && op.Kind != txnproto.Modify:
			b.WriteString("?")
		case op.Kind == txnproto.Modify:
			b.WriteString(strings.ToUpper(letters[table]))
		default:
			b.WriteString(letters[table])
		}
	}
	return b.String()
}

// The expected accesses are the calls of get_row in the testbeds' run_new_order and run_payment.
func TestDBx1000TPCC(t *testing.T) {
	for _, c := range []struct {
		variant, newOrder string
		rollsBack         bool
	}{{"dbx1000", "wcD", false}, {"bamboo", "wDc", true}} {
		w := mustNew(t, "tpcc", map[string]string{"variant": c.variant, "transactions": "new-order=1,payment=1", "warehouses": "2"}, 1)
		g, d := w.Generator(1, "c", 0), newDatabase(w)
		rollbacks := 0
		for range 1000 {
			p := g.Next(nil)
			ops, end, _ := run(t, p, d, 1, false)
			want := "WDC"
			if p.Class() == classNewOrder {
				want = c.newOrder + strings.Repeat("iS", max(1, (len(ops)-3)/2))
			}
			if got := accesses(ops); got != want {
				t.Fatalf("%s: got the accesses %s, want %s", c.variant, got, want)
			}
			if end == txnproto.StepRollback {
				rollbacks++
			}
		}
		if err := w.Check(d); err != nil || rollbacks > 0 != c.rollsBack {
			t.Errorf("%s: %d rollbacks, check: %v", c.variant, rollbacks, err)
		}
		warehouse := tpccKey(0, tableWarehouse, 0, 0)
		if d.put(warehouse, d.Get(warehouse).Value-1, true); w.Check(d) == nil {
			t.Errorf("%s: the check misses a lost update of the warehouse", c.variant)
		}
	}
	if _, err := New("tpcc", map[string]string{"variant": "dbx1000"}, 1); err == nil || !strings.Contains(err.Error(), "has no order-status") {
		t.Errorf("the standard mix gives %v, want a refusal", err)
	}
}
