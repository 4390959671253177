package workloads

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

var smallBankInfo = Info{
	Name: "smallbank",
	Help: "the SmallBank benchmark: banking transactions designed to expose snapshot isolation anomalies",
	Params: slices.Concat(
		[]txnproto.Param{
			keysParam(18_000, rng.MaxKeys/2),
			transactionsParam("", " for balance, deposit-checking, transact-savings, amalgamate, write-check and send-payment; by default, the first five are equally frequent"),
			txnShardsParam("above 0: customers are drawn from the client's home shard, which has both their accounts; above 1: Amalgamate and SendPayment pay to another shard"),
			remoteParam("Amalgamates and SendPayments that span two shards"),
		},
		keyParams("uniform"),
		[]txnproto.Param{valueBytesParam(100)},
		homeParams(),
		[]txnproto.Param{variantParam("the amounts, balances and Amalgamate of BenchBase")},
	),
	make:    newSmallBank,
	actions: always(updates),
}

// smallBank is the benchmark of Alomari, Cahill, Fekete and Röhm ("The cost of
// serializability on platforms that use snapshot isolation", ICDE 2008). Each customer has a
// savings and a checking account; --keys is how many customers there are. By default, the
// paper's five transactions are equally frequent. SendPayment is BenchBase's addition. Under snapshot isolation a Balance can see a state that
// no order of the others explains: a check that was charged a penalty for an overdraft, next to
// savings with which there was none.
type smallBank struct {
	FuncWorkload
	weights   classWeights
	chooser   rng.Chooser
	stepper   stepper
	byShard   shardChoice
	benchBase bool // the variant
}

// The transactions, by class.
const (
	classBalance txnproto.ClassID = iota
	classDepositChecking
	classTransactSavings
	classAmalgamate
	classWriteCheck
	classSendPayment
)

var smallBankNames = []string{"balance", "deposit-checking", "transact-savings", "amalgamate", "write-check", "send-payment"}

const smallBankMix = "balance=1,deposit-checking=1,transact-savings=1,amalgamate=1,write-check=1"

// accounts are the rows of a customer: two consecutive keys or, with txn-shards or homes, two consecutive
// rows of one shard.
type accounts struct{ savings, checking txnproto.Key }

func accountsOf(customer txnproto.Key) accounts { return accounts{2 * customer, 2*customer + 1} }

func newSmallBank(p txnproto.Params, clients int) (txnproto.Workload, error) {
	w := &smallBank{benchBase: p.Choice(variantName) == variantBenchBase}
	customers := uint64(p.Int("keys"))
	if customers < 2 {
		return nil, fmt.Errorf("keys is %d: want at least 2, because Amalgamate needs two customers", customers)
	}
	weights, err := parseWeights(cmp.Or(p.String(transactionsName), smallBankMix), smallBankNames, smallBankMix)
	if err != nil {
		return nil, err
	}
	w.weights = weights
	w.FuncWorkload = FuncWorkload{
		Names: smallBankNames,
		Keys:  2 * customers, Bytes: p.Int("value-bytes"), Body: w.run,
		Value: func(k txnproto.Key) txnproto.Value {
			return txnproto.Value(100_00 + rng.Hash(0x62616e6b, uint64(k))%900_00)
		},
		Class:       weights.pick,
		ReadOnly:    func(c txnproto.ClassID) bool { return c == classBalance },
		Holds:       w.accountsLeft,
		DecidesKeys: keysAreKnown,
		home:        w.homeOf,
	}
	if w.benchBase {
		w.Value = benchBaseBalance
	}
	if weights[classSendPayment] == 0 {
		w.Names = smallBankNames[:classSendPayment]
		if !slices.ContainsFunc(weights[:classSendPayment], func(x float64) bool { return x != weights[0] }) {
			// Equal weights are drawn as an integer, which keeps the digests of earlier releases.
			w.Class = func(_ txnproto.ClientID, _ uint64, s *rng.Stream) txnproto.ClassID {
				return txnproto.ClassID(s.Uint64n(uint64(classSendPayment)))
			}
		}
	}
	if w.chooser, err = newChooser(p, customers); err != nil {
		return nil, err
	}
	w.stepper = newStepper(w.chooser, clients, 1)
	if w.byShard, err = newShardChoice(p, w.chooser, clients); err != nil {
		return nil, err
	}
	twoCustomers := (weights[classAmalgamate] + weights[classSendPayment]) / weights.sum()
	return w, w.byShard.homes.calibrate(twoCustomers, 0, "only Amalgamate and SendPayment have two customers")
}

// SetHomes implements txnproto.Homed.
func (w *smallBank) SetHomes(h *txnproto.Homes) (bool, error) { return w.byShard.setHomes(h) }

// Divide implements txnproto.Divided.
func (w *smallBank) Divide(shards int, rows shardRows) error {
	return w.byShard.divide(shards, rows, w.Keys/2, 2, 2)
}

// customersOf returns the number of a transaction's customers.
func customersOf(tx *Tx) int {
	if tx.Class() == classAmalgamate || tx.Class() == classSendPayment {
		return 2
	}
	return 1
}

