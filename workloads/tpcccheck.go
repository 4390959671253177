package workloads

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
)

// consistent checks the consistency conditions of clause 3.3.2. They hold in the initial
// database, so it audits only the districts that an inserted or deleted row refers to, and
// their warehouses. Condition 11 (ORDER has 2,100 rows more than NEW-ORDER) holds only until
// the first Delivery, and is not checked.
//
// Within a district, it reads only the orders and customers that the run has changed or that a
// changed row refers to. Its time is therefore proportional to the number of changed rows.
func (w *tpcc) consistent(final txnproto.View) error {
	a := &tpccAudit{w: w, final: final, changed: changesIn(final), byPlace: map[place]*districtBooks{}}
	final.Deleted(a.deleted)
	final.Inserted(a.inserted)
	checked := map[int64]bool{}
	for _, d := range a.districts {
		a.checkOrders(d)
		a.checkCustomers(d)
		if !checked[d.warehouse] {
			checked[d.warehouse] = true
			a.checkWarehouse(d.warehouse)
		}
	}
	if len(a.broken) > 0 {
		slices.Sort(a.broken)
		return fmt.Errorf("%w. Violated conditions: %s", a.err, strings.Trim(fmt.Sprint(a.broken), "[]"))
	}
	return a.err
}

// place is a district, or a customer in one.
type place struct{ warehouse, district, customer int64 }

func (p place) String() string {
	s := fmt.Sprintf("warehouse %d", p.warehouse+1)
	if p.district > 0 {
		s += fmt.Sprintf(", district %d", p.district)
	}
	if p.customer > 0 {
		s += fmt.Sprintf(", customer %d", p.customer)
	}
	return s
}

// tpccAudit is the state of one consistency check.
type tpccAudit struct {
	w         *tpcc
	final     txnproto.View
	changed   changeSet
	err       error // the first violation
	broken    []int // the violated conditions
	districts []*districtBooks
	byPlace   map[place]*districtBooks
}

// districtBooks sums up what a run has added to a district.
type districtBooks struct {
	place
	entered   []int64 // the new order numbers in ORDER, NEW-ORDER and ORDER-LINE, with duplicates
	paid      int64   // sum(H_AMOUNT)
	customers map[int64]customerBooks
}

// customerBooks sums up what a run has added to a customer.
type customerBooks struct {
	paid       int64 // sum(H_AMOUNT)
	payments   int64 // rows in HISTORY
	delivered  int64 // sum(OL_AMOUNT) of delivered lines
	deliveries int64 // the orders that have a carrier
}

// fail records a violation of a numbered condition.
func (a *tpccAudit) fail(condition int, of place, format string, args ...any) {
	if a.err == nil {
		a.err = fmt.Errorf("TPC-C consistency condition %d: %v: %s", condition, of, fmt.Sprintf(format, args...))
	}
	if !slices.Contains(a.broken, condition) {
		a.broken = append(a.broken, condition)
	}
}

// corrupt records a state that no serial execution produces, but no condition describes.
func (a *tpccAudit) corrupt(of place, format string, args ...any) {
	if a.err == nil {
		a.err = fmt.Errorf("TPC-C: %v: %s", of, fmt.Sprintf(format, args...))
	}
}

func (a *tpccAudit) district(warehouse, district int64) *districtBooks {
	p := place{warehouse, district, 0}
	d := a.byPlace[p]
	if d == nil {
		d = &districtBooks{place: p, customers: map[int64]customerBooks{}}
		a.byPlace[p] = d
		a.districts = append(a.districts, d)
	}
	return d
}

// row returns the final state of a row of p's warehouse and district.
func (a *tpccAudit) row(p place, t tpccTable, rest int64) txnproto.Row {
	return a.final.Get(tpccKey(p.warehouse, t, p.district, rest))
}

func (a *tpccAudit) deleted(k txnproto.Key) {
	warehouse, t, district, _ := splitTPCCKey(k)
	if t != tableNewOrder {
		a.corrupt(place{warehouse, district, 0}, "%s is missing, but no transaction deletes it", a.w.KeyName(k))
		return
	}
	a.district(warehouse, district)
}

func (a *tpccAudit) inserted(r txnproto.Row) {
	warehouse, t, district, order := splitTPCCKey(r.Key)
	if t == tableOrderLine {
		order >>= tpccLineBits
	}
	switch {
	case t == tableHistory:
		h := a.w.history.unpack(r.Value)
		a.district(warehouse, district).paid += h[historyAmount]
		customers := a.district(h[historyWarehouse], h[historyDistrict]).customers
		c := customers[h[historyCustomer]]
		c.paid += h[historyAmount]
		c.payments++
		customers[h[historyCustomer]] = c
	case (t == tableOrder || t == tableNewOrder || t == tableOrderLine) && order > tpccOrders:
		d := a.district(warehouse, district)
		d.entered = append(d.entered, order)
	case t != indexOrders:
		a.corrupt(place{warehouse, district, 0}, "key %d exists, but no transaction inserts it", r.Key)
	}
}

