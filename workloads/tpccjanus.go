package workloads

import (
	"slices"

	"interleave/internal/base/param"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

const (
	variantJanus = "janus"

	janusHelp = "janus = transactions of one to three rounds, with conflicts on columns, a fixed district for each client and no update of W_YTD, as in Janus's testbed"
)

// janusTPCC is TPC-C as the testbed of Janus runs it (bench/tpcc of github.com/NYU-NEWS/janus, at commit 3c1b60cd, which Tiga's
// artifact pins). A transaction consists of pieces. Its client dispatches a piece once it has all inputs of that piece, so
// that the pieces form rounds:
//
//	New-Order     all pieces, because the inserts get the order's number at their shard
//	Payment       WAREHOUSE, DISTRICT and CUSTOMER; then HISTORY, which needs the names of the first two
//	Order-Status  CUSTOMER and ORDER; then the order's lines
//	Delivery      NEW-ORDER; then ORDER and its lines; then CUSTOMER
//	Stock-Level   DISTRICT; then the lines; then their STOCK
//
// The search for a customer by last name adds a first round, in which Payment already updates its district.
//
// The testbed differs from the specification in these ways:
//
//   - Locks and versions belong to columns.
//   - A client keeps one district.
//   - ITEM is sharded by item, and HISTORY by a random key. Most transactions therefore span shards.
//   - New-Order has 6 to 15 distinct items, which are drawn uniformly, and never rolls back.
//   - Payment reads its warehouse, but does not update it.
//   - Delivery serves one district, and deletes nothing. It takes the warehouse's number for the order's, so it always
//     delivers the same order.
//   - Order-Status finds the customer's initial order, because New-Order does not update that index.
//   - Stock-Level reads 20 order lines instead of the lines of 20 orders.
//
// The testbed orders a transaction without knowing the keys that it inserts. A simulated program must declare every key, which
// causes two departures. A new order is keyed by its request instead of by D_NEXT_O_ID, and Stock-Level takes its lines from
// initial orders instead of the latest ones. Their items have the same distribution, and both transactions still access
// D_NEXT_O_ID.
//
// Two more departures concern conflicts. The testbed's 2PL and Janus ignore the reads of Order-Status and Stock-Level, which
// are therefore not serializable there. Its OCC and TAPIR lock whole rows while a transaction is prepared.
//
// No access depends on a value that was read. An updated row is reduced to a counter, and an inserted one holds the key of
// a counter that its transaction increments; see janusTPCC.consistent.
type janusTPCC struct{ *tpcc }

const (
	janusLeastLines      = 6
	janusStockLevelLines = 20
)

// janusCustomerIDs counts from 0.
var janusCustomerIDs = nuRand{a: 1022, x: 0, y: tpccCustomers - 1}

func newJanusTPCC(base *tpcc, p txnproto.Params) (txnproto.Workload, error) {
	if unit := p.Choice(conflictsName); unit != conflictsColumns && p.Given(conflictsName) {
		return nil, param.Errorf(conflictsName, "conflicts: %q is not allowed with variant=janus: want columns, or leave it out", unit)
	}
	w := &janusTPCC{base}
	w.plan, w.Body, w.Holds, w.DecidesKeys, w.embedder = w.operations, w.run, w.consistent, keysAreKnown, w
	return w, nil
}

// Initial implements txnproto.Workload. W_YTD is never updated, and keeps the value of the specification. That tells these rows
// from those of dbx1000TPCC, so that a phase cannot switch between the two.
func (w *janusTPCC) Initial(k txnproto.Key) txnproto.Value {
	if _, t, _, _ := splitTPCCKey(k); t == tableWarehouse {
		return w.tpcc.Initial(k)
	}
	return 0
}

// Scans implements clienthook.Scanning.
func (w *janusTPCC) Scans() bool { return false }

// Drifts reports false, because Delivery removes no order.
func (w *janusTPCC) Drifts(bool) bool { return false }

func (w *janusTPCC) run(tx *Tx) error {
	start := 0
	for _, end := range tx.roundEnds {
		tx.Do(tx.ops[start:end]...)
		start = end
	}
	return nil
}

// janusRequest collects the operations of one request.
type janusRequest struct {
	w              *janusTPCC
	s              *rng.Stream
	home, district int64
	number         int64 // no other request and no initial row has it
	ops            []txnproto.Op
	roundEnds      []int
}

// operations is FuncWorkload.plan.
func (w *janusTPCC) operations(tx *Tx, ops []txnproto.Op) []txnproto.Op {
	r := janusRequest{w: w, s: tx.Rand(), home: w.warehouseOf(tx), number: w.numberOf(tx), ops: ops, roundEnds: tx.roundEnds[:0]}
	_, nth := w.terminal(tx.Client())
	r.district = nth%tpccDistricts + 1
	if w.terminals.shared { // the generator stands for the clients of all districts
		r.district = between(r.s, 1, tpccDistricts)
	}
	switch tx.Class() {
	case classNewOrder:
		r.newOrder()
	case classPayment:
		r.payment()
	case classOrderStatus:
		r.orderStatus()
	case classDelivery:
		r.delivery()
	case classStockLevel:
		r.stockLevel()
	default:
		panic("workloads: unknown TPC-C transaction")
	}
	r.endRound()
	tx.roundEnds = r.roundEnds
	return r.ops
}

// endRound makes the following operations wait for the results of those so far.
func (r *janusRequest) endRound() { r.roundEnds = append(r.roundEnds, len(r.ops)) }

// key returns a key of the request's district.
func (r *janusRequest) key(t tpccTable, rest int64) txnproto.Key {
	return tpccKey(r.home, t, r.district, rest)
}

func (r *janusRequest) add(kind txnproto.OpKind, k txnproto.Key, v txnproto.Value) {
	r.ops = append(r.ops, txnproto.Op{Kind: kind, Key: k, Value: v})
}

func (r *janusRequest) read(k txnproto.Key)      { r.add(txnproto.Read, k, 0) }
func (r *janusRequest) increment(k txnproto.Key) { r.add(txnproto.Modify, k, 1) }

// insert adds a row that refers to a counter.
func (r *janusRequest) insert(k, counter txnproto.Key) {
	r.add(txnproto.Insert, k, txnproto.Value(counter))
}

func (r *janusRequest) has(k txnproto.Key) bool {
	return slices.ContainsFunc(r.ops, func(op txnproto.Op) bool { return op.Key == k })
}

func (r *janusRequest) newOrder() {
	if lineOf(r.number, 0) > tpccRestMask {
		panic("workloads: the run ran out of order IDs: want fewer clients or requests")
	}
	nextOrder := r.key(tableDistrict, 0)
	r.increment(nextOrder)
	r.read(tpccKey(r.home, groupWarehouseInfo, 0, 0))
	r.read(r.key(groupCustomerInfo, 1+janusCustomerIDs.draw(r.s)))
	r.insert(r.key(tableOrder, r.number), nextOrder)
	r.insert(r.key(tableNewOrder, r.number), nextOrder)
	lines := between(r.s, janusLeastLines, tpccMostLines)
	for line := int64(1); line <= lines; {
		item := between(r.s, 1, tpccItems)
		catalogue := tpccKey((item-1)%r.w.warehouses, tableItem, 0, item)
		if r.has(catalogue) {
			continue
		}
		stock := tpccKey(r.w.other(r.s, r.home, r.w.remoteLines), tableStock, 0, item)
		r.read(catalogue)
		r.increment(stock)
		r.insert(r.key(tableOrderLine, lineOf(r.number, line)), stock)
		line++
	}
}

func (r *janusRequest) payment() {
	warehouse, district := r.w.other(r.s, r.home, r.w.remotePayments), r.district
	if warehouse != r.home {
		district = between(r.s, 1, tpccDistricts)
	}
	ytd := r.key(groupDistrictYTD, 0)
	r.increment(ytd)
	customer := r.findCustomer(warehouse, district)
	r.read(tpccKey(r.home, groupWarehouseInfo, 0, 0)) // The testbed lists the customer's number among this piece's inputs.
	r.increment(tpccKey(warehouse, tableCustomer, district, customer))
	r.endRound()
	r.insert(tpccKey(between(r.s, 0, r.w.warehouses-1), tableHistory, r.district, r.number), ytd)
}

// findCustomer draws a customer. In 60 of 100 cases it is known by last name, and a read of that index ends the round.
func (r *janusRequest) findCustomer(warehouse, district int64) int64 {
	if between(r.s, 1, 100) > 60 {
		return 1 + janusCustomerIDs.draw(r.s)
	}
	last := lastNamesRun.draw(r.s)
	customer := r.w.population.middleNamesake(last)
	r.read(tpccKey(warehouse, indexLastName, district, nameOf(last, customer)))
	r.endRound()
	return customer
}

func (r *janusRequest) orderStatus() {
	customer := r.findCustomer(r.home, r.district)
	order := firstOrder(customer)
	r.read(r.key(tableCustomer, customer))
	r.read(r.key(tableOrder, order))
	r.endRound()
	for line := range linesAtStart(r.home, r.district, order) {
		r.read(r.key(tableOrderLine, lineOf(order, line+1)))
	}
}

func (r *janusRequest) delivery() {
	order := r.home%tpccOrders + 1
	r.read(r.key(tableNewOrder, tpccDelivered+1))
	r.endRound()
	r.increment(r.key(tableOrder, order))
	for line := range linesAtStart(r.home, r.district, order) {
		r.increment(r.key(tableOrderLine, lineOf(order, line+1)))
	}
	r.endRound()
	r.increment(r.key(tableCustomer, firstCustomer(order)))
}

func (r *janusRequest) stockLevel() {
	r.read(r.key(tableDistrict, 0))
	r.endRound()
	first := len(r.ops)
	// The initially undelivered orders stand for the latest ones. The first of them leaves enough lines to read.
	k := r.key(tableOrderLine, lineOf(between(r.s, tpccDelivered+1, tpccOrders-janusStockLevelLines), 0))
	for range janusStockLevelLines {
		k, _ = r.w.From(k + 1)
		r.read(k)
	}
	r.endRound()
	for _, line := range r.ops[first:] {
		if stock := tpccKey(r.home, tableStock, 0, initialItem(line.Key)); !r.has(stock) {
			r.read(stock)
		}
	}
}
