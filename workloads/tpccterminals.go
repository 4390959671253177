package workloads

import (
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// terminals assigns the clients of TPC-C to warehouses. They take turns among the warehouses of their region if
// it has any, and otherwise among all.
type terminals struct {
	shared bool // a generator stands for many terminals, and draws a warehouse for each request
	regionalClients
	warehouses [][]int64 // by home region; nil without homes
}

// SetHomes implements txnproto.Homed.
func (w *tpcc) SetHomes(h *txnproto.Homes) (bool, error) {
	t := terminals{h.OpenLoop, newRegionalClients(h), make([][]int64, len(h.Regions))}
	for warehouse := range w.warehouses {
		home := h.OfShard[h.ShardOf(tpccKey(warehouse, tableWarehouse, 0, 0))]
		t.warehouses[home] = append(t.warehouses[home], warehouse)
	}
	w.terminals, w.clients = t, max(w.clients, h.Clients)
	return true, nil
}

// local returns the warehouses whose home is the client's region.
func (t *terminals) local(c txnproto.ClientID) []int64 {
	if t.warehouses == nil {
		return nil
	}
	return t.warehouses[t.OfClient(c)]
}

// terminal returns a client's warehouse, and its number among the terminals of that warehouse.
func (w *tpcc) terminal(c txnproto.ClientID) (warehouse, nth int64) {
	if local := w.terminals.local(c); local != nil {
		rank := int(w.terminals.rank[c])
		return local[rank%len(local)], int64(rank / len(local))
	}
	return int64(c) % w.warehouses, int64(c) / w.warehouses
}

// site is where a request is entered.
type site struct {
	warehouse                   int64
	firstDistrict, lastDistrict int64 // the districts that it may draw
	delivers                    int64 // a Delivery serves the districts from 1 to this one
}

func (at site) district(s *rng.Stream) int64 { return between(s, at.firstDistrict, at.lastDistrict) }

// siteOf returns the site of a request.
func (w *tpcc) siteOf(tx *Tx) site {
	if w.benchBase != nil {
		return w.benchBaseSite(tx.Client(), tx.Number())
	}
	return site{warehouse: w.warehouseOf(tx), firstDistrict: 1, lastDistrict: tpccDistricts, delivers: tpccDistricts}
}

// warehouseOf returns the warehouse at which a request is entered.
func (w *tpcc) warehouseOf(tx *Tx) int64 {
	if !w.terminals.shared {
		warehouse, _ := w.terminal(tx.Client())
		return warehouse
	}
	if local := w.terminals.local(tx.Client()); local != nil {
		return local[tx.Rand().Uint64n(uint64(len(local)))]
	}
	if from := tx.program.origin; from.known {
		return int64(from.sender % uint64(w.warehouses))
	}
	return between(tx.Rand(), 0, w.warehouses-1)
}

// homeOf is FuncWorkload.home. A request's home is the warehouse at which it is entered.
func (w *tpcc) homeOf(tx *Tx, rows homeRows) homeRows {
	return append(rows, tpccKey(w.siteOf(tx).warehouse, tableWarehouse, 0, 0))
}