// homeOf is FuncWorkload.home.
func (w *smallBank) homeOf(tx *Tx, rows homeRows) homeRows {
	if w.byShard.parts == nil {
		return rows
	}
	w.byShard.draw(tx.Rand(), uint64(tx.Client()), tx.program.origin, tx.program.n, customersOf(tx), func(int, *part, uint64) {})
	return w.byShard.appendHome(rows)
}

// draw chooses a transaction's customer, the payee of an Amalgamate or a SendPayment, and an amount in cents.
func (w *smallBank) draw(tx *Tx) (customers [2]accounts, amount txnproto.Value) {
	s, n := tx.Rand(), customersOf(tx)
	drawAmount := func() txnproto.Value { return txnproto.Value(1_00 + s.Uint64n(99_00)) }
	if w.byShard.parts != nil {
		w.byShard.draw(s, uint64(tx.Client()), tx.program.origin, tx.program.n, n, func(i int, in *part, c uint64) { customers[i] = accounts{in.row(2 * c), in.row(2*c + 1)} })
		return customers, drawAmount()
	}
	w.stepper.step(uint64(tx.Client()), &tx.program.origin, tx.program.n)
	first := txnproto.Key(w.chooser.Next(s))
	customers[0], amount = accountsOf(first), drawAmount()
	if n == 2 {
		customers[1] = accountsOf(w.otherCustomer(s, first))
	}
	return customers, amount
}

// run is one transaction. Amounts are in cents.
func (w *smallBank) run(tx *Tx) error {
	customers, amount := w.draw(tx)
	if w.benchBase {
		amount = benchBaseAmounts[tx.Class()]
	}
	savings, checking := customers[0].savings, customers[0].checking
	both := func() txnproto.Value { // the sum of both balances
		rows := tx.Each(txnproto.Op{Kind: txnproto.Read, Key: savings}, txnproto.Op{Kind: txnproto.Read, Key: checking})
		return rows[0].Value + rows[1].Value
	}
	switch tx.Class() {
	case classBalance:
		both()
	case classDepositChecking:
		tx.Add(checking, amount)
	case classTransactSavings:
		if !w.benchBase && tx.Rand().Uint64n(2) == 0 {
			amount = -amount
		}
		if balance := tx.Read(savings).Value + amount; balance >= 0 {
			tx.Write(savings, balance)
			return nil
		}
		return ErrRollback
	case classAmalgamate: // all that a customer has goes to another
		if w.benchBase {
			benchBaseAmalgamate(tx, customers[0], customers[1])
			break
		}
		all := both()
		tx.Each(
			txnproto.Op{Kind: txnproto.Write, Key: savings},
			txnproto.Op{Kind: txnproto.Write, Key: checking},
			txnproto.Op{Kind: txnproto.Modify, Key: customers[1].checking, Value: all},
		)
	case classWriteCheck:
		const penalty = 1_00
		if both() < amount {
			amount += penalty
		}
		tx.Add(checking, -amount)
	case classSendPayment: // moves money between two checking accounts, unless the payer has too little
		if tx.Read(checking).Value < amount {
			return ErrRollback
		}
		tx.Each(
			txnproto.Op{Kind: txnproto.Modify, Key: checking, Value: -amount},
			txnproto.Op{Kind: txnproto.Modify, Key: customers[1].checking, Value: amount},
		)
	default:
		panic("workloads: unknown SmallBank transaction")
	}
	return nil
}

// otherCustomer draws a customer different from first.
func (w *smallBank) otherCustomer(s *rng.Stream, first txnproto.Key) txnproto.Key {
	const maxRedraws = 10_000
	for range maxRedraws {
		if k := txnproto.Key(w.chooser.Next(s)); k != first {
			return k
		}
	}
	// Almost all the probability is on first, so it has rank 0: draw from the other ranks.
	return txnproto.Key(w.chooser.Key(w.chooser.RankFrom(s, 1)))
}

// accountsLeft is what holds whatever the transactions do: nobody opens an account or closes
// one.
func (w *smallBank) accountsLeft(final txnproto.View) error {
	var bad error
	final.Inserted(func(r txnproto.Row) {
		bad = fmt.Errorf("accounts: key %d exists, but no transaction inserts it", r.Key)
	})
	final.Deleted(func(k txnproto.Key) {
		bad = fmt.Errorf("accounts: key %d is missing, but no transaction deletes it", k)
	})
	return bad
}

// KeyName implements txnproto.KeyNamer.
func (w *smallBank) KeyName(k txnproto.Key) string {
	row, customer := k, k/2
	for s, p := range w.byShard.parts { // of ranges, the last that matches has k
		if k >= p.first && (k-p.first)%p.step == 0 {
			row = (k - p.first) / p.step
			customer = row/2*txnproto.Key(len(w.byShard.parts)) + txnproto.Key(s)
		}
	}
	if row%2 == 0 {
		return fmt.Sprintf("savings of %d", customer)
	}
	return fmt.Sprintf("checking of %d", customer)
}
