package workloads

import (
	"sort"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// This file has the departures of BenchBase (cmu-db/benchbase) from the definitions of TPC-C and SmallBank.

const variantName, variantBenchBase = "variant", "benchbase"

// variantParam returns the parameter variant. help describes benchbase and the other variants.
func variantParam(help string, others ...string) txnproto.Param {
	return txnproto.Param{
		Name: variantName, Kind: txnproto.ParamChoice, Default: "standard", Choices: append([]string{"standard", variantBenchBase}, others...),
		Help: "implementation: standard = the benchmark's definition; benchbase = " + help,
	}
}

// benchBaseTerminals assigns warehouses and districts as BenchBase's TPCCBenchmark.createTerminals does.
type benchBaseTerminals struct {
	count int
	// turns holds, by number of terminals, the order in which they serve the arrivals of an open loop.
	turns map[int][]int32
}

// SetClients tells the workload the number of clients. In an open loop, it exceeds the number of generators.
func (w *tpcc) SetClients(n int) {
	if w.benchBase != nil {
		w.benchBase.count = n
	}
}

// benchBaseSite returns the site of a client's n-th request. With home regions, the clients of a region divide its
// warehouses.
func (w *tpcc) benchBaseSite(c txnproto.ClientID, n uint64) site {
	terminal, terminals, warehouses := int(c)%w.benchBase.count, w.benchBase.count, int(w.warehouses)
	local := w.terminals.local(c)
	if local != nil {
		terminal, terminals, warehouses = int(w.terminals.rank[c]), int(w.terminals.count[w.terminals.OfClient(c)]), len(local)
	}
	if w.terminals.shared {
		terminal = w.benchBase.turn(n+uint64(terminal), terminals)
	}
	at := divideDistricts(terminal, terminals, warehouses)
	if local != nil {
		at.warehouse = local[at.warehouse]
	}
	return at
}

// turn returns the terminal that serves the n-th arrival. BenchBase wakes an idle terminal, which would make a
// request's rows depend on the protocol. Here the terminals take turns, in a shuffled order so that consecutive
// arrivals do not crowd into one warehouse.
func (b *benchBaseTerminals) turn(n uint64, terminals int) int {
	order := b.turns[terminals]
	if order == nil {
		order = make([]int32, terminals)
		for i := range order {
			j := rng.Hash(uint64(terminals), uint64(i)) % uint64(i+1)
			order[i], order[j] = order[j], int32(i)
		}
		b.turns[terminals] = order
	}
	return int(order[n%uint64(terminals)])
}

// divideDistricts returns the site of a terminal. Each warehouse gets a block of consecutive terminals, and each
// of those a block of its districts. The floating-point arithmetic is BenchBase's, and decides where blocks end.
// With fewer terminals than warehouses, some warehouses have none.
func divideDistricts(terminal, terminals, warehouses int) site {
	start := func(block, blocks, items int) int {
		if block == blocks {
			return items
		}
		return int(float64(block) * (float64(items) / float64(blocks)))
	}
	warehouse := sort.Search(warehouses, func(w int) bool { return start(w+1, warehouses, terminals) > terminal })
	first := start(warehouse, warehouses, terminals)
	nth, sharing := terminal-first, start(warehouse+1, warehouses, terminals)-first
	lower, upper := int64(start(nth, sharing, tpccDistricts)+1), int64(start(nth+1, sharing, tpccDistricts))
	// With over ten terminals in a warehouse, some blocks are empty, and BenchBase then draws their lower bound.
	// Its Delivery ignores the lower bound, and serves the districts from 1 to upper, which may be none.
	return site{warehouse: int64(warehouse), firstDistrict: lower, lastDistrict: max(lower, upper), delivers: upper}
}

// benchBaseAmounts has the constant amount of each SmallBank transaction in cents (SmallBankConstants).
var benchBaseAmounts = [...]txnproto.Value{
	classDepositChecking: 1_30, classTransactSavings: -20_20, classWriteCheck: 5_00, classSendPayment: 5_00,
}

// benchBaseBalance is the initial balance of a SmallBank account in cents.
func benchBaseBalance(k txnproto.Key) txnproto.Value {
	return txnproto.Value(drawn(k, 7, 10_000_00, 50_000_00))
}

// benchBaseAmalgamate is BenchBase's Amalgamate, which reads one account of each customer and writes the other.
func benchBaseAmalgamate(tx *Tx, from, to accounts) {
	rows := tx.Each(txnproto.Op{Kind: txnproto.Read, Key: from.savings}, txnproto.Op{Kind: txnproto.Read, Key: to.checking})
	total := rows[0].Value + rows[1].Value
	tx.Each(
		txnproto.Op{Kind: txnproto.Write, Key: from.checking},
		txnproto.Op{Kind: txnproto.Modify, Key: to.savings, Value: -total},
	)
}
