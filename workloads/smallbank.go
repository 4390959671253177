package workloads

import (
	"fmt"
	"slices"

	"interleave/sim/rng"
	"interleave/txnproto"
)

var smallBankInfo = Info{
	Name: "smallbank",
	Help: "the SmallBank benchmark: five banking transactions designed to expose snapshot isolation anomalies",
	Params: slices.Concat(
		[]txnproto.Param{keysParam(18_000, rng.MaxKeys/2)},
		keyParams("uniform"),
		[]txnproto.Param{valueBytesParam(100)},
	),
	make: newSmallBank,
}

// smallBank is the benchmark of Alomari, Cahill, Fekete and Röhm ("The cost of
// serializability on platforms that use snapshot isolation", ICDE 2008). Each customer has a
// savings and a checking account; --keys is how many customers there are. The five
// transactions are equally frequent. Under snapshot isolation a Balance can see a state that
// no order of the others explains: a check that was charged a penalty for an overdraft, next to
// savings with which there was none.
type smallBank struct {
	FuncWorkload
	chooser rng.Chooser
	stepper stepper
}

// The transactions, by class.
const (
	classBalance txnproto.ClassID = iota
	classDepositChecking
	classTransactSavings
	classAmalgamate
	classWriteCheck
	smallBankClasses
)

func savingsOf(customer txnproto.Key) txnproto.Key  { return 2 * customer }
func checkingOf(customer txnproto.Key) txnproto.Key { return 2*customer + 1 }

func newSmallBank(p txnproto.Params, clients int) (txnproto.Workload, error) {
	w := &smallBank{}
	customers := uint64(p.Int("keys"))
	if customers < 2 {
		return nil, fmt.Errorf("keys is %d: want at least 2, because Amalgamate needs two customers", customers)
	}
	w.FuncWorkload = FuncWorkload{
		Names: []string{"balance", "deposit-checking", "transact-savings", "amalgamate", "write-check"},
		Keys:  2 * customers, Bytes: p.Int("value-bytes"), Body: w.run,
		Value: func(k txnproto.Key) txnproto.Value {
			return txnproto.Value(100_00 + rng.Hash(0x62616e6b, uint64(k))%900_00)
		},
		Class: func(_ txnproto.ClientID, _ uint64, s *rng.Stream) txnproto.ClassID {
			return txnproto.ClassID(s.Uint64n(uint64(smallBankClasses)))
		},
		ReadOnly: func(c txnproto.ClassID) bool { return c == classBalance },
		Holds:    w.accountsLeft,
	}
	var err error
	w.chooser, err = newChooser(p, customers)
	w.stepper = newStepper(p, w.chooser, clients, 1)
	return w, err
}

// run is one transaction. Amounts are in cents.
func (w *smallBank) run(tx *Tx) error {
	s := tx.Rand()
	w.stepper.step(uint64(tx.Client()), tx.Number())
	customer := txnproto.Key(w.chooser.Next(s))
	savings, checking := savingsOf(customer), checkingOf(customer)
	amount := txnproto.Value(1_00 + s.Uint64n(99_00))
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
		if s.Uint64n(2) == 0 {
			amount = -amount
		}
		if balance := tx.Read(savings).Value + amount; balance >= 0 {
			tx.Write(savings, balance)
			return nil
		}
		return ErrRollback
	case classAmalgamate: // all that a customer has goes to another
		other := w.otherCustomer(s, customer)
		all := both()
		tx.Each(
			txnproto.Op{Kind: txnproto.Write, Key: savings},
			txnproto.Op{Kind: txnproto.Write, Key: checking},
			txnproto.Op{Kind: txnproto.Modify, Key: checkingOf(other), Value: all},
		)
	case classWriteCheck:
		const penalty = 1_00
		if both() < amount {
			amount += penalty
		}
		tx.Add(checking, -amount)
	case smallBankClasses:
		panic("workloads: invalid SmallBank transaction")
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
	if k%2 == 0 {
		return fmt.Sprintf("savings of %d", k/2)
	}
	return fmt.Sprintf("checking of %d", k/2)
}
