package workloads

import (
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// The transactions of TPC-C, each as its clause describes it. What a comment quotes in
// capitals are the columns of the standard.

func (w *tpcc) run(tx *Tx) error {
	from := w.siteOf(tx)
	switch tx.Class() {
	case classNewOrder:
		return w.newOrder(tx, from)
	case classPayment:
		w.payment(tx, from)
	case classOrderStatus:
		w.orderStatus(tx, from)
	case classDelivery:
		return w.delivery(tx, from)
	case classStockLevel:
		w.stockLevel(tx, from)
	default:
		panic("workloads: unknown TPC-C transaction")
	}
	return nil
}

// orderedItem is what a customer wants on one line.
type orderedItem struct{ item, supplier, quantity int64 }

// newOrder enters an order (clause 2.4). One of a hundred has an item that does not exist,
// and rolls back.
func (w *tpcc) newOrder(tx *Tx, from site) error {
	s, home := tx.Rand(), from.warehouse
	district, customer := from.district(s), customerIDs.draw(s)
	items := make([]orderedItem, between(s, tpccLeastLines, tpccMostLines))
	for i := range items {
		items[i] = orderedItem{itemIDs.draw(s), w.other(s, home, w.remoteLines), between(s, 1, 10)}
	}
	if between(s, 1, 100) == 1 {
		items[len(items)-1].item = tpccItems + 1
	}

	if tx.Together() {
		w.fetchOrder(tx, home, district, customer, items)
	}
	tx.Read(tpccKey(home, w.groups.warehouseInfo, 0, 0))              // W_TAX
	tx.Read(tpccKey(home, w.groups.customerInfo, district, customer)) // C_DISCOUNT, C_LAST, C_CREDIT
	at := tpccKey(home, tableDistrict, district, 0)
	d := w.district.unpack(tx.ReadForUpdate(at).Value) // D_TAX, D_NEXT_O_ID
	order := d[districtNextOrder]
	if order > tpccMostOrders {
		panic("workloads: a district ran out of order IDs: want more warehouses or fewer requests")
	}
	d[districtNextOrder]++
	tx.Write(at, w.district.pack(d))

	tx.Insert(tpccKey(home, tableOrder, district, order), w.order.pack(record{orderCustomer: customer, orderLines: int64(len(items))}))
	tx.Insert(tpccKey(home, indexOrders, district, orderOf(customer, order)), 0)
	tx.Insert(tpccKey(home, tableNewOrder, district, order), 0)
	for i, x := range items {
		if !tx.Read(tpccKey(home, tableItem, 0, x.item)).Exists { // I_PRICE, I_NAME
			return ErrRollback
		}
		w.takeFromStock(tx, home, x)
		tx.Insert(tpccKey(home, tableOrderLine, district, lineOf(order, int64(i)+1)), w.orderLine.pack(record{
			lineItem: x.item, lineSupplier: x.supplier, lineQuantity: x.quantity, lineAmount: x.quantity * price(x.item),
		}))
	}
	return nil
}

// fetchOrder reads ahead what an order is about: none of it depends on another row.
func (w *tpcc) fetchOrder(tx *Tx, home, district, customer int64, items []orderedItem) {
	ops := []txnproto.Op{
		{Kind: txnproto.Read, Key: tpccKey(home, w.groups.warehouseInfo, 0, 0)},
		{Kind: txnproto.Read, Key: tpccKey(home, w.groups.customerInfo, district, customer)},
		{Kind: txnproto.ReadForUpdate, Key: tpccKey(home, tableDistrict, district, 0)},
	}
	for _, x := range items {
		ops = append(ops, txnproto.Op{Kind: txnproto.Read, Key: tpccKey(home, tableItem, 0, x.item)})
		if x.item <= tpccItems {
			ops = append(ops, txnproto.Op{Kind: txnproto.ReadForUpdate, Key: tpccKey(x.supplier, tableStock, 0, x.item)})
		}
	}
	tx.Fetch(ops...)
}

// takeFromStock updates S_QUANTITY, S_YTD, S_ORDER_CNT and S_REMOTE_CNT.
func (w *tpcc) takeFromStock(tx *Tx, home int64, x orderedItem) {
	at := tpccKey(x.supplier, tableStock, 0, x.item)
	s := w.stock.unpack(tx.ReadForUpdate(at).Value)
	if s[stockQuantity] -= x.quantity; s[stockQuantity] < 10 {
		s[stockQuantity] += 91
	}
	s[stockYTD] += x.quantity
	s[stockOrders]++
	if x.supplier != home {
		s[stockRemote]++
	}
	tx.Write(at, w.stock.pack(s))
}

// payment books a customer's payment (clause 2.5).
func (w *tpcc) payment(tx *Tx, from site) {
	s, home := tx.Rand(), from.warehouse
	district, amount := from.district(s), between(s, 1_00, 5000_00)
	warehouse, of := w.other(s, home, w.remotePayments), district
	// With one warehouse, BenchBase still draws another district for the payments that would be remote.
	if warehouse != home || w.benchBase != nil && w.warehouses == 1 && s.Float64() < w.remotePayments {
		of = between(s, 1, tpccDistricts)
	}

	at := tpccKey(home, tableWarehouse, 0, 0)
	wh := w.warehouse.unpack(tx.ReadForUpdate(at).Value)
	wh[warehouseYTD] += amount
	tx.Write(at, w.warehouse.pack(wh))

	at = tpccKey(home, w.groups.districtYTD, district, 0)
	d := w.district.unpack(tx.ReadForUpdate(at).Value)
	d[districtYTD] += amount
	tx.Write(at, w.district.pack(d))

	customer := w.selectCustomer(tx, warehouse, of)
	at = tpccKey(warehouse, tableCustomer, of, customer)
	c := w.customer.unpack(tx.ReadForUpdate(at).Value)
	c[customerBalance] -= amount
	c[customerYTD] += amount
	c[customerPayments]++
	tx.Write(at, w.customer.pack(c))

	tx.Insert(tpccKey(home, tableHistory, district, w.numberOf(tx)), w.history.pack(record{amount, warehouse, of, customer}))
}

// numberOf returns a number that identifies a request, and is above those of the initial payments and orders.
func (w *tpcc) numberOf(tx *Tx) int64 {
	return max(tpccCustomers, tpccOrders) + 1 + int64(tx.Number())*int64(w.clients) + int64(tx.Client())
}

// orderStatus looks up a customer's last order (clause 2.6).
func (w *tpcc) orderStatus(tx *Tx, from site) {
	home, district := from.warehouse, from.district(tx.Rand())
	customer := w.selectCustomer(tx, home, district)
	tx.Read(tpccKey(home, tableCustomer, district, customer))
	last, ok := tx.First(tpccKey(home, indexOrders, district, customer<<24), tpccKey(home, indexOrders, district, (customer+1)<<24))
	if !ok {
		panic("workloads: a customer without an order")
	}
	order := orderFromIndex(last.Key)
	tx.Read(tpccKey(home, tableOrder, district, order))
	tx.Scan(tpccKey(home, tableOrderLine, district, lineOf(order, 0)), tpccKey(home, tableOrderLine, district, lineOf(order+1, 0)))
}

// delivery delivers the oldest order that is waiting in each district (clause 2.7), all in one
// transaction.
func (w *tpcc) delivery(tx *Tx, from site) error {
	home, carrier := from.warehouse, between(tx.Rand(), 1, 10)
	if from.delivers == 0 { // A request without operations would take no time. Nothing writes this row.
		tx.Read(tpccKey(home, tableItem, 0, 1))
	}
	for district := int64(1); district <= from.delivers; district++ {
		oldest, ok := tx.First(w.newOrdersFrom(home, district), tpccKey(home, tableNewOrder, district+1, 0))
		if !ok {
			continue // the standard has it so
		}
		tx.Delete(oldest.Key)
		order := int64(oldest.Key & tpccRestMask)

		at := tpccKey(home, tableOrder, district, order)
		o := w.order.unpack(tx.ReadForUpdate(at).Value)
		if w.benchBase != nil && o[orderCarrier] != 0 {
			return ErrRollback // BenchBase finds that a concurrent Delivery has deleted the NEW-ORDER row
		}
		o[orderCarrier] = carrier
		tx.Write(at, w.order.pack(o))

		amount := w.deliverLines(tx, home, district, order)
		at = tpccKey(home, tableCustomer, district, o[orderCustomer])
		c := w.customer.unpack(tx.ReadForUpdate(at).Value)
		c[customerBalance] += amount
		c[customerDeliveries]++
		tx.Write(at, w.customer.pack(c))
	}
	return nil
}

// deliverLines sets OL_DELIVERY_D and returns the sum of OL_AMOUNT.
func (w *tpcc) deliverLines(tx *Tx, home, district, order int64) (amount int64) {
	lines := tx.Scan(tpccKey(home, tableOrderLine, district, lineOf(order, 0)), tpccKey(home, tableOrderLine, district, lineOf(order+1, 0)))
	tx.ops = tx.ops[:0]
	for _, row := range lines {
		if !row.Exists {
			continue
		}
		l := w.orderLine.unpack(row.Value)
		amount += l[lineAmount]
		l[lineDelivered] = 1
		tx.ops = append(tx.ops, txnproto.Op{Kind: txnproto.Write, Key: row.Key, Value: w.orderLine.pack(l)})
	}
	tx.Do(tx.ops...)
	return amount
}

// stockLevel counts the items of a district's last twenty orders of which little is left
// (clause 2.8). The standard asks for a district that belongs to the terminal.
func (w *tpcc) stockLevel(tx *Tx, from site) {
	home := from.warehouse
	_, nth := w.terminal(tx.Client())
	district, threshold := nth%tpccDistricts+1, between(tx.Rand(), 10, 20)
	if w.terminals.shared || w.benchBase != nil { // the generator has several districts
		district = from.district(tx.Rand())
	}
	next := w.district.unpack(tx.Read(tpccKey(home, tableDistrict, district, 0)).Value)[districtNextOrder]
	lines := tx.Scan(tpccKey(home, tableOrderLine, district, lineOf(next-20, 0)), tpccKey(home, tableOrderLine, district, lineOf(next, 0)))
	items := make([]int64, 0, len(lines))
	for _, row := range lines {
		if row.Exists {
			items = append(items, w.orderLine.unpack(row.Value)[lineItem])
		}
	}
	slices.Sort(items)
	tx.ops = tx.ops[:0]
	for _, item := range slices.Compact(items) {
		tx.ops = append(tx.ops, txnproto.Op{Kind: txnproto.Read, Key: tpccKey(home, tableStock, 0, item)})
	}
	low := 0
	for _, row := range tx.Do(tx.ops...) {
		if w.stock.unpack(row.Value)[stockQuantity] < threshold {
			low++ // what the terminal shows
		}
	}
}

// selectCustomer draws a customer: 60 of 100 are known by their last name, and of those who
// share it the middle one is meant (clauses 2.5.1.2 and 2.6.1.2).
func (w *tpcc) selectCustomer(tx *Tx, warehouse, district int64) int64 {
	s := tx.Rand()
	if between(s, 1, 100) > 60 {
		return customerIDs.draw(s)
	}
	last := lastNamesRun.draw(s)
	namesakes := tx.Scan(tpccKey(warehouse, indexLastName, district, nameOf(last, 0)), tpccKey(warehouse, indexLastName, district, nameOf(last+1, 0)))
	return customerFromIndex(namesakes[(len(namesakes)-1)/2].Key)
}

// other is another warehouse than home with the probability share, else home.
func (w *tpcc) other(s *rng.Stream, home int64, share float64) int64 {
	if w.warehouses == 1 || s.Float64() >= share {
		return home
	}
	return (home + between(s, 1, w.warehouses-1)) % w.warehouses
}

// tpccDecidesKeys reports whether a transaction derives keys from the result of op.
func tpccDecidesKeys(tx *Tx, op *txnproto.Op) bool {
	switch _, table, _, _ := splitTPCCKey(op.Key); table {
	case tableWarehouse, tableCustomer, tableItem, tableStock, groupWarehouseInfo, groupDistrictYTD, groupCustomerInfo:
		return false
	case tableDistrict: // D_NEXT_O_ID
		return tx.Class() != classPayment
	case tableOrder: // O_C_ID
		return tx.Class() == classDelivery
	case tableOrderLine: // the lines to deliver, or their items
		return op.Kind == txnproto.Scan && tx.Class() != classOrderStatus
	default: // an index, or the queue of new orders
		return true
	}
}
