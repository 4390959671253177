package workloads

import (
	"fmt"
	"maps"
	"slices"

	"interleave/txnproto"
)

// janusLedgers pairs each table into which janusTPCC inserts with the table of the counters that its rows refer to.
var janusLedgers = []struct {
	rows, counters tpccTable
	name           string
}{
	{tableOrder, tableDistrict, "ORDER"},
	{tableNewOrder, tableDistrict, "NEW-ORDER"},
	{tableOrderLine, tableStock, "ORDER-LINE"},
	{tableHistory, groupDistrictYTD, "HISTORY"},
}

// consistent checks the counterparts of consistency conditions 2 and 9, and the same for the stock: a counter equals the
// number of inserted rows that refer to it. The testbed's own transactions do not keep the conditions on W_YTD and on deliveries.
func (w *janusTPCC) consistent(final txnproto.View) error {
	var inserted [tpccTables]map[txnproto.Key]txnproto.Value // the number of rows, by table and counter
	for t := range inserted {
		inserted[t] = map[txnproto.Key]txnproto.Value{}
	}
	final.Inserted(func(r txnproto.Row) {
		_, t, _, _ := splitTPCCKey(r.Key)
		inserted[t][txnproto.Key(r.Value)]++
	})
	changed := changesIn(final)
	for _, ledger := range janusLedgers {
		rows := inserted[ledger.rows]
		counters := w.appendChanged(slices.Sorted(maps.Keys(rows)), changed, ledger.counters)
		for _, k := range counters {
			if updates := final.Get(k).Value; updates != rows[k] {
				return fmt.Errorf("TPC-C: %s has %d updates, but %d new rows in %s", w.KeyName(k), updates, rows[k], ledger.name)
			}
		}
	}
	return nil
}

// appendChanged appends the keys of the initial rows of a table that may have changed.
func (w *janusTPCC) appendChanged(keys []txnproto.Key, changed changeSet, table tpccTable) []txnproto.Key {
	for k, ok := changed.from(0); ok; k, ok = changed.from(k) {
		if k, ok = w.From(k); !ok {
			break
		}
		warehouse, t, _, _ := splitTPCCKey(k)
		switch {
		case t < table:
			k = tpccKey(warehouse, table, 0, 0)
		case t > table:
			k = tpccKey(warehouse+1, table, 0, 0)
		default:
			keys = append(keys, k)
			k++
		}
	}
	return keys
}
