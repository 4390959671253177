package workloads

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"interleave/txnproto"
)

// accessesOf returns the keys that 300 transactions of a class access, and whether one of them takes each for writing.
func accessesOf(t *testing.T, variant, conflicts, class string, pipeline bool) map[txnproto.Key]bool {
	t.Helper()
	w := mustNew(t, "tpcc", map[string]string{"warehouses": "1", "variant": variant, "conflicts": conflicts, "transactions": class + "=1"}, 1)
	if pipeline {
		w.(txnproto.Pipeliner).Pipeline()
	}
	writes := map[txnproto.Key]bool{}
	for _, op := range slices.Concat(programs(t, w, 1, "client", 0, 300)...) {
		writes[op.Key] = writes[op.Key] || op.Kind.Writes() || op.Kind == txnproto.ReadForUpdate
		if op.Kind != txnproto.Insert && op.Kind != txnproto.Scan && op.Key&tpccRestMask <= tpccItems && !txnproto.HoldsAtStart(w, op.Key) {
			t.Fatalf("%v of key %d, which has no row", op.Kind, op.Key)
		}
	}
	return writes
}

func TestNewOrderAndPaymentConflictOnlyOnRows(t *testing.T) {
	for _, variant := range []string{"standard", variantBenchBase, variantDBx1000, variantBamboo} {
		for conflicts, want := range map[string][]tpccTable{"rows": {tableWarehouse, tableDistrict, tableCustomer}, "columns": nil} {
			for _, pipeline := range []bool{false, true} {
				payments := accessesOf(t, variant, conflicts, "payment", pipeline)
				tables := map[tpccTable]bool{}
				for k, orderWrites := range accessesOf(t, variant, conflicts, "new-order", pipeline) {
					if paymentWrites, both := payments[k]; both && (orderWrites || paymentWrites) {
						_, table, _, _ := splitTPCCKey(k)
						tables[table] = true
					}
				}
				if got := slices.Sorted(maps.Keys(tables)); !slices.Equal(got, want) {
					t.Errorf("%s on %s, pipeline %t: conflicts in tables %v, want %v", variant, conflicts, pipeline, got, want)
				}
			}
		}
	}
}

// stepsOf returns the number of operations in each step of a program.
func stepsOf(p txnproto.Program, d *database) (sizes []int) {
	p.Start(1, false)
	var last *txnproto.Result
	for {
		var a txnproto.Action
		switch p.Next(last, &a) {
		case txnproto.StepOp:
			sizes, last = append(sizes, 1), d.do(a.Op)
		case txnproto.StepOps:
			sizes, last = append(sizes, len(a.Ops)), &txnproto.Result{}
			for _, op := range a.Ops {
				last.Rows = append(last.Rows, d.do(op).Row)
			}
		default:
			return sizes
		}
	}
}

func TestColumnsAddNoOperationOrRoundTrip(t *testing.T) {
	for _, pipeline := range []bool{false, true} {
		steps := func(conflicts string) (all [][]int) {
			w := newTestTPCC(t, 1, map[string]string{"conflicts": conflicts, "transactions": "new-order=1,payment=1,order-status=1,delivery=1,stock-level=1"})
			if pipeline {
				w.Pipeline()
			}
			g, d := w.Generator(1, "client", 0), newDatabase(w)
			for range 100 {
				all = append(all, stepsOf(g.Next(nil), d))
			}
			return all
		}
		if rows, columns := steps("rows"), steps("columns"); !slices.EqualFunc(rows, columns, slices.Equal) {
			t.Errorf("pipeline %t: the steps are %v with columns, but %v with rows", pipeline, columns, rows)
		}
	}
}

func TestConditionsWithColumns(t *testing.T) {
	w := newTestTPCC(t, 5, map[string]string{"warehouses": "2", "conflicts": "columns"})
	d, _, _ := played(t, w, 5, 200)
	if err := w.Check(d); err != nil {
		t.Fatal(err)
	}
	ytd := tpccKey(0, groupDistrictYTD, 1, 0)
	d.put(ytd, d.Get(ytd).Value+1, true)
	if err := w.Check(d); err == nil || !strings.HasSuffix(err.Error(), "conditions: 1 9") {
		t.Errorf("%s is wrong: %v, want conditions 1 and 9", w.KeyName(ytd), err)
	}
}
