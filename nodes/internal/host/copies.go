package host

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/nodes/internal/programs"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// Copies follows each transaction of a leaderless protocol until all running replicas have finished it. It reports the
// writes of each shard to the checks once. Like Regions, it only observes.
//
// The replicas execute the pieces of a txnproto.Separable program without the program itself. Copies runs that once
// every shard has read its rows, and only then reports the writes, which the checks compare with the program's.
type Copies struct {
	c        *Shared
	running  [][]txnproto.ShardID // by shard: its replicas
	open     map[txnproto.TxnID]*copiedTxn
	installs uint64 // numbers the versions for the history

	byAge []*copiedTxn  // starts with the oldest that is open
	lag   time.Duration // the longest that any has been open
}

type copiedTxn struct {
	since  event.Time
	shards int // that it has at least; 0 until a replica has finished it
	closed bool
	parts  []*copiedPart
	sets   []*commit.ReadSet // of a separable program, one for each shard that has read
	ran    bool              // that program has run
}

// copiedPart is a transaction at one shard.
type copiedPart struct {
	shard      txnproto.ShardID
	unfinished []txnproto.ShardID // its running replicas
	read       *commit.ReadSet    // by the first replica to execute a piece
	installed  bool
	unreported []txnproto.Put
}

func newCopies(c *Shared) *Copies {
	o := &Copies{c: c, open: map[txnproto.TxnID]*copiedTxn{}}
	for shard := range c.cfg.Geography.Partitions {
		o.running = append(o.running, c.cfg.Geography.Copies(shard))
	}
	return o
}

// Lag implements nodes.ReplicaLag.
func (o *Copies) Lag() time.Duration {
	if len(o.byAge) > 0 {
		o.lag = max(o.lag, o.c.loop.Now().Sub(o.byAge[0].since))
	}
	return o.lag
}

func without(replicas []txnproto.ShardID, s txnproto.ShardID) []txnproto.ShardID {
	return slices.DeleteFunc(replicas, func(other txnproto.ShardID) bool { return other == s })
}

func (o *Copies) onStop(replica txnproto.ShardID) {
	shard := o.c.cfg.Geography.PartitionOf(replica)
	o.running[shard] = without(o.running[shard], replica)
	for _, txn := range slices.Sorted(maps.Keys(o.open)) {
		o.finish(txn, o.open[txn], replica)
	}
}

func (o *Copies) find(txn txnproto.TxnID, replica txnproto.ShardID) (*copiedTxn, *copiedPart) {
	g, t := o.c.cfg.Geography, o.open[txn]
	if t == nil {
		t = &copiedTxn{since: o.c.loop.Now()}
		o.open[txn], o.byAge = t, append(o.byAge, t)
	}
	shard := txnproto.ShardID(g.PartitionOf(replica))
	at := slices.IndexFunc(t.parts, func(p *copiedPart) bool { return p.shard == shard })
	if at < 0 {
		at, t.parts = len(t.parts), append(t.parts, &copiedPart{shard: shard, unfinished: slices.Clone(o.running[shard])})
	}
	return t, t.parts[at]
}

// onPiece records the rows on which a replica executes its piece of a separable program.
func (o *Copies) onPiece(in *commit.Input, replica txnproto.ShardID, set *commit.ReadSet) {
	t, p := o.find(in.Tx.ID, replica)
	if p.read != nil {
		if !programs.SameRows(p.read, set) {
			panic(fmt.Sprintf("nodes: execution is not deterministic: two replicas of %v run %v on different rows: %+v and %+v", p.shard, in.Tx.ID, p.read.Rows, set.Rows))
		}
		return
	}
	if p.read, t.sets = set, append(t.sets, set); len(t.sets) < in.Procedure.Shards {
		return
	}
	o.c.Programs.Run(o.c.clients, &in.Tx, t.sets)
	t.ran = true
	for _, p := range t.parts {
		o.report(in.Tx.ID, p)
	}
}

// onInstall records that a replica has installed its shard's writes. isPiece says that they are those of onPiece.
func (o *Copies) onInstall(txn txnproto.TxnID, replica txnproto.ShardID, puts []txnproto.Put, isPiece bool) {
	if t, p := o.find(txn, replica); !p.installed {
		if p.installed, p.unreported = true, puts; t.ran || !isPiece {
			o.report(txn, p)
		}
	}
}

// writesPages reports whether a replica that is about to install the writes of txn pays for their background page writes.
// Only the first of each shard does, because the model of Raft charges them only at the leader. o may be nil.
func (o *Copies) writesPages(txn txnproto.TxnID, replica txnproto.ShardID) bool {
	if o == nil {
		return true
	}
	_, p := o.find(txn, replica)
	return !p.installed
}

func (o *Copies) report(txn txnproto.TxnID, p *copiedPart) {
	if installs := o.c.cfg.Installs; installs != nil && p.unreported != nil {
		o.installs++
		installs.Installed(p.shard, o.installs, txn, p.unreported)
	}
	p.unreported = nil
}

// onEnd records that a replica has finished txn, and forgets it after the last replica of at least so many shards.
func (o *Copies) onEnd(txn txnproto.TxnID, replica txnproto.ShardID, shards int) {
	t, _ := o.find(txn, replica)
	t.shards = shards
	o.finish(txn, t, replica)
}

func (o *Copies) finish(txn txnproto.TxnID, t *copiedTxn, replica txnproto.ShardID) {
	t.closed = t.shards > 0 && len(t.parts) >= t.shards
	for _, p := range t.parts {
		p.unfinished = without(p.unfinished, replica)
		t.closed = t.closed && len(p.unfinished) == 0
	}
	if !t.closed {
		return
	}
	delete(o.open, txn)
	o.c.Programs.Discard(txn)
	for o.Lag(); len(o.byAge) > 0 && o.byAge[0].closed; {
		o.byAge = o.byAge[1:]
	}
}
