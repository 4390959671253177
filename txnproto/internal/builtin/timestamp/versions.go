package timestamp

import (
	"fmt"

	"interleave/internal/base/freelist"
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// versions holds mvto's version chains: the W-ts and R-ts of the recent versions of every key
// accessed. The values are in the host's store.
//
// Each chain ends in an implicit base version, which is committed and visible to every open
// transaction. Only its R-ts is kept.
type versions struct {
	index      keymap.Map         // key → chainID
	chains     []chain            // by chainID
	initialRTS txnproto.Timestamp // the R-ts of a new chain's base version

	all   []version // by versionID
	free  []versionID
	byTxn []openTxn // by Txn.Slot

	uncommittedKeys keymap.Ordered[chainID] // the keys that have uncommitted versions, for scans
}

type (
	chainID   int32
	versionID int32 // 0 is the base version, and ends a list
)

// chain lists one key's versions in descending order of W-ts.
type chain struct {
	newest, oldest versionID
	uncommitted    int32 // number of uncommitted versions
	baseRTS        txnproto.Timestamp
}

type version struct {
	key      txnproto.Key
	wts, rts txnproto.Timestamp
	chain    chainID
	older    versionID // the next version in the chain
	newer    versionID // the previous one

	uncommitted bool
	writer      int32     // while uncommitted: the writer's Txn.Slot
	sibling     versionID // while uncommitted: the writer's previous version
}

// openTxn lists a transaction's uncommitted versions.
type openTxn struct {
	tx     *txnproto.Txn // nil if the slot is unused
	latest versionID
}

func newVersions(initialRTS txnproto.Timestamp) versions {
	return versions{chains: make([]chain, 1), all: make([]version, 1), initialRTS: initialRTS}
}

// open records tx as the transaction in its slot, so that its uncommitted versions can refer to it.
func (s *versions) open(tx *txnproto.Txn) { txnproto.BySlot(&s.byTxn, tx).tx = tx }

// ensure returns the chain of k, creating it if necessary.
func (s *versions) ensure(k txnproto.Key) chainID {
	ref := s.index.Ref(k)
	if *ref == 0 {
		*ref = int32(len(s.chains))
		s.chains = append(s.chains, chain{baseRTS: s.initialRTS})
	}
	return chainID(*ref)
}

// latestBefore returns the version of x with the highest W-ts below ts. REQUIRES: ts > 0.
func (s *versions) latestBefore(x chainID, ts txnproto.Timestamp) versionID {
	_, v := s.seek(x, ts-1)
	return v
}

// seek returns the first version of x with a W-ts of at most ts, and the one before it.
func (s *versions) seek(x chainID, ts txnproto.Timestamp) (newer, v versionID) {
	v = s.chains[x].newest
	for v != 0 && s.all[v].wts > ts {
		newer, v = v, s.all[v].older
	}
	return newer, v
}

// hasUncommitted reports whether the open transaction with timestamp ts has a version of x.
func (s *versions) hasUncommitted(x chainID, ts txnproto.Timestamp) bool {
	if s.chains[x].uncommitted == 0 {
		return false
	}
	_, v := s.seek(x, ts)
	return v != 0 && s.all[v].wts == ts
}

// uncommittedWriter returns the writer of v, or nil if v is committed.
func (s *versions) uncommittedWriter(v versionID) *txnproto.Txn {
	if !s.all[v].uncommitted {
		return nil
	}
	return s.byTxn[s.all[v].writer].tx
}

// rts returns a pointer to the R-ts of version v of x.
func (s *versions) rts(x chainID, v versionID) *txnproto.Timestamp {
	if v == 0 {
		return &s.chains[x].baseRTS
	}
	return &s.all[v].rts
}

// create inserts tx's uncommitted version into x, the chain of k. REQUIRES: open was called for tx.
func (s *versions) create(x chainID, tx *txnproto.Txn, k txnproto.Key) {
	v := freelist.Index(&s.all, &s.free)
	w := &s.byTxn[tx.Slot]
	s.all[v] = version{key: k, wts: tx.TS, chain: x, uncommitted: true, writer: int32(tx.Slot), sibling: w.latest}
	w.latest = v
	newer, older := s.seek(x, tx.TS)
	s.link(x, newer, v)
	s.link(x, v, older)
	if s.chains[x].uncommitted++; s.chains[x].uncommitted == 1 {
		s.uncommittedKeys.Set(k, x)
	}
}

// finish commits or discards tx's versions, and collects the garbage in their chains.
func (s *versions) finish(tx *txnproto.Txn, o txnproto.Outcome, clock txnproto.Clock) {
	t := txnproto.BySlot(&s.byTxn, tx)
	if t.tx == nil {
		return
	}
	oldest := clock.OldestTS()
	for v := t.latest; v != 0; v = s.all[v].sibling {
		s.resolve(v, o)
		s.collectGarbage(s.all[v].chain, oldest)
	}
	*t = openTxn{}
}

// discardUndone discards tx's uncommitted versions of the keys that a rollback to a savepoint has
// removed from its write set. It reports whether there were any.
func (s *versions) discardUndone(tx *txnproto.Txn) bool {
	s.open(tx)
	discarded := false
	for link := &s.byTxn[tx.Slot].latest; *link != 0; {
		if v := *link; tx.Put(s.all[v].key) != nil {
			link = &s.all[v].sibling
		} else {
			*link, discarded = s.all[v].sibling, true
			s.resolve(v, txnproto.Aborted)
		}
	}
	return discarded
}

// resolve marks an uncommitted version as committed, or removes it from its chain.
func (s *versions) resolve(id versionID, o txnproto.Outcome) {
	v := &s.all[id]
	if s.chains[v.chain].uncommitted--; s.chains[v.chain].uncommitted == 0 {
		s.uncommittedKeys.Delete(v.key)
	}
	if o == txnproto.Committed {
		v.uncommitted = false
		return
	}
	s.remove(id)
}

// collectGarbage makes the versions of x its base version in turn, as long as they are committed and have a W-ts of at
// most oldestTS. That is the lowest timestamp of an open transaction, so none can read the versions that they replace.
// It starts at the old end, because the chain of a hot row has a version for each of its open writers.
func (s *versions) collectGarbage(x chainID, oldestTS txnproto.Timestamp) {
	c := &s.chains[x]
	for c.oldest != 0 && !s.all[c.oldest].uncommitted && s.all[c.oldest].wts <= oldestTS {
		c.baseRTS = s.all[c.oldest].rts
		s.remove(c.oldest)
	}
}

// remove unlinks a version from its chain, and frees it.
func (s *versions) remove(id versionID) {
	v := &s.all[id]
	linked := s.chains[v.chain].newest == id || v.newer != 0 && s.all[v.newer].older == id
	if !linked {
		panic(fmt.Sprintf("timestamp: key %d has no version with timestamp %d", v.key, v.wts))
	}
	s.link(v.chain, v.newer, v.older)
	s.free = append(s.free, id)
}

// link makes two versions neighbours in chain x. 0 stands for an end of the chain.
func (s *versions) link(x chainID, newer, older versionID) {
	if newer != 0 {
		s.all[newer].older = older
	} else {
		s.chains[x].newest = older
	}
	if older != 0 {
		s.all[older].newer = newer
	} else {
		s.chains[x].oldest = newer
	}
}
