package workloads

import (
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

func newTestTPCC(t *testing.T, clients int, given map[string]string) *tpcc {
	t.Helper()
	return mustNew(t, "tpcc", given, clients).(*tpcc)
}

// TestTPCCStart counts the rows at the start and holds them to the consistency conditions
// that sum over all of them (clauses 1.2 and 3.3.2).
func TestTPCCStart(t *testing.T) {
	w := newTestTPCC(t, 1, map[string]string{"warehouses": "2"})
	var rows [tpccTables]int
	last, lines, owed := txnproto.Key(0), int64(0), int64(0)
	for k, ok := w.From(0); ok; k, ok = w.From(k + 1) {
		warehouse, table, _, rest := splitTPCCKey(k)
		if k < last || !txnproto.HoldsAtStart(w, k) || warehouse > 1 {
			t.Fatalf("after key %d comes %d", last, k)
		}
		last = k
		rows[table]++
		v := w.Initial(k)
		switch table {
		case tableOrder:
			lines += w.order.unpack(v)[orderLines]
			if waits := w.order.unpack(v)[orderCarrier] == 0; waits != (rest > tpccDelivered) {
				t.Fatalf("order %d waits: %t", rest, waits)
			}
		case indexOrders:
			o := w.order.unpack(w.Initial(k&^(0xf<<(tpccTableBits+tpccRestBits)|tpccRestMask) | txnproto.Key(tableOrder)<<(tpccTableBits+tpccRestBits) | txnproto.Key(orderFromIndex(k))))
			if o[orderCustomer] != rest>>24 {
				t.Fatalf("%s leads to an order of customer %d", w.KeyName(k), o[orderCustomer])
			}
		case tableDistrict:
			owed += w.district.unpack(v)[districtYTD]
		case tableWarehouse:
			owed -= w.warehouse.unpack(v)[warehouseYTD]
		case tableHistory:
			owed += w.history.unpack(v)[historyAmount] - 10_00
		default:
		}
	}
	want := [tpccTables]int{
		tableWarehouse: 2, tableDistrict: 20, tableCustomer: 60_000, indexLastName: 60_000, tableStock: 200_000, tableItem: 200_000,
		tableOrder: 60_000, tableNewOrder: 18_000, tableOrderLine: int(lines), indexOrders: 60_000, tableHistory: 60_000,
	}
	if rows != want {
		t.Errorf("rows by table %v, want %v", rows, want)
	}
	if owed != 0 || lines < 590_000 || lines > 610_000 {
		t.Errorf("W_YTD and D_YTD differ by %d; %d lines, want about 10 for each order", owed, lines)
	}
}

// played is a database on which clients have run n transactions, one after another.
func played(t *testing.T, w txnproto.Workload, clients, n int) (d *database, ended [6]int, rolledBack int) {
	t.Helper()
	d = newDatabase(w)
	var gens []txnproto.Generator
	for c := range clients {
		gens = append(gens, w.Generator(rng.Seed(3), "client/"+string(rune('a'+c)), txnproto.ClientID(c)))
	}
	var committed []txnproto.Op
	for i := range n {
		p := gens[i%clients].Next(nil)
		ops, end, _ := run(t, p, d, 1, false)
		ended[p.Class()]++
		if end == txnproto.StepCommit {
			committed = append(committed, ops...)
			continue
		}
		// Rollbacks are rare, so repeating all writes is cheaper than a copy before each transaction.
		rolledBack++
		clear(d.changed)
		for _, op := range committed {
			if op.Kind.Writes() {
				d.do(op)
			}
		}
	}
	return d, ended, rolledBack
}

// TestTPCCConditions: one transaction after another keeps the conditions; and a final state
// that breaks one of them is found out, by its number.
func TestTPCCConditions(t *testing.T) {
	w := newTestTPCC(t, 5, map[string]string{"warehouses": "2", "transactions": "new-order=50,payment=40,delivery=30,order-status=5,stock-level=5"})
	d, ended, rolledBack := played(t, w, 5, 600)
	if err := w.Check(d); err != nil {
		t.Fatal(err)
	}
	for c, n := range ended[:len(tpccNames)] {
		if n == 0 {
			t.Errorf("no transaction of class %s", tpccNames[c])
		}
	}
	if rolledBack > ended[classNewOrder]/10 {
		t.Errorf("%d of %d new orders rolled back, want about one of a hundred", rolledBack, ended[classNewOrder])
	}

	set := func(t *table, column int, by int64) func(txnproto.Value) txnproto.Value {
		return func(v txnproto.Value) txnproto.Value {
			r := t.unpack(v)
			r[column] += by
			return t.pack(r)
		}
	}
	order := int64(tpccOrders + 1)
	for _, c := range []struct {
		want  string
		key   txnproto.Key
		value func(txnproto.Value) txnproto.Value // nil: the row goes
	}{
		{"conditions: 1 8", tpccKey(0, tableWarehouse, 0, 0), set(w.warehouse, warehouseYTD, 1)},
		{"conditions: 2", tpccKey(1, tableDistrict, 1, 0), set(w.district, districtNextOrder, 1)},
		{"conditions: 4", tpccKey(0, tableOrder, 1, order), nil},
		{"conditions: 3 5", tpccKey(0, tableNewOrder, 1, tpccOrders), nil},
		{"conditions: 5 7", tpccKey(0, tableOrder, 1, order), set(w.order, orderCarrier, 3)},
		{"conditions: 4 6", tpccKey(0, tableOrderLine, 1, lineOf(order, 1)), nil},
		{"conditions: 7 10 12", tpccKey(0, tableOrderLine, 1, lineOf(tpccDelivered+1, 1)), set(w.orderLine, lineDelivered, -1)},
		{"conditions: 1 9", tpccKey(0, tableDistrict, 1, 0), set(w.district, districtYTD, 1)},
		{"conditions: 12", tpccKey(0, tableCustomer, 1, 7), set(w.customer, customerYTD, 1)},
		{"C_PAYMENT_CNT is 2, but HISTORY has 1 rows", tpccKey(0, tableCustomer, 1, 7), set(w.customer, customerPayments, 1)},
		{"conditions: 10 12", tpccKey(0, tableCustomer, 1, firstCustomer(tpccDelivered+1)), set(w.customer, customerBalance, 1)},
	} {
		old, changed := d.changed[c.key]
		row := d.Get(c.key)
		if !row.Exists {
			t.Fatalf("%s is not there", w.KeyName(c.key))
		}
		if c.value == nil {
			d.put(c.key, 0, false)
		} else {
			d.put(c.key, c.value(row.Value), true)
		}
		if err := w.Check(d); err == nil || !strings.HasSuffix(err.Error(), c.want) {
			t.Errorf("%s is wrong: %v, want %s", w.KeyName(c.key), err, c.want)
		}
		if changed {
			d.changed[c.key] = old
		} else {
			delete(d.changed, c.key)
		}
	}

	// A payment without its HISTORY row satisfies conditions 1 and 12.
	for k := range d.changed {
		if _, table, _, _ := splitTPCCKey(k); table == tableHistory {
			delete(d.changed, k)
		}
	}
	if err := w.Check(d); err == nil || !strings.HasSuffix(err.Error(), "conditions: 8 9 10") {
		t.Errorf("without HISTORY: %v, want conditions 8, 9 and 10", err)
	}
}

// TestNonUniform: the hot values of clause 2.1.6 are drawn many times as often as others, a few
// of which are very rare.
func TestNonUniform(t *testing.T) {
	s := rng.StreamOf(1, 1)
	counts := make([]int, tpccCustomers+1)
	const draws = 600_000
	for range draws {
		counts[customerIDs.draw(&s)]++
	}
	most, missing := 0, 0
	for _, n := range counts[1:] {
		most = max(most, n)
		if n == 0 {
			missing++
		}
	}
	if counts[0] != 0 || missing > 100 || most < 5*draws/tpccCustomers {
		t.Errorf("the most frequent of %d values comes %d times of %d, and %d never do", tpccCustomers, most, draws, missing)
	}
}

// Summing over NURand's exact distribution gives 3.41 rows per lookup when C differs by 66
// between load and run, and 12.29 when it is the same.
func TestTPCCLastNameLookup(t *testing.T) {
	if delta := lastNamesRun.c - lastNamesLoad.c; delta < 65 || delta > 119 {
		t.Errorf("C differs by %d, want 65 to 119", delta)
	}
	w := newTestTPCC(t, 1, map[string]string{"transactions": "order-status=1"})
	d := newDatabase(w)
	lookups, rows := 0, 0
	for _, ops := range programs(t, w, 1, "client", 0, 20_000) {
		if _, table, _, _ := splitTPCCKey(ops[0].Key); table == indexLastName {
			lookups++
			rows += len(d.do(ops[0]).Rows)
		}
	}
	if mean := float64(rows) / float64(lookups); !(mean > 3 && mean < 3.8) {
		t.Errorf("a lookup by last name scans %.2f rows, want about 3.4", mean)
	}
}

func TestTPCCOpenLoopStockLevel(t *testing.T) {
	w := newTestTPCC(t, 1, map[string]string{"transactions": "stock-level=1", "warehouses": "1"})
	districts := map[txnproto.Key]bool{}
	for _, ops := range programs(t, w, 1, "client", 0, 100) {
		districts[ops[0].Key] = true
	}
	if len(districts) != tpccDistricts {
		t.Errorf("Stock-Level reads %d districts, want all %d", len(districts), tpccDistricts)
	}
}

// TestTPCCPurge: a Delivery scans a bounded number of deleted orders, and never starts beyond an
// order that is still waiting.
func TestTPCCPurge(t *testing.T) {
	w := newTestTPCC(t, 1, map[string]string{"warehouses": "1", "transactions": "delivery=1"})
	order := func(n int64) txnproto.Key { return tpccKey(0, tableNewOrder, 1, tpccDelivered+n) }
	deliver := func(first, last int64) {
		for n := first; n <= last; n++ {
			w.Committed([]txnproto.Put{{Key: order(n), Deleted: true}, {Key: order(n + 1)}})
		}
	}
	wantStart := func(want txnproto.Key) {
		t.Helper()
		p := w.Generator(1, "client/0", 0).Next(nil)
		p.Start(1, false)
		var a txnproto.Action
		if p.Next(nil, &a); a.Op.Kind != txnproto.Scan || a.Op.Key != want {
			t.Errorf("%v from %s, want a scan from %s", a.Op.Kind, w.KeyName(a.Op.Key), w.KeyName(want))
		}
	}
	deliver(1, 400)
	wantStart(tpccKey(0, tableNewOrder, 1, 0))
	deliver(401, 450)
	wantStart(order(51))
	deliver(452, 2000)
	wantStart(order(51))
	deliver(451, 451)
	wantStart(order(1601))
}
