package workloads

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
)

// This file has the oracles for the final checks. They read the initial rows whether or not these have changed.

// fullAudit is a tpccAudit that reads every undelivered order and every customer of a district.
type fullAudit struct{ *tpccAudit }

func fullTPCCCheck(w *tpcc, final txnproto.View) error {
	a := fullAudit{&tpccAudit{w: w, final: final, byPlace: map[place]*districtBooks{}}}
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

// checkOrders checks conditions 2 to 6. It skips the orders that were delivered before the run.
func (a fullAudit) checkOrders(d *districtBooks) {
	lastOrder := slices.Max(append(d.entered, tpccOrders))
	var maxOrder, minNew, maxNew, newOrders, surplusLines int64
	for id := int64(tpccDelivered) + 1; id <= lastOrder; id++ {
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

// checkCustomers checks conditions 10 and 12. Lines delivered before the run have amount 0.
// REQUIRES: checkOrders(d) has run.
func (a fullAudit) checkCustomers(d *districtBooks) {
	for id := int64(1); id <= tpccCustomers; id++ {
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

func fullDBx1000Check(w *dbx1000TPCC, final txnproto.View) error {
	for warehouse := range w.warehouses {
		var sum txnproto.Value
		for district := int64(1); district <= tpccDistricts; district++ {
			sum += final.Get(tpccKey(warehouse, tableDistrict, district, 0)).Value % oneOrder
		}
		if payments := final.Get(tpccKey(warehouse, tableWarehouse, 0, 0)).Value; payments != sum {
			return fmt.Errorf("TPC-C consistency condition 1: %v has %d payments, but its districts have %d", place{warehouse: warehouse}, payments, sum)
		}
	}
	return nil
}

func fullBankCheck(w *bank, final txnproto.View) (err error) {
	var sum, want txnproto.Value
	for k := range txnproto.Key(w.keys) {
		row := final.Get(k)
		switch {
		case !row.Exists:
			return fmt.Errorf("total balance: account %d is missing", k)
		case row.Value < 0:
			return fmt.Errorf("negative balance: account %d has %d", k, row.Value)
		}
		sum += row.Value
		want += w.Initial(k)
	}
	if sum != want {
		return fmt.Errorf("total balance: the balances sum to %d, expected %d", sum, want)
	}
	final.Inserted(func(r txnproto.Row) {
		err = fmt.Errorf("total balance: account %d exists, but no transaction inserts it", r.Key)
	})
	return err
}

func fullQueueCheck(w *queue, final txnproto.View) (err error) {
	for k := range txnproto.Key(w.jobs) {
		switch row := final.Get(k); {
		case !row.Exists:
			return fmt.Errorf("job queue: job %d is missing", k)
		case row.Value < 0 || row.Value > 1:
			return fmt.Errorf("job queue: job %d ran %d times", k, row.Value)
		}
	}
	final.Inserted(func(txnproto.Row) { err = errors.New("job queue: found a job that was never enqueued") })
	return err
}

// fullCheck runs the oracle for w.
func fullCheck(w txnproto.Workload, final txnproto.View) error {
	switch w := w.(type) {
	case *tpcc:
		return fullTPCCCheck(w, final)
	case *dbx1000TPCC:
		return fullDBx1000Check(w, final)
	case *bank:
		return fullBankCheck(w, final)
	case *queue:
		return fullQueueCheck(w, final)
	default:
		panic(fmt.Sprintf("no oracle for %T", w))
	}
}
