package audit

import (
	"slices"
	"sort"
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/base/hashtable"
	"interleave/internal/base/keytree"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Staleness summarizes the committed transactions that were allowed stale reads. The staleness of
// a transaction is how long before it began the oldest write that it missed was acknowledged, or 0.
type Staleness struct {
	Transactions, Stale uint64
	Sum, Max            time.Duration
}

// stalenessChecker checks that no committed transaction misses a write that was acknowledged more
// than its bound before it began. A read misses a write if it returns an earlier version of the key.
//
// A write's version is known only once it is installed, which may be after its acknowledgement. So a
// reader is checked when all writes are installed that were acknowledged before it began.
type stalenessChecker struct {
	*reporter
	openHorizon func() event.Time // see Ledger.horizon

	acknowledged hashtable.Table[txnproto.Key, keyWrites]
	keys         keytree.Set[txnproto.Key]  // of acknowledged, as of the latest scan
	writers      map[txnproto.TxnID]*writer // installed or acknowledged, but not both
	uninstalled  []*writer                  // in order of acknowledgement
	readers      []reader                   // not checked yet, in order of commit

	horizon      event.Time // a read that misses a write acknowledged before it is a violation
	untilHorizon int        // writes until it is computed again
	observed     Staleness

	freeWriters []*writer
	freeReads   [][]readRange
}

// keyWrites are the acknowledged writes of a key. Both their versions and their times increase: a
// write is left out if a later version was acknowledged no later.
type keyWrites struct {
	writes []acknowledgedWrite
	newest txnproto.Version // of the last
}

type acknowledgedWrite struct {
	version txnproto.Version
	at      event.Time
	txn     txnproto.TxnID
}

type writer struct {
	installed      []versionID // before the acknowledgement
	missing        int         // installs, after it
	acknowledgedAt event.Time
}

type reader struct {
	txn   txnproto.TxnID
	began event.Time
	bound time.Duration
	reads []readRange
}

// readRange says that the keys of [lo, hi) were read at a version. It is 0 unless there is one key.
type readRange struct {
	lo, hi  txnproto.Key
	version txnproto.Version
}

func (c *stalenessChecker) writer(txn txnproto.TxnID) *writer {
	w := c.writers[txn]
	if w == nil {
		w = freelist.Record(&c.freeWriters)
		w.installed, c.writers[txn] = w.installed[:0], w
	}
	return w
}

func (c *stalenessChecker) installed(txn txnproto.TxnID, id versionID) {
	w := c.writer(txn)
	if w.missing == 0 {
		w.installed = append(w.installed, id)
		return
	}
	c.add(id, txn, w.acknowledgedAt)
	if w.missing--; w.missing == 0 {
		delete(c.writers, txn)
	}
}

// committed records the acknowledgement of a, the attempt of client.
func (c *stalenessChecker) committed(tx *txnproto.Info, a *attempt, client *clientState) {
	if bound, ok := c.MaxStaleness(tx); ok {
		began := client.began
		if bound == 0 { // a fresh read may miss what is concurrent with the whole transaction, retries included
			began = client.first
		}
		var reads []readRange
		if n := len(c.freeReads); n > 0 {
			reads, c.freeReads = c.freeReads[n-1], c.freeReads[:n-1]
		}
		c.readers = append(c.readers, reader{a.txn, began, bound, append(reads, a.reads...)})
		for _, read := range a.reads {
			c.acknowledged.PrefetchSlot(read.lo)
		}
		for _, read := range a.reads {
			c.acknowledged.PrefetchEntry(read.lo)
		}
	}
	if len(a.writes) > 0 {
		w := c.writer(a.txn)
		w.acknowledgedAt, w.missing = c.Now(), max(len(a.writes)-len(w.installed), 0)
		for _, id := range w.installed {
			c.add(id, a.txn, w.acknowledgedAt)
		}
		if w.missing > 0 {
			c.uninstalled = append(c.uninstalled, w)
		} else {
			delete(c.writers, a.txn)
			c.freeWriters = append(c.freeWriters, w)
		}
	}
	for len(c.uninstalled) > 0 && c.uninstalled[0].missing == 0 {
		c.uninstalled, c.freeWriters = c.uninstalled[1:], append(c.freeWriters, c.uninstalled[0])
	}
	if len(c.uninstalled) == 0 {
		c.checkReaders(event.Never)
	} else {
		c.checkReaders(c.uninstalled[0].acknowledgedAt)
	}
}

// firstAfter returns the index of the first of a key's writes whose version is above v.
func firstAfter(writes []acknowledgedWrite, v txnproto.Version) int {
	return sort.Search(len(writes), func(i int) bool { return writes[i].version > v })
}

// add records a write that is both installed and acknowledged.
func (c *stalenessChecker) add(id versionID, txn txnproto.TxnID, at event.Time) {
	i, ok := c.acknowledged.Find(id.key)
	if !ok {
		i = c.acknowledged.Add(id.key)
	}
	key := &c.acknowledged.At(i).Value
	writes := key.writes
	end := firstAfter(writes, id.number)
	if end < len(writes) && writes[end].at <= at {
		return
	}
	start := end
	for start > 0 && writes[start-1].at >= at {
		start--
	}
	writes = slices.Replace(writes, start, end, acknowledgedWrite{id.number, at, txn})
	if c.untilHorizon--; c.untilHorizon < 0 {
		c.horizon, c.untilHorizon = c.openHorizon(), c.Clients+len(c.readers)
		for i := range c.readers {
			c.horizon = min(c.horizon, c.readers[i].began.Add(-c.readers[i].bound))
		}
	}
	for len(writes) > 1 && writes[1].at < c.horizon {
		writes = writes[1:]
	}
	*key = keyWrites{writes, writes[len(writes)-1].version}
}

// checkReaders checks the readers, up to the first that began after the given time.
func (c *stalenessChecker) checkReaders(began event.Time) {
	for ; len(c.readers) > 0 && c.readers[0].began <= began; c.readers = c.readers[1:] {
		r := &c.readers[0]
		var worst time.Duration
		for _, read := range r.reads {
			if read.hi == read.lo+1 {
				worst = max(worst, c.check(r, versionID{read.lo, read.version}))
				continue
			}
			for i := c.keys.Len(); i < c.acknowledged.Len(); i++ {
				c.keys.Insert(c.acknowledged.At(i).Key)
			}
			c.keys.Ascend(read.lo, func(k txnproto.Key) bool {
				if k < read.hi {
					worst = max(worst, c.check(r, versionID{k, read.version}))
				}
				return k < read.hi-1
			})
		}
		c.freeReads = append(c.freeReads, r.reads[:0])
		if o := &c.observed; r.bound > 0 {
			o.Transactions, o.Sum, o.Max = o.Transactions+1, o.Sum+worst, max(o.Max, worst)
			if worst > 0 {
				o.Stale++
			}
		}
	}
}

// check returns the staleness of one read, which is not positive if the read was fresh.
func (c *stalenessChecker) check(r *reader, read versionID) time.Duration {
	i, ok := c.acknowledged.Find(read.key)
	if !ok || c.acknowledged.At(i).Value.newest <= read.number {
		return 0
	}
	writes := c.acknowledged.At(i).Value.writes
	missed := writes[firstAfter(writes, read.number)]
	staleness := r.began.Sub(missed.at)
	if staleness > r.bound {
		c.report(&c.findings.Staleness, "%v read version %d of %s, but %v, which wrote version %d, was acknowledged %v before %v began; the bound is %v",
			r.txn, read.number, c.locate(read.key), missed.txn, missed.version, staleness, r.txn, r.bound)
	}
	return staleness
}