// appendChanged appends the number of each order or customer from first to last that has a changed
// row in table t of district p.
func (a *tpccAudit) appendChanged(ids []int64, p place, t tpccTable, first, last int64) []int64 {
	changed := a.changed
	if p.warehouse >= a.w.warehouses || p.district < 1 || p.district > tpccDistricts {
		changed = changeSet{} // A corrupt row refers to this district. It has no consistent initial state.
	}
	shift := 0
	if t == tableOrderLine {
		shift = tpccLineBits
	}
	for k := range changed.within(tpccKey(p.warehouse, t, p.district, first<<shift), tpccKey(p.warehouse, t, p.district, (last+1)<<shift)) {
		ids = append(ids, int64(k&tpccRestMask)>>shift)
	}
	return ids
}

// changedOrders returns the sorted numbers of a district's new orders, and of its initially undelivered orders that
// have a changed row.
func (a *tpccAudit) changedOrders(d *districtBooks) []int64 {
	ids := slices.Clone(d.entered)
	for _, t := range []tpccTable{tableOrder, tableNewOrder, tableOrderLine} {
		ids = a.appendChanged(ids, d.place, t, tpccDelivered+1, tpccOrders)
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// orderTotals holds the aggregates of conditions 2 to 4. A district's orders are added in ascending order.
type orderTotals struct {
	maxOrder                  int64 // max(O_ID)
	minNew, maxNew, newOrders int64 // min(NO_O_ID), max(NO_O_ID) and the rows in NEW-ORDER
	surplusLines              int64 // the rows in ORDER-LINE minus sum(O_OL_CNT)
}

// addNew adds the NEW-ORDER rows from first to last.
func (t *orderTotals) addNew(first, last int64) {
	t.minNew, t.maxNew = cmp.Or(t.minNew, first), last
	t.newOrders += last - first + 1
}

// checkOrders checks conditions 2 to 7. It skips the orders that were delivered before the run.
func (a *tpccAudit) checkOrders(d *districtBooks) {
	var t orderTotals
	previous := int64(tpccDelivered)
	for _, id := range a.changedOrders(d) {
		a.checkUnchangedOrders(d, previous+1, id-1, &t)
		a.checkOrder(d, id, &t)
		previous = id
	}
	a.checkUnchangedOrders(d, previous+1, tpccOrders, &t)

	next := a.w.district.unpack(a.row(d.place, tableDistrict, 0).Value)[districtNextOrder]
	if next-1 != t.maxOrder || t.newOrders > 0 && next-1 != t.maxNew {
		a.fail(2, d.place, "D_NEXT_O_ID is %d, max(O_ID) is %d and max(NO_O_ID) is %d", next, t.maxOrder, t.maxNew)
	}
	if t.newOrders > 0 && t.maxNew-t.minNew+1 != t.newOrders {
		a.fail(3, d.place, "NEW-ORDER has %d rows for orders %d to %d", t.newOrders, t.minNew, t.maxNew)
	}
	if t.surplusLines != 0 {
		a.fail(4, d.place, "the row count of ORDER-LINE differs from sum(O_OL_CNT) by %+d", t.surplusLines)
	}
}

// checkUnchangedOrders adds the orders from first to last to t, without reading them. They are in their initial
// state: an order up to tpccOrders is undelivered, is in NEW-ORDER and has all its lines, and a later one is missing.
func (a *tpccAudit) checkUnchangedOrders(d *districtBooks, first, last int64, t *orderTotals) {
	if lastInitial := min(last, tpccOrders); first <= lastInitial {
		t.addNew(first, lastInitial)
		t.maxOrder = lastInitial
	}
	if missing := max(first, tpccOrders+1); missing <= last {
		a.corrupt(d.place, "order %d is missing", missing)
	}
}

// checkOrder checks conditions 5 to 7 for one order, and adds the order to t.
func (a *tpccAudit) checkOrder(d *districtBooks, id int64, t *orderTotals) {
	isNew := a.row(d.place, tableNewOrder, id).Exists
	if isNew {
		t.addNew(id, id)
	}
	row := a.row(d.place, tableOrder, id)
	if !row.Exists {
		a.corrupt(d.place, "order %d is missing", id)
		t.surplusLines += a.checkLines(d, id, record{})
		return
	}
	t.maxOrder = id
	o := a.w.order.unpack(row.Value)
	if (o[orderCarrier] == 0) != isNew {
		a.fail(5, d.place, "order %d: O_CARRIER_ID is %d: want 0 (null) if and only if the order is in NEW-ORDER", id, o[orderCarrier])
	}
	if lines := a.checkLines(d, id, o); lines != o[orderLines] {
		a.fail(6, d.place, "order %d: O_OL_CNT is %d, but it has %d rows in ORDER-LINE", id, o[orderLines], lines)
		t.surplusLines += lines - o[orderLines]
	}
}

// checkLines checks condition 7 for order o, credits its delivered lines to the customer's
// books, and returns the number of its lines.
func (a *tpccAudit) checkLines(d *districtBooks, id int64, o record) (lines int64) {
	last := int64(tpccMostLines)
	if id <= tpccOrders {
		last = linesAtStart(d.warehouse, d.district, id) // inserted reports any others
	}
	books := d.customers[o[orderCustomer]]
	if o[orderCarrier] != 0 {
		books.deliveries++
	}
	for line := int64(1); line <= last; line++ {
		row := a.row(d.place, tableOrderLine, lineOf(id, line))
		if !row.Exists {
			continue
		}
		lines++
		l := a.w.orderLine.unpack(row.Value)
		if (l[lineDelivered] == 0) != (o[orderCarrier] == 0) {
			a.fail(7, d.place, "order %d, line %d: only one of OL_DELIVERY_D and O_CARRIER_ID is null", id, line)
		}
		if l[lineDelivered] != 0 {
			books.delivered += l[lineAmount]
		}
	}
	d.customers[o[orderCustomer]] = books
	return lines
}

// changedCustomers returns the sorted numbers of a district's customers whose row has changed, or who have a new
// payment or delivery.
func (a *tpccAudit) changedCustomers(d *districtBooks) []int64 {
	ids := a.appendChanged(nil, d.place, tableCustomer, 1, tpccCustomers)
	for id := range d.customers { // order: sorted below
		if 1 <= id && id <= tpccCustomers {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// checkCustomers checks conditions 10 and 12. Lines delivered before the run have amount 0.
// REQUIRES: checkOrders(d) has run.
func (a *tpccAudit) checkCustomers(d *districtBooks) {
	for _, id := range a.changedCustomers(d) {
		p, b := place{d.warehouse, d.district, id}, d.customers[id]
		c := a.w.customer.unpack(a.row(p, tableCustomer, id).Value)
		if want := b.delivered - (tpccInitialPayment + b.paid); c[customerBalance] != want {
			a.fail(10, p, "%sC_BALANCE is %d cents: want %d (deliveries minus payments)", b.causeOfBalance(c), c[customerBalance], want)
		}
		if got := c[customerBalance] + c[customerYTD]; got != b.delivered {
			a.fail(12, p, "C_BALANCE + C_YTD_PAYMENT is %d cents, but the delivered order lines sum to %d", got, b.delivered)
		}
		if want := 1 + b.payments; c[customerPayments] != want {
			a.corrupt(p, "C_PAYMENT_CNT is %d, but HISTORY has %d rows", c[customerPayments], want)
		}
	}
}

// causeOfBalance begins the description of a wrong balance with its cause, or returns "" if the customer's row does not show it.
func (b customerBooks) causeOfBalance(customer record) string {
	if customer[customerDeliveries] > b.deliveries {
		return "an order was delivered twice, so "
	}
	return ""
}

// checkWarehouse checks conditions 1, 8 and 9.
func (a *tpccAudit) checkWarehouse(warehouse int64) {
	var sumYTD, sumPaid int64
	for district := int64(1); district <= tpccDistricts; district++ {
		p, paid := place{warehouse, district, 0}, int64(tpccCustomers*tpccInitialPayment)
		if d := a.byPlace[p]; d != nil {
			paid += d.paid
		}
		ytd := a.w.district.unpack(a.row(p, a.w.groups.districtYTD, 0).Value)[districtYTD]
		if ytd != paid {
			a.fail(9, p, "D_YTD is %d cents, but the payments sum to %d", ytd, paid)
		}
		sumYTD += ytd
		sumPaid += paid
	}
	p := place{warehouse: warehouse}
	ytd := a.w.warehouse.unpack(a.row(p, tableWarehouse, 0).Value)[warehouseYTD]
	if ytd != sumYTD {
		a.fail(1, p, "W_YTD is %d cents, but its districts' D_YTD sum to %d", ytd, sumYTD)
	}
	if ytd != sumPaid {
		a.fail(8, p, "W_YTD is %d cents, but the payments sum to %d", ytd, sumPaid)
	}
}
