package workloads

import (
	"time"

	"interleave/internal/base/param"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

var tpccInfo = Info{
	Name: "tpcc",
	Help: "the TPC-C order-entry benchmark, checked against its consistency conditions",
	Params: []txnproto.Param{
		{Name: "warehouses", Kind: txnproto.ParamInt, Default: "4", Min: 1, Max: tpccMostWarehouses, Alternatives: []string{"1", "16"}, Help: "number of warehouses; each has 10 districts, 30,000 customers and 100,000 stock rows on one shard"},
		transactionsParam(tpccMix, ""),
		{
			Name: "remote-lines", Kind: txnproto.ParamFloat, Default: "0.01", Min: 0, Max: 1, Alternatives: []string{"0", "0.1"},
			Help:  "fraction of order lines supplied by a remote warehouse",
			Needs: []*txnproto.ParamNeed{param.Not("warehouses", "1"), needsTransaction(tpccNames, classNewOrder)},
		},
		{
			Name: "remote-payments", Kind: txnproto.ParamFloat, Default: "0.15", Min: 0, Max: 1,
			Help:  "fraction of payments by a customer of a remote warehouse",
			Needs: []*txnproto.ParamNeed{param.Not("warehouses", "1"), needsTransaction(tpccNames, classPayment)},
		},
		{Name: "terminals", Kind: txnproto.ParamChoice, Default: "busy", Choices: []string{"busy", "standard"}, Help: "delay between transactions: busy = only the think time; standard = the keying and think times of clause 5.2.5"},
		conflictsParam,
		valueBytesParam(100),
		variantParam("the terminals of a warehouse divide its districts, as in BenchBase; "+dbx1000Help+"; "+janusHelp, variantDBx1000, variantBamboo, variantJanus),
	},
	make:    newTPCC,
	actions: always(updates | param.Scans | param.InsertsOrDeletes),
}

// The five transactions.
const (
	classNewOrder txnproto.ClassID = iota
	classPayment
	classOrderStatus
	classDelivery
	classStockLevel
)

var tpccNames = []string{"new-order", "payment", "order-status", "delivery", "stock-level"}

// tpccMix are the shares of clause 5.2.3, with what it leaves open given to new orders.
const tpccMix = "new-order=45,payment=43,order-status=4,delivery=4,stock-level=4"

// tpcc is the workload of the standard "TPC Benchmark C", revision 5.11, whose clauses the
// comments name. Its transactions are in tpcctxns.go, its rows in tpcckeys.go.
//
// Columns that only fill space, such as names of streets, are not there; what they weigh is
// value-bytes. Those that never change, such as prices, follow from the key.
type tpcc struct {
	FuncWorkload
	weights        classWeights
	warehouses     int64
	clients        int
	terminals      terminals
	benchBase      *benchBaseTerminals // nil in the standard variant
	groups         columnGroups
	remoteLines    float64
	remotePayments float64
	population     *population
	tpccState
}

// tpccState is what changes during a run. Its phases share it.
type tpccState struct {
	delivered map[place]*frontier // by district, over its NEW-ORDER keys

	warehouse, district, customer, stock, order, orderLine, history *table
}

// Places of the columns in a row.
const (
	warehouseYTD = 0 // what has been paid, as are all amounts in cents

	districtNextOrder, districtYTD = 0, 1

	customerBalance, customerYTD, customerPayments, customerDeliveries = 0, 1, 2, 3

	stockQuantity, stockYTD, stockOrders, stockRemote = 0, 1, 2, 3

	orderCustomer, orderCarrier, orderLines = 0, 1, 2 // carrier 0: not delivered

	lineItem, lineSupplier, lineQuantity, lineAmount, lineDelivered = 0, 1, 2, 3, 4

	historyAmount, historyWarehouse, historyDistrict, historyCustomer = 0, 1, 2, 3
)

func newTPCC(p txnproto.Params, clients int) (txnproto.Workload, error) {
	weights, err := parseWeights(p.String(transactionsName), tpccNames, tpccMix)
	if err != nil {
		return nil, err
	}
	w := &tpcc{
		weights: weights, warehouses: int64(p.Int("warehouses")), clients: clients, terminals: terminals{shared: clients == 1},
		remoteLines: p.Float("remote-lines"), remotePayments: p.Float("remote-payments"),
		population: newPopulation(), groups: columnGroupsOf(p),
	}
	w.tpccState = tpccState{
		delivered: map[place]*frontier{},
		warehouse: newTable(columns{62}), district: newTable(columns{24, 38}), customer: newTable(columns{-24, 24, 7, 7}),
		stock: newTable(columns{8, 24, 15, 15}), order: newTable(columns{12, 4, 4}), orderLine: newTable(columns{17, 19, 4, 20, 1}),
		history: newTable(columns{20, 19, 4, 12}),
	}
	w.FuncWorkload = FuncWorkload{
		Names: tpccNames, Bytes: p.Int("value-bytes"), Body: w.run, Holds: w.consistent,
		Class:       weights.pick,
		ReadOnly:    func(c txnproto.ClassID) bool { return c == classOrderStatus || c == classStockLevel },
		DecidesKeys: tpccDecidesKeys,
		embedder:    w,
		home:        w.homeOf,
	}
	if p.Choice("terminals") == "standard" {
		w.Pause = terminalPause
	}
	switch variant := p.Choice(variantName); variant {
	case variantBenchBase:
		w.benchBase = &benchBaseTerminals{count: clients, turns: map[int][]int32{}}
	case variantDBx1000, variantBamboo:
		w.DecidesKeys = keysAreKnown
		return newDBx1000TPCC(w, variant, weights)
	case variantJanus:
		return newJanusTPCC(w, p)
	}
	return w, nil
}

// InitialKeys implements txnproto.Workload.
func (w *tpcc) InitialKeys() uint64 { return uint64(w.warehouses) << tpccGroupBits }

// GroupKeys implements txnproto.Grouped: a warehouse is in one shard.
func (w *tpcc) GroupKeys() txnproto.Key { return 1 << tpccGroupBits }

// Standard implements txnproto.Standardized: the rate of clause 5.4, and the response times of
// clause 5.2.5.3.
func (w *tpcc) Standard() txnproto.Standard {
	const most = 5 * time.Second
	return txnproto.Standard{
		Counted: classNewOrder, Counts: "new orders",
		Limits: []time.Duration{classNewOrder: most, classPayment: most, classOrderStatus: most, classDelivery: most, classStockLevel: 20 * time.Second},
	}
}

// Initial implements txnproto.Workload (clause 4.3.3.1).
func (w *tpcc) Initial(k txnproto.Key) txnproto.Value {
	const paid = tpccInitialPayment
	warehouse, t, district, rest := splitTPCCKey(k)
	switch t {
	case tableWarehouse:
		return w.warehouse.pack(record{warehouseYTD: tpccDistricts * tpccCustomers * paid})
	case tableDistrict, groupDistrictYTD:
		var d record
		if t == tableDistrict {
			d[districtNextOrder] = tpccOrders + 1
		}
		if t == w.groups.districtYTD {
			d[districtYTD] = tpccCustomers * paid
		}
		return w.district.pack(d)
	case tableCustomer:
		return w.customer.pack(record{customerBalance: -paid, customerYTD: paid, customerPayments: 1})
	case tableStock:
		return w.stock.pack(record{stockQuantity: drawn(k, 2, 10, 100)})
	case tableOrder:
		o := record{orderCustomer: firstCustomer(rest), orderLines: linesAtStart(warehouse, district, rest)}
		if rest <= tpccDelivered {
			o[orderCarrier] = drawn(k, 3, 1, 10)
		}
		return w.order.pack(o)
	case tableOrderLine:
		l := record{lineItem: initialItem(k), lineSupplier: warehouse, lineQuantity: 5}
		if rest>>tpccLineBits <= tpccDelivered {
			l[lineDelivered] = 1
		} else {
			l[lineAmount] = drawn(k, 5, 1, 9999_99)
		}
		return w.orderLine.pack(l)
	case tableHistory:
		return w.history.pack(record{paid, warehouse, district, rest})
	case indexLastName, tableItem, tableNewOrder, indexOrders, groupWarehouseInfo, groupCustomerInfo: // there is nothing but the key
		return 0
	case tpccTables:
		panic("workloads: invalid TPC-C table")
	default:
		panic("workloads: unknown TPC-C table")
	}
}

// initialItem is the item of an initial order line.
func initialItem(line txnproto.Key) int64 { return drawn(line, 4, 1, tpccItems) }

// price is an item's (clause 4.3.3.1).
func price(item int64) int64 { return drawn(txnproto.Key(item), 6, 1_00, 100_00) }

// nuRand is the function NURand(A, x, y) of clause 2.1.6, with its constant C.
type nuRand struct{ a, x, y, c int64 }

// Clause 2.1.6.1 requires C for last names to differ by 65 to 119 between load and run, so
// that the names looked up most often are not the most common ones.
var (
	customerIDs   = nuRand{a: 1023, x: 1, y: tpccCustomers, c: 123}
	itemIDs       = nuRand{a: 8191, x: 1, y: tpccItems, c: 123}
	lastNamesLoad = nuRand{a: 255, x: 0, y: tpccLastNames - 1, c: 157}
	lastNamesRun  = nuRand{a: 255, x: 0, y: tpccLastNames - 1, c: 223}
)

func (r nuRand) draw(s *rng.Stream) int64 {
	return ((between(s, 0, r.a)|between(s, r.x, r.y))+r.c)%(r.y-r.x+1) + r.x
}

func between(s *rng.Stream, least, most int64) int64 {
	return least + int64(s.Uint64n(uint64(most-least+1)))
}

// terminalPause is how long somebody at a terminal takes to think about a transaction and to
// key in another (clause 5.2.5.7).
func terminalPause(c txnproto.ClassID, s *rng.Stream) time.Duration {
	keying := [...]time.Duration{18, 3, 2, 2, 2}[c] * time.Second
	mean := [...]time.Duration{12, 12, 10, 5, 5}[c] * time.Second
	think := rng.Exponential(mean)
	return keying + min(think.Draw(s), 10*mean)
}
