package workloads

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"interleave/txnproto"
)

func newTestJanus(t *testing.T, transactions string) *janusTPCC {
	t.Helper()
	return mustNew(t, "tpcc", map[string]string{"variant": variantJanus, "warehouses": "3", "transactions": transactions}, 60).(*janusTPCC)
}

// The expected tables are those of the pieces in bench/tpcc of Janus.
func TestJanusTransactions(t *testing.T) {
	const client, home, district = 40, 1, 4 // 40 % 3, and 40 / 3 % 10 counted from 1
	for _, c := range []struct {
		class         string
		reads, writes []tpccTable
	}{
		{"new-order", []tpccTable{tableItem, groupWarehouseInfo, groupCustomerInfo}, []tpccTable{tableDistrict, tableStock, tableOrder, tableNewOrder, tableOrderLine}},
		{"payment", []tpccTable{indexLastName, groupWarehouseInfo}, []tpccTable{tableCustomer, tableHistory, groupDistrictYTD}},
		{"order-status", []tpccTable{tableCustomer, indexLastName, tableOrder, tableOrderLine}, nil},
		{"delivery", []tpccTable{tableNewOrder}, []tpccTable{tableCustomer, tableOrder, tableOrderLine}},
		{"stock-level", []tpccTable{tableDistrict, tableStock, tableOrderLine}, nil},
	} {
		w := newTestJanus(t, c.class+"=1")
		g, d := w.Generator(1, "client", client), newDatabase(w)
		tables := map[bool]map[tpccTable]bool{false: {}, true: {}}
		var p txnproto.Program
		for range 100 {
			p = g.Next(p)
			p.Start(2, true)
			declared := p.(txnproto.Declarer).Declare(nil)
			ops, end, _ := run(t, p, newDatabase(w), 2, true)
			if end != txnproto.StepCommit || !slices.Equal(ops, declared) {
				t.Fatalf("%s ends with %v after %v: want a commit after %v", c.class, end, ops, declared)
			}
			for _, op := range ops {
				warehouse, table, of, _ := splitTPCCKey(op.Key)
				tables[op.Kind.Writes()][table] = true
				mayBeRemote := table == tableItem || table == tableStock || table == tableHistory || (table == tableCustomer || table == indexLastName) && c.class == "payment"
				if !mayBeRemote && (warehouse != home || of != 0 && of != district) {
					t.Fatalf("%s leaves its district for %s", c.class, w.KeyName(op.Key))
				}
				if d.Get(op.Key).Exists == (op.Kind == txnproto.Insert) {
					t.Fatalf("%s: %v of %s, which exists: %t", c.class, op.Kind, w.KeyName(op.Key), d.Get(op.Key).Exists)
				}
			}
		}
		if reads, writes := slices.Sorted(maps.Keys(tables[false])), slices.Sorted(maps.Keys(tables[true])); !slices.Equal(reads, c.reads) || !slices.Equal(writes, c.writes) {
			t.Errorf("%s reads tables %v and writes %v, want %v and %v", c.class, reads, writes, c.reads, c.writes)
		}
	}
}

