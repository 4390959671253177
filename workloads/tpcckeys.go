package workloads

import (
	"fmt"
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// The keys of TPC-C's rows. All rows of a warehouse follow each other, table by table and
// district by district:
//
//	warehouse │ table │ district │ what tells the table's rows apart
//	  20 bits │     4 │        4 │ 36
//
// An index is a table of its own, with a row for each row that it leads to.
type tpccTable uint8

const (
	tableWarehouse tpccTable = iota
	tableDistrict
	tableCustomer  // by customer
	indexLastName  // by last name, then by customer: first names are in the order of their numbers
	tableStock     // by item; of no district, as is the next
	tableItem      // by item: the table is only read, and each warehouse has a copy
	tableOrder     // by order
	tableNewOrder  // by order
	tableOrderLine // by order, then by line
	indexOrders    // by customer, then by order, the newest first
	tableHistory   // by a number that nobody else uses

	// These have rows only under conflicts=columns; see columnGroups.
	groupWarehouseInfo
	groupDistrictYTD
	groupCustomerInfo // by customer
	tpccTables
)

// The numbers of the standard (clause 1.2.1, and 4.3.3 for what there is at the start).
const (
	tpccDistricts      = 10
	tpccCustomers      = 3000 // of a district
	tpccItems          = 100_000
	tpccOrders         = 3000  // of a district, at the start
	tpccDelivered      = 2100  // of these
	tpccInitialPayment = 10_00 // cents, by each customer
	tpccLastNames      = 1000
	tpccLeastLines     = 5
	tpccMostLines      = 15
	tpccMostOrders     = 1<<24 - 1 // of a district: what keys have room for
	tpccTableBits      = 4
	tpccRestBits       = 36
	tpccLineBits       = 4
	tpccGroupBits      = 2*tpccTableBits + tpccRestBits
	tpccRestMask       = 1<<tpccRestBits - 1
	tpccMostWarehouses = 1 << 19
)

// Districts, customers, items, orders and lines count from 1, as in the standard;
// warehouses from 0.
func tpccKey(warehouse int64, t tpccTable, district, rest int64) txnproto.Key {
	return txnproto.Key(uint64(warehouse)<<tpccGroupBits | uint64(t)<<(tpccTableBits+tpccRestBits) | uint64(district)<<tpccRestBits | uint64(rest))
}

func splitTPCCKey(k txnproto.Key) (warehouse int64, t tpccTable, district, rest int64) {
	return int64(k >> tpccGroupBits), tpccTable(k >> (tpccTableBits + tpccRestBits) & 0xf), int64(k >> tpccRestBits & 0xf), int64(k & tpccRestMask)
}

func lineOf(order, line int64) int64         { return order<<tpccLineBits | line }
func nameOf(last, customer int64) int64      { return last<<12 | customer }
func orderOf(customer, order int64) int64    { return customer<<24 | (tpccMostOrders - order) }
func orderFromIndex(k txnproto.Key) int64    { return tpccMostOrders - int64(k&tpccMostOrders) }
func customerFromIndex(k txnproto.Key) int64 { return int64(k & (1<<12 - 1)) }

// population says which rows there are at the start, and what does not change of them. It
// follows from the keys, so that it takes no memory.
type population struct {
	names [tpccCustomers + 1]int16 // last names, by customer; the same in each district
	index []int64                  // rest of the keys of indexLastName, in order
}

const tpccSeed = 0x7470632d63 // of what is random at the start

func newPopulation() *population {
	p := &population{}
	s := rng.StreamOf(tpccSeed, 0)
	for c := int64(1); c <= tpccCustomers; c++ {
		p.names[c] = int16(c - 1)
		if c > tpccLastNames {
			p.names[c] = int16(lastNamesLoad.draw(&s))
		}
		p.index = append(p.index, nameOf(int64(p.names[c]), c))
	}
	slices.Sort(p.index)
	return p
}

// middleNamesake returns the customer that a search by last name selects (clause 2.5.2.2).
func (p *population) middleNamesake(last int64) int64 {
	first, _ := slices.BinarySearch(p.index, nameOf(last, 0))
	end, _ := slices.BinarySearch(p.index, nameOf(last+1, 0))
	return customerFromIndex(txnproto.Key(p.index[(first+end-1)/2]))
}

// drawn is a number from least to most that belongs to a key.
func drawn(k txnproto.Key, what uint64, least, most int64) int64 {
	return least + int64(rng.Hash(tpccSeed+what, uint64(k))%uint64(most-least+1))
}

// At the start, customer c of a district has placed the order firstOrder(c), and each order
// one customer: a fixed shuffle in place of the random one.
const shuffle, unshuffle = 1789, 109 // their product leaves 1 when divided by 3000

func firstCustomer(order int64) int64 { return (order*shuffle)%tpccCustomers + 1 }
func firstOrder(customer int64) int64 {
	if o := (customer - 1) * unshuffle % tpccCustomers; o > 0 {
		return o
	}
	return tpccOrders
}

// linesAtStart is how many lines an order of the start has.
func linesAtStart(warehouse, district, order int64) int64 {
	return drawn(tpccKey(warehouse, tableOrder, district, order), 1, tpccLeastLines, tpccMostLines)
}

// From implements txnproto.Sparse.
func (w *tpcc) From(k txnproto.Key) (txnproto.Key, bool) {
	warehouse, t, district, rest := splitTPCCKey(k)
	for ; warehouse < w.warehouses; warehouse, t = warehouse+1, 0 {
		for ; t < w.groups.tables; t, district = t+1, 0 {
			for ; district <= tpccDistricts; district, rest = district+1, 0 {
				if next, ok := w.population.next(warehouse, t, district, rest); ok {
					return tpccKey(warehouse, t, district, next), true
				}
			}
			rest = 0
		}
	}
	return 0, false
}

// next returns the first row from rest on that a district has in a table at the start.
// Tables that know no districts have their rows in district 0.
func (p *population) next(warehouse int64, t tpccTable, district, rest int64) (int64, bool) {
	if of := t == tableWarehouse || t == groupWarehouseInfo || t == tableStock || t == tableItem; of != (district == 0) {
		return 0, false
	}
	among := func(least, most int64) (int64, bool) { return max(rest, least), rest <= most }
	switch t {
	case tableWarehouse, tableDistrict, groupWarehouseInfo, groupDistrictYTD:
		return among(0, 0)
	case tableCustomer, tableHistory, groupCustomerInfo:
		return among(1, tpccCustomers)
	case tableStock, tableItem:
		return among(1, tpccItems)
	case tableOrder:
		return among(1, tpccOrders)
	case tableNewOrder:
		return among(tpccDelivered+1, tpccOrders)
	case indexLastName:
		at, _ := slices.BinarySearch(p.index, rest)
		if at == len(p.index) {
			return 0, false
		}
		return p.index[at], true
	case tableOrderLine:
		order, line := max(rest>>tpccLineBits, 1), rest&(1<<tpccLineBits-1)
		if rest>>tpccLineBits >= 1 && order <= tpccOrders && line > linesAtStart(warehouse, district, order) {
			order, line = order+1, 0
		} else if rest>>tpccLineBits < 1 {
			line = 0
		}
		return lineOf(order, max(line, 1)), order <= tpccOrders
	case indexOrders:
		customer := max(rest>>24, 1)
		if rest > orderOf(customer, firstOrder(min(customer, tpccCustomers))) {
			customer++
		}
		if customer > tpccCustomers {
			return 0, false
		}
		return orderOf(customer, firstOrder(customer)), true
	case tpccTables:
		panic("workloads: invalid TPC-C table")
	default:
		return 0, false
	}
}

// KeyName implements txnproto.KeyNamer.
func (w *tpcc) KeyName(k txnproto.Key) string {
	warehouse, t, district, rest := splitTPCCKey(k)
	in := fmt.Sprintf("warehouse %d", warehouse+1)
	if district > 0 {
		in = fmt.Sprintf("district %d.%d", warehouse+1, district)
	}
	switch t {
	case tableWarehouse, tableDistrict:
		return in
	case tableCustomer:
		return fmt.Sprintf("customer %d of %s", rest, in)
	case indexLastName:
		return fmt.Sprintf("last name of customer %d of %s", customerFromIndex(k), in)
	case tableStock:
		return fmt.Sprintf("stock of item %d in %s", rest, in)
	case tableItem:
		return fmt.Sprintf("item %d", rest)
	case tableOrder:
		return fmt.Sprintf("order %d of %s", rest, in)
	case tableNewOrder:
		return fmt.Sprintf("new order %d of %s", rest, in)
	case tableOrderLine:
		return fmt.Sprintf("line %d of order %d of %s", rest&(1<<tpccLineBits-1), rest>>tpccLineBits, in)
	case indexOrders:
		return fmt.Sprintf("index of order %d of %s", orderFromIndex(k), in)
	case tableHistory:
		return fmt.Sprintf("payment %d in %s", rest, in)
	case groupWarehouseInfo:
		return "W_TAX of " + in
	case groupDistrictYTD:
		return "D_YTD of " + in
	case groupCustomerInfo:
		return fmt.Sprintf("C_DISCOUNT of customer %d of %s", rest, in)
	case tpccTables:
		panic("workloads: invalid TPC-C table")
	default:
		return fmt.Sprintf("key %d", k)
	}
}
