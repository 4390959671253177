package percolator

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// gcInterval is the number of commit and rollback records between two collections.
const gcInterval = 64

// collector removes a shard's commit and rollback records when nobody can need them any more.
//
// A rollback record goes once the safe point has passed it, since prewrites below the safe point fail. A
// commit record goes once each shard that it lists has reported no lock of its transaction. All those locks
// were durable before the record was written, so none can appear later.
type collector struct {
	env       commit.Env
	safePoint func() txnproto.Timestamp
	records   int
	// unconfirmed has, for the commit records of the latest collection, the shards that may have a lock.
	unconfirmed map[txnproto.TxnID][]txnproto.ShardID
}

func (g *collector) onRecord() {
	if g.records++; g.records%gcInterval != 0 {
		return
	}
	if rollbacks := g.env.Records(commit.Keep); len(rollbacks) > 0 {
		safePoint := g.safePoint() // takes time proportional to the number of clients
		for _, r := range rollbacks {
			if r.Tx.TS < safePoint {
				g.collect(r.Tx.ID)
			}
		}
	}
	byShard, previous := make([]txnList, g.env.Shards()), g.unconfirmed
	g.unconfirmed = map[txnproto.TxnID][]txnproto.ShardID{}
	for _, r := range g.env.Records(commit.Commit) {
		shards, ok := previous[r.Tx.ID]
		if !ok {
			shards = slices.Clone(r.Shards)
		}
		g.unconfirmed[r.Tx.ID] = shards
		for _, s := range shards {
			byShard[s] = append(byShard[s], r.Tx.ID)
		}
	}
	for s, txns := range byShard {
		if len(txns) > 0 {
			g.env.Send(commit.Message{Kind: scanLocks, To: txnproto.ShardID(s), OutOfBand: true, Payload: txns, Seed: uint64(txns[len(txns)-1])})
		}
	}
}

func (g *collector) receive(m *commit.Message) {
	txns := m.Payload.(txnList)
	if m.Kind == scanLocks {
		out := m.Reply(unlocked)
		out.Payload = slices.DeleteFunc(slices.Clone(txns), func(txn txnproto.TxnID) bool {
			_, locked := g.env.Record(commit.Stage, txn)
			return locked
		})
		g.env.Send(out)
		return
	}
	for _, txn := range txns {
		if shards := g.unconfirmed[txn]; len(shards) > 0 {
			shards = slices.DeleteFunc(shards, func(s txnproto.ShardID) bool { return s == m.From })
			if g.unconfirmed[txn] = shards; len(shards) == 0 {
				g.collect(txn)
			}
		}
	}
}

func (g *collector) collect(txn txnproto.TxnID) {
	g.env.Forget(txn)
	collected.Add(g.env.Stats(), 1)
}
