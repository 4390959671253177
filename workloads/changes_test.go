package workloads

import (
	"fmt"
	"slices"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// unlisted is a view that cannot list its changed rows, like those that other modules implement.
type unlisted struct{ txnproto.View }

// corrupter damages a final state at random.
type corrupter struct {
	*database
	s       *rng.Stream
	written []txnproto.Key // the keys that the transactions wrote
}

// key draws a written key, a neighbour of one, or any key.
func (c corrupter) key() txnproto.Key {
	k := c.written[c.s.Uint64n(uint64(len(c.written)))]
	switch c.s.Uint64n(4) {
	case 0:
		return k
	case 1:
		return k + txnproto.Key(1+c.s.Uint64n(3))
	}
	if _, isTPCC := c.w.(txnproto.Grouped); !isTPCC {
		return txnproto.Key(c.s.Uint64n(c.w.InitialKeys() + 2))
	}
	if c.s.Uint64n(2) == 0 { // a customer or an undelivered order that the run has probably not touched
		warehouse, _, district, _ := splitTPCCKey(k)
		t, rest := []tpccTable{tableCustomer, tableOrder, tableNewOrder, tableOrderLine}[c.s.Uint64n(4)], between(c.s, tpccDelivered+1, tpccOrders)
		if t == tableOrderLine {
			rest = lineOf(rest, between(c.s, 1, tpccLeastLines))
		}
		return tpccKey(warehouse, t, district, rest)
	}
	// Any table, with a bias to the first and last rows of its ranges.
	warehouse := between(c.s, 0, int64(c.w.InitialKeys()>>tpccGroupBits))
	t, district, rest := tpccTable(c.s.Uint64n(uint64(tpccTables))), between(c.s, 0, tpccDistricts+1), between(c.s, 0, tpccOrders+20)
	if c.s.Uint64n(2) == 0 {
		rest = []int64{1, tpccDelivered, tpccOrders}[c.s.Uint64n(3)] + between(c.s, -1, 1)
	}
	switch t {
	case tableWarehouse:
		district, rest = 0, 0
	case tableDistrict:
		rest = 0
	case tableOrderLine:
		rest = lineOf(rest, between(c.s, 0, tpccMostLines))
	default:
	}
	return tpccKey(warehouse, t, district, rest)
}

// corrupt deletes, inserts or updates one row, or loses its update.
func (c corrupter) corrupt() {
	k := c.key()
	row := c.Get(k)
	switch action := c.s.Uint64n(6); {
	case action == 0:
		delete(c.changed, k)
	case action == 1:
		c.put(k, 0, false)
	case action == 2:
		c.put(k, row.Value, true)
	default:
		c.put(k, c.changeValue(k, row.Value), true)
	}
}

// changeValue changes one column of a row by a small amount, or to zero.
func (c corrupter) changeValue(k txnproto.Key, v txnproto.Value) txnproto.Value {
	w, ok := c.w.(*tpcc)
	if !ok {
		return v + txnproto.Value(between(c.s, -2, 2))
	}
	_, t, _, _ := splitTPCCKey(k)
	columns := map[tpccTable]*table{
		tableWarehouse: w.warehouse, tableDistrict: w.district, tableCustomer: w.customer, tableStock: w.stock,
		tableOrder: w.order, tableOrderLine: w.orderLine, tableHistory: w.history,
	}[t]
	if columns == nil {
		return v + 1
	}
	r, column := columns.unpack(v), c.s.Uint64n(uint64(slices.Index(columns.columns[:], 0)))
	if r[column] += between(c.s, -2, 2); c.s.Uint64n(4) == 0 {
		r[column] = 0
	}
	return columns.pack(r)
}

// countedReads counts the calls of Get.
type countedReads struct {
	*database
	reads int
}

func (c *countedReads) Get(k txnproto.Key) txnproto.Row {
	c.reads++
	return c.database.Get(k)
}

// TestChecksSkipUnchangedRows runs every workload on a large database.
func TestChecksSkipUnchangedRows(t *testing.T) {
	check := func(name string, params map[string]string) {
		w := mustNew(t, name, params, 2)
		d, _, _ := played(t, w, 2, 30)
		final := &countedReads{database: d}
		if err := w.Check(final); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if q, ok := w.(*queue); ok {
			q.PendingJobs(final)
		}
		if most := 4 * len(d.changed); final.reads > most {
			t.Errorf("%s %v: the check read %d rows after %d had changed, want at most %d", name, params, final.reads, len(d.changed), most)
		}
	}
	for _, info := range Workloads() {
		params := map[string]string{}
		for _, p := range info.Params {
			if p.Name == "keys" || p.Name == "warehouses" {
				params[p.Name] = fmt.Sprint(int64(min(p.Max, 1e7)))
			}
		}
		check(info.Name, params)
	}
	check("tpcc", map[string]string{"warehouses": "100000", "variant": "dbx1000", "transactions": "new-order=1,payment=1"})
}
