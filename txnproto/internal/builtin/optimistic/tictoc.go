package optimistic

import (
	"fmt"
	"math"

	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name:       "tictoc",
		Family:     "optimistic",
		Promise:    "serializable",
		Help:       "TicToc OCC: computes the commit timestamp from the read/write set, so a transaction that read an overwritten version may still commit at an earlier timestamp",
		Source:     "Yu, Pavlo, Sanchez, Devadas 2016",
		Departures: []txnproto.Departure{sharding},
		Reads:      txnproto.ReadsTimed,
		Writes:     txnproto.WritesAtPrepare,
		Agree:      intersectVotes,
		Latches:    &txnproto.Latches{Access: true, Install: true},
		New:        func(h txnproto.Host, _ txnproto.Params) txnproto.Controller { return newTictoc(h) },
	})
}

// tictoc is TicToc (SIGMOD 2016, sec. 3). Each version is valid from its write timestamp, wts, to
// its read timestamp, rts. A transaction can commit at commit_ts if
//
//	wts ≤ commit_ts ≤ rts  for every version that it read, and
//	rts < commit_ts        for every version that it overwrites.
//
// See "TicToc" in doc.go for the departures from the paper.
type tictoc struct {
	controller
	rows    rowTimestamps
	scanRTS keymap.RangeMax // for each key, the highest commit_ts of a scan that covered it
	deletes tombstones
}

func newTictoc(h txnproto.Host) *tictoc {
	c := &tictoc{rows: newRowTimestamps(h.NewestTS() + 1)}
	c.controller = newController(h, c)
	return c
}

// read is the read phase. It waits until the tuple is unlocked, then copies its wts and rts to the
// read set. Txn.ReadsAt reports the highest wts read to the client.
func (c *tictoc) read(t *txnState, op *txnproto.Op) txnproto.Answer {
	if c.waitIfLocked(t, op) {
		return txnproto.Waiting
	}
	reads, ranges := len(t.reads), len(t.ranges)
	c.addToReadSet(t, op)
	for i := reads; i < len(t.reads); i++ {
		r := &t.reads[i]
		row := c.rows.at(r.key)
		r.wts, r.rts = row.wts, row.rts
		t.tx.ReadsAt = max(t.tx.ReadsAt, r.wts)
	}
	if len(t.ranges) > ranges {
		scan := &t.ranges[ranges]
		scan.wts = max(c.rows.initial, c.deletes.latestIn(scan.keyRange))
		t.tx.ReadsAt = max(t.tx.ReadsAt, scan.wts)
	}
	return txnproto.Granted
}

// validate is the validation phase. Other shards may require a higher commit_ts, so the vote
// carries every timestamp at which t could commit here.
func (c *tictoc) validate(t *txnState, v *validation) {
	// Step 1: lock the write set.
	if !c.checkWriteSet(t, v) {
		return
	}
	// Step 2: compute the commit timestamp.
	c.refreshReadSet(t)
	t.commitTS = c.minCommitTS(t)

	// Step 3: validate the read set.
	limit := c.maxCommitTS(t)
	switch {
	case t.commitTS > limit.ts && limit.locked:
		v.fail(txnproto.Pending, limit.key)
	case t.commitTS > limit.ts:
		v.fail(txnproto.Validation, limit.key)
	case t.commitTS > max(c.host.NewestTS(), t.tx.TS)+1:
		// A new leader assumes that no commit_ts exceeds NewestTS()+1; see "TicToc" in doc.go.
		v.abort = txnproto.Abort(txnproto.LeaderChange)
	}
	t.tx.Vote = intervalVote(t.commitTS, limit.ts)
}

// refreshReadSet reloads the timestamps of the versions that t read and that are still current.
// The rts of such a version can be extended, unless another transaction has locked it.
func (c *tictoc) refreshReadSet(t *txnState) {
	store := c.host.Store()
	for i := range t.reads {
		r := &t.reads[i]
		c.work.Checks++
		r.extendable = false
		if store.Get(r.key).Version == r.version {
			row := c.rows.at(r.key)
			r.wts, r.rts, r.extendable = row.wts, row.rts, !c.txns.locked(r.key)
		}
	}
}

