package audit

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"interleave/txnproto"
)

// Ledger reconciles the writes that shards install with the writes and outcomes that clients
// saw. Write sets come from the replies to write operations, not from the commit protocol, so
// they are known even if the outcome came from a status query or never arrived.
//
// It keeps a few words per attempt and per written key. A write set is dropped once its attempt
// has aborted, or is acknowledged and installed.
type Ledger struct {
	shardOf func(txnproto.Key) txnproto.ShardID
	keyName func(txnproto.Key) string

	attempts  []attempt                      // by TxnID
	finished  map[txnproto.RequestID]int32   // transactions so far, of requests that run several
	committer map[transaction]txnproto.TxnID // the first attempt that committed it
	newest    map[txnproto.Key]installed
	findings  Findings
}

// Findings holds the first violation of each check.
type Findings struct{ Durability, ExactlyOnce, Atomicity Violation }

// transaction is the unit that must commit at most once, however many attempts it takes.
type transaction struct {
	request txnproto.RequestID
	index   int32 // within the request
}

type attempt struct {
	transaction
	outcome txnproto.Outcome // as reported to the client, if ended
	ended   bool
	writes  []write
}

type write struct {
	key       txnproto.Key
	savepoint int32 // savepoints set before it
	installed bool
}

type installed struct {
	txn txnproto.TxnID
	put txnproto.Put
}

// NewLedger returns an empty ledger.
func NewLedger(shardOf func(txnproto.Key) txnproto.ShardID, keyName func(txnproto.Key) string) *Ledger {
	return &Ledger{
		shardOf: shardOf, keyName: keyName,
		finished:  map[txnproto.RequestID]int32{},
		committer: map[transaction]txnproto.TxnID{},
		newest:    map[txnproto.Key]installed{},
	}
}

// attempt returns the record of txn. A request of 0 leaves its request unset.
func (l *Ledger) attempt(txn txnproto.TxnID, request txnproto.RequestID) *attempt {
	for int(txn) >= len(l.attempts) {
		l.attempts = append(l.attempts, attempt{})
	}
	a := &l.attempts[txn]
	if a.request == 0 {
		a.transaction = transaction{request, l.finished[request]}
	}
	return a
}

// Wrote adds key to the write set of txn, which has set that many savepoints.
func (l *Ledger) Wrote(txn txnproto.TxnID, request txnproto.RequestID, key txnproto.Key, savepoints int32) {
	a := l.attempt(txn, request)
	a.writes = append(a.writes, write{key: key, savepoint: savepoints})
}

// RolledBackTo removes the writes that txn made after it set the given savepoint, counted from 1.
func (l *Ledger) RolledBackTo(txn txnproto.TxnID, savepoint int32) {
	a := l.attempt(txn, 0)
	a.writes = slices.DeleteFunc(a.writes, func(w write) bool { return w.savepoint >= savepoint })
}

// Ended records the outcome that the client of txn was told. more says that the request goes
// on with another transaction.
func (l *Ledger) Ended(txn txnproto.TxnID, request txnproto.RequestID, outcome txnproto.Outcome, more bool) {
	a := l.attempt(txn, request)
	a.outcome, a.ended = outcome, true
	if more {
		l.finished[request]++
	}
	if outcome == txnproto.Committed {
		if len(a.writes) > 0 {
			l.committed(txn, a.writes[0].key)
		}
		a.dropIfSettled()
		return
	}
	if w := a.first(true); w != nil {
		l.abortedButInstalled(txn, w.key)
	}
	a.writes = nil
}

