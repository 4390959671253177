package snapshot

import (
	"strconv"

	"interleave/txnproto"
)

// rowLocks is the controller of 2pl used as a lock table: it is asked about the
// operations that lock, and its answers after a wait come to this package's
// controller, which has its own checks, instead of the host.
type rowLocks struct {
	txnproto.Host
	control  txnproto.Controller
	answered []answer

	// See "Ends of transactions" below.
	hold  txnproto.Op
	await []*txnproto.Op // by slot, for as long as it waits
	over  txnproto.Key   // the row on account of which an end is awaited
}

// answer ends a wait for a lock.
type answer struct {
	tx *txnproto.Txn
	v  txnproto.Answer
}

// newRowLocks makes the lock table with those of this protocol's parameters p that
// are defined by defs, which are 2pl's too.
func newRowLocks(h txnproto.Host, p txnproto.Params, defs []txnproto.Param) *rowLocks {
	m := lockManager()
	given := map[string]string{}
	for i := range defs {
		given[defs[i].Name] = value(p, &defs[i])
	}
	params, err := txnproto.NewParams(m.Name, m.Params, given)
	if err != nil {
		panic("snapshot: " + err.Error()) // they were checked as this protocol's
	}
	l := &rowLocks{Host: h}
	l.control = m.New(l, params)
	return l
}

// Resolve keeps an answer until the call is over.
func (l *rowLocks) Resolve(tx *txnproto.Txn, v txnproto.Answer) {
	l.answered = append(l.answered, answer{tx, v})
}

// value is the value of a parameter as text.
func value(p txnproto.Params, d *txnproto.Param) string {
	switch d.Kind {
	case txnproto.ParamInt:
		return strconv.Itoa(p.Int(d.Name))
	case txnproto.ParamFloat:
		return strconv.FormatFloat(p.Float(d.Name), 'g', -1, 64)
	case txnproto.ParamBool:
		return strconv.FormatBool(p.Bool(d.Name))
	case txnproto.ParamDuration:
		return p.Duration(d.Name).String()
	case txnproto.ParamChoice:
		return p.Choice(d.Name)
	case txnproto.ParamString:
		return p.String(d.Name)
	default:
		panic("snapshot: unknown kind of parameter " + d.Name)
	}
}

// Ends of transactions
//
// Under ssi some wait for the end of another. As in PostgreSQL, that one has an exclusive
// lock on its own end, and who waits asks to share it: so the lock table finds the
// deadlocks among these waits, within and across shards.

// endOf stands for the end of t in the lock table. No row has such a key.
func endOf(t txnproto.TxnID) txnproto.Key { return ends | txnproto.Key(t) }

const ends txnproto.Key = 1 << 63

// holdEnd gives tx the lock on its own end, before anybody can wait for that.
func (l *rowLocks) holdEnd(tx *txnproto.Txn) {
	l.hold = txnproto.Op{Kind: txnproto.LockExclusive, Key: endOf(tx.ID)}
	if v := l.control.Access(tx, &l.hold); !v.IsGranted() {
		panic("snapshot: another than " + tx.ID.String() + " has the lock on its end")
	}
}

// awaitEnd makes tx wait for the end of another, with which it has a conflict over k.
func (l *rowLocks) awaitEnd(tx *txnproto.Txn, other txnproto.TxnID, k txnproto.Key) txnproto.Answer {
	l.holdEnd(tx)
	for tx.Slot >= len(l.await) {
		l.await = append(l.await, &txnproto.Op{})
	}
	op := l.await[tx.Slot]
	*op = txnproto.Op{Kind: txnproto.LockShared, Key: endOf(other)}
	l.over = k
	return l.control.Access(tx, op)
}

// Blocked tells of the row where the wait is for an end.
func (l *rowLocks) Blocked(tx *txnproto.Txn, k txnproto.Key, on []txnproto.TxnID) {
	if k >= ends {
		k = l.over
	}
	l.Host.Blocked(tx, k, on)
}

// describe shows the lock table.
func (l *rowLocks) describe(n *txnproto.Names) string {
	d, ok := l.control.(txnproto.Describer)
	if !ok {
		return ""
	}
	return d.Describe(&txnproto.Names{Txns: n.Txn, Keys: func(k txnproto.Key) string {
		if k >= ends {
			return "transaction lock of " + n.Txn(txnproto.TxnID(k-ends))
		}
		return n.Key(k)
	}})
}
