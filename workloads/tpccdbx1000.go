package workloads

import (
	"fmt"
	"slices"

	"interleave/txnproto"
)

const (
	variantDBx1000, variantBamboo = "dbx1000", "bamboo"

	dbx1000Help = "dbx1000 = only New-Order and Payment, with one operation per row and no inserts or rollbacks, as in DBx1000; " +
		"bamboo = the same, but New-Order updates the district before it reads the customer, and 1% roll back"
)

// dbx1000TPCC is TPC-C as DBx1000 runs it (run_new_order and run_payment in benchmarks/tpcc_txn.cpp of
// github.com/yxymit/DBx1000). It draws the rows of the specification, but:
//
//   - It has only New-Order and Payment, and they insert nothing.
//   - An update is a single operation.
//   - The search for a customer by last name is not under concurrency control.
//   - New-Order drops repeated items, and never rolls back.
//
// No access depends on a value that was read, so each row is reduced to a counter of its updates, which starts at 0.
type dbx1000TPCC struct {
	*tpcc
	// bamboo selects the New-Order of the fork github.com/ScarletGuo/Bamboo-Public, with TPCC_USER_ABORT.
	bamboo bool
}

// oneOrder is what a New-Order adds to its district. The lower bits count the payments.
const oneOrder = 1 << 32

func newDBx1000TPCC(base *tpcc, variant string, mix classWeights) (txnproto.Workload, error) {
	for class := classOrderStatus; class <= classStockLevel; class++ {
		if mix[class] > 0 {
			return nil, clashf([]string{variantName, transactionsName}, "variant is %s, which has no %s: want transactions with only new-order and payment, such as new-order=1,payment=1",
				variant, tpccNames[class])
		}
	}
	w := &dbx1000TPCC{base, variant == variantBamboo}
	w.Body, w.Holds = w.run, w.consistent
	return w, nil
}

// Initial implements txnproto.Workload.
func (w *dbx1000TPCC) Initial(txnproto.Key) txnproto.Value { return 0 }

func (w *dbx1000TPCC) run(tx *Tx) error {
	from := w.siteOf(tx)
	if tx.Class() == classNewOrder {
		return w.newOrder(tx, from)
	}
	w.payment(tx, from)
	return nil
}

func (w *dbx1000TPCC) newOrder(tx *Tx, from site) error {
	s, home := tx.Rand(), from.warehouse
	district := from.district(s)
	ops := append(make([]txnproto.Op, 0, 3+2*tpccMostLines),
		txnproto.Op{Kind: txnproto.Read, Key: tpccKey(home, w.groups.warehouseInfo, 0, 0)},
		txnproto.Op{Kind: txnproto.Read, Key: tpccKey(home, w.groups.customerInfo, district, customerIDs.draw(s))},
		txnproto.Op{Kind: txnproto.Modify, Key: tpccKey(home, tableDistrict, district, 0), Value: oneOrder},
	)
	lines := between(s, tpccLeastLines, tpccMostLines)
	var outcome error
	if w.bamboo {
		ops[1], ops[2] = ops[2], ops[1]
		if between(s, 1, 100) == 1 { // the last item does not exist
			lines, outcome = lines-1, ErrRollback
		}
	}
	for range lines {
		item, supplier := itemIDs.draw(s), w.other(s, home, w.remoteLines)
		key := tpccKey(home, tableItem, 0, item)
		if !slices.ContainsFunc(ops, func(op txnproto.Op) bool { return op.Key == key }) {
			ops = append(ops, txnproto.Op{Kind: txnproto.Read, Key: key}, increment(tpccKey(supplier, tableStock, 0, item)))
		}
	}
	tx.Each(ops...)
	return outcome
}

func (w *dbx1000TPCC) payment(tx *Tx, from site) {
	s, home := tx.Rand(), from.warehouse
	district := from.district(s)
	customerWarehouse, customerDistrict := home, district
	if s.Float64() < w.remotePayments {
		customerWarehouse, customerDistrict = w.other(s, home, 1), from.district(s)
	}
	customer := customerIDs.draw(s)
	if between(s, 1, 100) <= 60 {
		customer = w.population.middleNamesake(lastNamesRun.draw(s))
	}
	tx.Each(
		increment(tpccKey(home, tableWarehouse, 0, 0)),
		increment(tpccKey(home, w.groups.districtYTD, district, 0)),
		increment(tpccKey(customerWarehouse, tableCustomer, customerDistrict, customer)),
	)
}

func increment(k txnproto.Key) txnproto.Op {
	return txnproto.Op{Kind: txnproto.Modify, Key: k, Value: 1}
}

// consistent checks the counterpart of consistency condition 1: a warehouse has as many payments as its districts.
// The other conditions concern rows that are not inserted. It skips the warehouses in which no row has changed.
func (w *dbx1000TPCC) consistent(final txnproto.View) error {
	changed := changesIn(final)
	for k, ok := changed.from(0); ok && uint64(k) < w.InitialKeys(); {
		warehouse, _, _, _ := splitTPCCKey(k)
		var sum txnproto.Value
		for district := int64(1); district <= tpccDistricts; district++ {
			sum += final.Get(tpccKey(warehouse, w.groups.districtYTD, district, 0)).Value % oneOrder
		}
		if payments := final.Get(tpccKey(warehouse, tableWarehouse, 0, 0)).Value; payments != sum {
			return fmt.Errorf("TPC-C consistency condition 1: %v has %d payments, but its districts have %d", place{warehouse: warehouse}, payments, sum)
		}
		k, ok = changed.from(tpccKey(warehouse+1, tableWarehouse, 0, 0))
	}
	return nil
}