// The expected rounds follow from the inputs that the testbed declares for each piece.
func TestJanusRounds(t *testing.T) {
	type rounds = [][]tpccTable
	for class, want := range map[string][]rounds{
		"new-order": {{{tableDistrict, tableStock, tableItem, tableOrder, tableNewOrder, tableOrderLine, groupWarehouseInfo, groupCustomerInfo}}},
		"payment": {
			{{tableCustomer, groupWarehouseInfo, groupDistrictYTD}, {tableHistory}},
			{{indexLastName, groupDistrictYTD}, {tableCustomer, groupWarehouseInfo}, {tableHistory}},
		},
		"order-status": {
			{{tableCustomer, tableOrder}, {tableOrderLine}},
			{{indexLastName}, {tableCustomer, tableOrder}, {tableOrderLine}},
		},
		"delivery":    {{{tableNewOrder}, {tableOrder, tableOrderLine}, {tableCustomer}}},
		"stock-level": {{{tableDistrict}, {tableOrderLine}, {tableStock}}},
	} {
		w := newTestJanus(t, class+"=1")
		g, counts := w.Generator(1, "client", 0), make([]int, len(want))
		var p txnproto.Program
		for range 200 {
			p = g.Next(p)
			var got rounds
			sizes := stepsOf(p, newDatabase(w))
			ops := p.(txnproto.Declarer).Declare(nil)
			for _, size := range sizes {
				tables := map[tpccTable]bool{}
				for _, op := range ops[:size] {
					_, table, _, _ := splitTPCCKey(op.Key)
					tables[table] = true
				}
				got = append(got, slices.Sorted(maps.Keys(tables)))
				ops = ops[size:]
			}
			at := slices.IndexFunc(want, func(r rounds) bool { return slices.EqualFunc(r, got, slices.Equal) })
			if at < 0 {
				t.Fatalf("%s accesses the tables %v in its rounds, want one of %v", class, got, want)
			}
			counts[at]++
		}
		if len(want) == 2 && (counts[1] < 100 || counts[1] > 140) {
			t.Errorf("%s searches by last name in %d of 200 requests, want about 120", class, counts[1])
		}
	}
}

// Otherwise, a result on columns would be labelled as one on rows.
func TestJanusRefusesWholeRows(t *testing.T) {
	mustNew(t, "tpcc", map[string]string{"variant": variantJanus, "conflicts": "columns"}, 1)
	_, err := New("tpcc", map[string]string{"variant": variantJanus, "conflicts": "rows"}, 1)
	if want := `"rows" is not allowed with variant=janus: want columns`; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestJanusShardsItemsAndHistory(t *testing.T) {
	w := newTestJanus(t, "new-order=1,payment=1")
	counts, histories := map[int]bool{}, map[int64]bool{}
	for _, ops := range programs(t, w, 1, "client", 0, 400) {
		items := map[int64]bool{}
		for _, op := range ops {
			switch warehouse, table, _, rest := splitTPCCKey(op.Key); table {
			case tableItem:
				items[rest] = true
				if warehouse != (rest-1)%3 {
					t.Fatalf("item %d is read in warehouse %d", rest, warehouse)
				}
			case tableHistory:
				histories[warehouse] = true
			default:
			}
		}
		counts[len(items)] = true
	}
	if got, want := slices.Sorted(maps.Keys(counts)), []int{0, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15}; !slices.Equal(got, want) {
		t.Errorf("transactions have %v distinct items, want %v", got, want)
	}
	if len(histories) != 3 {
		t.Errorf("one client inserts HISTORY rows in %d warehouses, want 3", len(histories))
	}
}

// The check finds the loss of any one write that it counts, and an update without its row.
func TestJanusConditions(t *testing.T) {
	w := newTestJanus(t, tpccMix)
	d, _, _ := played(t, w, 5, 200)
	if err := w.Check(d); err != nil {
		t.Fatal(err)
	}
	keys := slices.Sorted(maps.Keys(d.changed))
	for table, want := range map[tpccTable]string{
		tableDistrict: "in ORDER", tableOrder: "in ORDER", tableNewOrder: "in NEW-ORDER",
		tableStock: "in ORDER-LINE", tableOrderLine: "in ORDER-LINE", groupDistrictYTD: "in HISTORY", tableHistory: "in HISTORY",
	} {
		var last txnproto.Key // in a table with inserts, it is a new row
		for _, k := range keys {
			if _, of, _, _ := splitTPCCKey(k); of == table {
				last = k
			}
		}
		row := d.changed[last]
		delete(d.changed, last)
		if err := w.Check(d); err == nil || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("without the write of %s: %v, want an error that ends with %q", w.KeyName(last), err, want)
		}
		d.changed[last] = row
	}
}
