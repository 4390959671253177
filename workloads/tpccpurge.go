package workloads

import "interleave/txnproto"

// unpurgedOrders is how many deleted NEW-ORDER rows of a district a Delivery still scans.
//
// A database purges deleted rows once no snapshot can see them, so the search for the oldest
// order does not slow down as orders are delivered. The store keeps every tombstone, because the
// checker needs its version. Delivery therefore starts its scan after the purged ones. Their keys
// are never used again, so leaving them out hides no conflict.
const unpurgedOrders = 400

// Committed follows the deletions from NEW-ORDER.
func (w *tpcc) Committed(puts []txnproto.Put) {
	for i := range puts {
		warehouse, t, district, _ := splitTPCCKey(puts[i].Key)
		if !puts[i].Deleted || t != tableNewOrder {
			continue
		}
		at := place{warehouse: warehouse, district: district}
		if w.delivered[at] == nil {
			w.delivered[at] = &frontier{next: tpccKey(warehouse, tableNewOrder, district, tpccDelivered+1)}
		}
		w.delivered[at].finish(puts[i].Key)
	}
}

// newOrdersFrom returns the key at which a scan of a district's NEW-ORDER rows starts.
func (w *tpcc) newOrdersFrom(warehouse, district int64) txnproto.Key {
	f := w.delivered[place{warehouse: warehouse, district: district}]
	if f != nil && f.next&tpccRestMask > tpccDelivered+1+unpurgedOrders {
		return f.next - unpurgedOrders
	}
	return tpccKey(warehouse, tableNewOrder, district, 0)
}