// minCommitTS returns the maximum of rts+1 over the write set and of wts over the read set.
func (c *tictoc) minCommitTS(t *txnState) txnproto.Timestamp {
	ts := max(1, t.tx.ReadsAt)
	for i := range t.tx.Puts {
		k := t.tx.Puts[i].Key
		ts = max(ts, c.rows.at(k).rts+1, c.scanRTS.At(k)+1)
	}
	for i := range t.reads {
		ts = max(ts, t.reads[i].wts)
	}
	for i := range t.ranges {
		ts = max(ts, t.ranges[i].wts)
	}
	return ts
}

// upperBound is the highest commit_ts that a read set allows, and the key that imposes it.
type upperBound struct {
	ts     txnproto.Timestamp
	key    txnproto.Key
	locked bool // a prepared transaction writes key
}

// maxCommitTS returns the lowest rts in the read set that cannot be extended. A scan is valid until
// just before the first insert or delete in its range, committed or prepared.
func (c *tictoc) maxCommitTS(t *txnState) upperBound {
	limit := upperBound{ts: math.MaxUint64}
	for i := range t.reads {
		if r := &t.reads[i]; !r.extendable && r.rts < limit.ts {
			limit = upperBound{ts: r.rts, key: r.key, locked: c.txns.locked(r.key)}
		}
	}
	for i := range t.ranges {
		scan := &t.ranges[i]
		for _, change := range c.txns.changes.since(scan.at) {
			c.work.Steps++
			if ts := max(change.commitTS, 1) - 1; scan.contains(change.key) && ts < limit.ts {
				limit = upperBound{ts: ts, key: change.key}
			}
		}
		for _, slot := range c.txns.rangeTxns {
			writer := &c.txns.all[slot]
			for _, k := range writer.structural {
				if ts := max(writer.commitTS, 1) - 1; scan.contains(k) && ts < limit.ts {
					limit = upperBound{ts: ts, key: k, locked: true}
				}
			}
		}
	}
	return limit
}

// onPrepared extends the rts of the read set if commit_ts is already final. Otherwise the read set may
// not be overwritten until the shards have agreed on commit_ts, and onFinish extends it.
func (c *tictoc) onPrepared(t *txnState) {
	if !t.protectsReads {
		c.extendReadSet(t, t.commitTS)
	}
}

// extendReadSet raises the rts of the versions and ranges that t read to commitTS.
func (c *tictoc) extendReadSet(t *txnState, commitTS txnproto.Timestamp) {
	for i := range t.reads {
		if r := &t.reads[i]; r.extendable && t.tx.Put(r.key) == nil {
			row := c.rows.at(r.key)
			row.rts = max(row.rts, commitTS)
		}
	}
	for i := range t.ranges {
		c.scanRTS.Raise(t.ranges[i].lo, t.ranges[i].hi, commitTS)
	}
}

// onFinish is the write phase: each new version gets wts = rts = commit_ts.
func (c *tictoc) onFinish(t *txnState, o txnproto.Outcome) {
	if !t.prepared || o != txnproto.Committed {
		return
	}
	commitTS := txnproto.Timestamp(t.tx.Agreed[0])
	switch {
	case commitTS == 0:
		// The agreed timestamp was lost in a leader change. The rows get an upper bound for it.
		// t.commitTS stays a lower bound, which is conservative when scans are validated against it.
		commitTS = max(c.host.NewestTS()+1, t.commitTS)
	case commitTS < t.commitTS:
		panic(fmt.Sprintf("optimistic: %v commits at %d, below this shard's lower bound %d", t.id, commitTS, t.commitTS))
	default:
		t.commitTS = commitTS
	}
	for i := range t.tx.Puts {
		p := &t.tx.Puts[i]
		row := c.rows.at(p.Key)
		row.wts, row.rts = commitTS, max(row.rts, commitTS)
		c.deletes.update(p, commitTS)
	}
	if t.protectsReads {
		c.extendReadSet(t, commitTS)
	}
}

// intervalVote encodes the commit timestamps [low, high] that a shard accepts. It stores high with its
// bits inverted, so that the zero Vote accepts every timestamp.
func intervalVote(low, high txnproto.Timestamp) txnproto.Vote {
	return txnproto.Vote{uint64(low), ^uint64(high)}
}

// intersectVotes runs at the coordinator. The lower end of the intersection becomes commit_ts, and
// an empty intersection aborts the transaction.
func intersectVotes(sum, vote txnproto.Vote) (txnproto.Vote, txnproto.AbortReason) {
	sum[0], sum[1] = max(sum[0], vote[0]), max(sum[1], vote[1])
	if sum[0] > ^sum[1] {
		return sum, txnproto.Validation
	}
	return sum, txnproto.NoReason
}
