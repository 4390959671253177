package schedule

import (
	"cmp"
	"fmt"
	"slices"
)

// Timestamp is the timestamp of a transaction. The smaller one is the older.
type Timestamp struct {
	Txn   Txn
	Value uint64
}

// maxTimestamp keeps timestamps exact in JSON, with room for those of restarts.
const maxTimestamp = 1_000_000_000_000_000

// String returns the declaration: TS(T1)=3.
func (t Timestamp) String() string { return fmt.Sprintf("TS(%v)=%d", t.Txn, t.Value) }

// Timestamp returns the declared timestamp of t. Without declarations, transactions are numbered
// from 1 in the order of their first operations. It returns 0 if t has none.
func (s *Schedule) Timestamp(t Txn) uint64 {
	if s.Timestamps != nil {
		if i := slices.IndexFunc(s.Timestamps, func(d Timestamp) bool { return d.Txn == t }); i >= 0 {
			return s.Timestamps[i].Value
		}
		return 0
	}
	var begun []Txn
	for _, op := range s.Ops {
		if !slices.Contains(begun, op.Txn) {
			if begun = append(begun, op.Txn); op.Txn == t {
				return uint64(len(begun))
			}
		}
	}
	return 0
}

// checkTimestamps says what is wrong with the declared timestamps, or nothing.
func (s *Schedule) checkTimestamps() string {
	if s.Timestamps == nil {
		return ""
	}
	for i, d := range s.Timestamps {
		if d.Value == 0 || d.Value > maxTimestamp {
			return fmt.Sprintf("%v: want 1 to 10^15, since items start with timestamp 0", d)
		}
		if j := slices.IndexFunc(s.Timestamps[:i], func(o Timestamp) bool { return o.Value == d.Value }); j >= 0 {
			return fmt.Sprintf("%v and %v have the same timestamp %d: want a different one for each transaction", s.Timestamps[j].Txn, d.Txn, d.Value)
		}
	}
	if missing := slices.DeleteFunc(s.Txns(), func(t Txn) bool { return s.Timestamp(t) != 0 }); len(missing) > 0 {
		return fmt.Sprintf("no timestamp for %s: want one for every transaction, or none", JoinTxns(missing, ", "))
	}
	return ""
}

// stampFacts is what a text says about timestamps.
type stampFacts struct {
	values   []stampValue
	orders   []stampOrder
	items    []itemStampValue
	byNumber bool // TS(Ti) = i
	lettered bool // the text names its transactions by letters, and their numbers are made up
	last     span // of the last declaration
}

type stampValue struct {
	Timestamp
	at span
}

type stampOrder struct {
	older, younger Txn
	at             span
}

// declare sets the schedule's timestamps from the facts.
func (p *parser) declare() error {
	s, txns, f := &p.out, p.out.Txns(), p.stamps
	if len(txns) == 0 {
		s.InitialTimestamps = nil
	}
	if len(txns) == 0 || !f.byNumber && f.values == nil && f.orders == nil {
		return nil
	}
	var values []stampValue
	switch {
	case f.byNumber:
		for _, t := range txns {
			values = append(values, stampValue{Timestamp{t, uint64(t)}, f.last})
		}
	case f.values == nil:
		var err error
		if values, err = p.rank(f, txns); err != nil {
			return err
		}
	}
	declared := map[Txn]uint64{}
	s.Timestamps = []Timestamp{}
	for _, v := range append(values, f.values...) {
		old, again := declared[v.Txn]
		if again && old != v.Value {
			return p.fail(v.at.from, v.at.to, "%v has two timestamps, %d and %d: want one", v.Txn, old, v.Value)
		}
		if declared[v.Txn] = v.Value; !again && slices.Contains(txns, v.Txn) {
			s.Timestamps = append(s.Timestamps, v.Timestamp)
		}
	}
	slices.SortFunc(s.Timestamps, func(a, b Timestamp) int { return cmp.Compare(a.Txn, b.Txn) })
	if msg := s.checkTimestamps(); msg != "" {
		return p.fail(f.last.from, f.last.to, "%s", msg)
	}
	for _, o := range f.orders {
		if a, b := declared[o.older], declared[o.younger]; b != 0 && a >= b {
			return p.fail(o.at.from, o.at.to, "TS(%v) < TS(%v) contradicts their timestamps, %d and %d", o.older, o.younger, a, b)
		}
	}
	return nil
}

// rank numbers the transactions from 1 in the declared order, which must be total.
func (p *parser) rank(f stampFacts, txns []Txn) ([]stampValue, error) {
	older := map[Txn][]Txn{}
	for _, t := range txns {
		found := []Txn{t}
		for i := 0; i < len(found); i++ {
			for _, o := range f.orders {
				if o.younger == found[i] && o.older == t {
					return nil, p.fail(o.at.from, o.at.to, "contradictory timestamp order: %v would be older than itself", t)
				}
				if o.younger == found[i] && !slices.Contains(found, o.older) {
					found = append(found, o.older)
				}
			}
		}
		older[t] = found
	}
	var values []stampValue
	for _, t := range txns {
		v := stampValue{Timestamp{Txn: t}, f.last}
		for _, u := range txns {
			if slices.Contains(older[t], u) {
				v.Value++
			} else if !slices.Contains(older[u], t) {
				return nil, p.fail(f.last.from, f.last.to, "the timestamp order does not say whether %v or %v is older: want all transactions ordered", t, u)
			}
		}
		values = append(values, v)
	}
	return values, nil
}