// Installed records that shard has installed puts, the writes of txn there.
func (l *Ledger) Installed(shard txnproto.ShardID, txn txnproto.TxnID, puts []txnproto.Put) {
	a := l.attempt(txn, 0)
	if !slices.IsSortedFunc(a.writes, byKey) {
		slices.SortFunc(a.writes, byKey)
	}
	for _, p := range puts {
		if old, ok := l.newest[p.Key]; !ok || p.Version > old.put.Version {
			l.newest[p.Key] = installed{txn, p}
		}
		l.committed(txn, p.Key)
		i, written := slices.BinarySearchFunc(a.writes, write{key: p.Key}, byKey)
		switch {
		case a.ended && a.outcome == txnproto.Aborted:
			l.abortedButInstalled(txn, p.Key)
		case written && a.writes[i].installed, a.ended && a.writes == nil && l.committer[a.transaction] == txn:
			report(&l.findings.ExactlyOnce, "%v installed %v twice, the second time with %s", shard, txn, l.keyName(p.Key))
		case !written:
			report(&l.findings.Atomicity, "%v installed %s for %v, whose write set does not contain it", shard, l.keyName(p.Key), txn)
		}
		for ; i < len(a.writes) && a.writes[i].key == p.Key; i++ {
			a.writes[i].installed = true
		}
	}
	a.dropIfSettled()
}

func byKey(a, b write) int { return cmp.Compare(a.key, b.key) }

// committed notes that txn, which wrote key, was acknowledged or installed.
func (l *Ledger) committed(txn txnproto.TxnID, key txnproto.Key) {
	t := l.attempts[txn].transaction
	if t.request == 0 {
		return
	}
	switch first, ok := l.committer[t]; {
	case !ok:
		l.committer[t] = txn
	case first != txn:
		report(&l.findings.ExactlyOnce, "request %d was committed by both %v and %v, which wrote %s", t.request, first, txn, l.locate(key))
	}
}

func (l *Ledger) abortedButInstalled(txn txnproto.TxnID, key txnproto.Key) {
	report(&l.findings.Atomicity, "%v was reported as aborted, but its write of %s was installed", txn, l.locate(key))
}

// first returns the first write that is, or is not, installed; nil if there is none.
func (a *attempt) first(installed bool) *write {
	if i := slices.IndexFunc(a.writes, func(w write) bool { return w.installed == installed }); i >= 0 {
		return &a.writes[i]
	}
	return nil
}

func (a *attempt) dropIfSettled() {
	if a.ended && a.first(false) == nil {
		a.writes = nil
	}
}

// Findings returns the violations so far. Missing writes are not among them, since they may
// still be installed.
func (l *Ledger) Findings() Findings { return l.findings }

// Close also checks for missing writes, and compares the final state with the installed writes.
// REQUIRES: no commit is in progress.
func (l *Ledger) Close(final func(txnproto.Key) txnproto.Row) Findings {
	for i := range l.attempts {
		a, txn := &l.attempts[i], txnproto.TxnID(i)
		missing := a.first(false)
		if missing == nil {
			continue
		}
		if present := a.first(true); present != nil {
			report(&l.findings.Atomicity, "%v is partly installed: %s is, but %s is not", txn, l.locate(present.key), l.locate(missing.key))
		}
		if a.ended {
			report(&l.findings.Durability, "%v was acknowledged as committed, but its write of %s was never installed", txn, l.locate(missing.key))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(l.newest)) {
		want, row := l.newest[key], final(key)
		got := txnproto.Put{Value: row.Value, Deleted: !row.Exists, Version: row.Version}
		if got.Version != want.put.Version || got.Deleted != want.put.Deleted || !got.Deleted && got.Value != want.put.Value {
			report(&l.findings.Durability, "%s ends at %s, but %v installed %s", l.locate(key), describe(got), want.txn, describe(want.put))
		}
	}
	return l.findings
}

func describe(p txnproto.Put) string {
	if p.Deleted {
		return fmt.Sprintf("version %d (absent)", p.Version)
	}
	return fmt.Sprintf("version %d (value %d)", p.Version, p.Value)
}

func (l *Ledger) locate(key txnproto.Key) string {
	return l.keyName(key) + " on " + l.shardOf(key).String()
}

// report keeps the first violation of a check.
func report(v *Violation, format string, args ...any) {
	if *v == "" {
		*v = Violation(fmt.Sprintf(format, args...))
	}
}
