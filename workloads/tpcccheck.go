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
func (w *tpcc) consistent(final txnproto.View) error {
	a := &tpccAudit{w: w, final: final, byPlace: map[place]*districtBooks{}}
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
	err       error // the first violation
	broken    []int // the violated conditions
	districts []*districtBooks
	byPlace   map[place]*districtBooks
}

// districtBooks sums up what a run has added to a district.
type districtBooks struct {
	place
	lastOrder int64 // highest order number in ORDER, NEW-ORDER or ORDER-LINE
	paid      int64 // sum(H_AMOUNT)
	customers map[int64]customerBooks
}

// customerBooks sums up what a run has added to a customer.
type customerBooks struct {
	paid      int64 // sum(H_AMOUNT)
	payments  int64 // rows in HISTORY
	delivered int64 // sum(OL_AMOUNT) of delivered lines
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
		d = &districtBooks{place: p, lastOrder: tpccOrders, customers: map[int64]customerBooks{}}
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
		d.lastOrder = max(d.lastOrder, order)
	case t != indexOrders:
		a.corrupt(place{warehouse, district, 0}, "key %d exists, but no transaction inserts it", r.Key)
	}
}

// checkOrders checks conditions 2 to 6. It skips the orders that were delivered before the run.
func (a *tpccAudit) checkOrders(d *districtBooks) {
	var maxOrder, minNew, maxNew, newOrders, surplusLines int64
	for id := int64(tpccDelivered) + 1; id <= d.lastOrder; id++ {
		isNew := a.row(d.place, tableNewOrder, id).Exists
		if isNew {
			minNew, maxNew = cmp.Or(minNew, id), id
			newOrders++
		}
		row := a.row(d.place, tableOrder, id)
		if !row.Exists {
			a.corrupt(d.place, "order %d is missing", id)
			surplusLines += a.checkLines(d, id, record{})
			continue
		}
		maxOrder = id
		o := a.w.order.unpack(row.Value)
		if (o[orderCarrier] == 0) != isNew {
			a.fail(5, d.place, "order %d: O_CARRIER_ID is %d: want 0 (null) if and only if the order is in NEW-ORDER", id, o[orderCarrier])
		}
		if lines := a.checkLines(d, id, o); lines != o[orderLines] {
			a.fail(6, d.place, "order %d: O_OL_CNT is %d, but it has %d rows in ORDER-LINE", id, o[orderLines], lines)
			surplusLines += lines - o[orderLines]
		}
	}
	next := a.w.district.unpack(a.row(d.place, tableDistrict, 0).Value)[districtNextOrder]
	if next-1 != maxOrder || newOrders > 0 && next-1 != maxNew {
		a.fail(2, d.place, "D_NEXT_O_ID is %d, max(O_ID) is %d and max(NO_O_ID) is %d", next, maxOrder, maxNew)
	}
	if newOrders > 0 && maxNew-minNew+1 != newOrders {
		a.fail(3, d.place, "NEW-ORDER has %d rows for orders %d to %d", newOrders, minNew, maxNew)
	}
	if surplusLines != 0 {
		a.fail(4, d.place, "the row count of ORDER-LINE differs from sum(O_OL_CNT) by %+d", surplusLines)
	}
}

// checkLines checks condition 7 for order o, credits its delivered lines to the customer's
// books, and returns the number of its lines.
func (a *tpccAudit) checkLines(d *districtBooks, id int64, o record) (lines int64) {
	last := int64(tpccMostLines)
	if id <= tpccOrders {
		last = linesAtStart(d.warehouse, d.district, id) // inserted reports any others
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
			c := d.customers[o[orderCustomer]]
			c.delivered += l[lineAmount]
			d.customers[o[orderCustomer]] = c
		}
	}
	return lines
}

// checkCustomers checks conditions 10 and 12. Lines delivered before the run have amount 0.
// REQUIRES: checkOrders(d) has run.
func (a *tpccAudit) checkCustomers(d *districtBooks) {
	for id := int64(1); id <= tpccCustomers; id++ {
		p, b := place{d.warehouse, d.district, id}, d.customers[id]
		c := a.w.customer.unpack(a.row(p, tableCustomer, id).Value)
		if want := b.delivered - (tpccInitialPayment + b.paid); c[customerBalance] != want {
			a.fail(10, p, "C_BALANCE is %d cents: want %d (deliveries minus payments)", c[customerBalance], want)
		}
		if got := c[customerBalance] + c[customerYTD]; got != b.delivered {
			a.fail(12, p, "C_BALANCE + C_YTD_PAYMENT is %d cents, but the delivered order lines sum to %d", got, b.delivered)
		}
		if want := 1 + b.payments; c[customerPayments] != want {
			a.corrupt(p, "C_PAYMENT_CNT is %d, but HISTORY has %d rows", c[customerPayments], want)
		}
	}
}

// checkWarehouse checks conditions 1, 8 and 9.
func (a *tpccAudit) checkWarehouse(warehouse int64) {
	var sumYTD, sumPaid int64
	for district := int64(1); district <= tpccDistricts; district++ {
		p, paid := place{warehouse, district, 0}, int64(tpccCustomers*tpccInitialPayment)
		if d := a.byPlace[p]; d != nil {
			paid += d.paid
		}
		ytd := a.w.district.unpack(a.row(p, tableDistrict, 0).Value)[districtYTD]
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
