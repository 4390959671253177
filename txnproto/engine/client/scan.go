package client

import (
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// scan runs the attempt's current operation, a range scan. It visits the shards that may hold keys
// of the range one after another, and merges their rows.
//
// If the scan has a limit, each shard applies the limit to its own rows, so the merged rows may have gaps beyond
// the limit. For example, let one shard hold keys 1 and 2, and another shard key 3. With a limit of 1, the shards
// return keys 1 and 3. A program that used key 3, or resumed after it, would skip key 2. The rows beyond the limit
// are therefore dropped. If the cluster has only one shard, such rows have no gaps, and are kept.
type scan struct {
	s    *session
	then resultHandler
	rows []txnproto.Row // the rows returned by the shards visited so far
}

func (sc *scan) start(then resultHandler) {
	sc.then, sc.rows = then, sc.rows[:0]
	sc.s.attempt.setBlame(blameNone)
	sc.continueAfter(noShard)
}

// continueAfter sends the scan to the next shard after the given one that may hold keys of the range. If no shard
// remains, it passes the merged rows to sc.then.
func (sc *scan) continueAfter(visited txnproto.ShardID) {
	s, op := sc.s, &sc.s.attempt.op
	if shard := nextShard(s.c.cluster, op, visited); shard != noShard {
		s.ops.send(shard, sc)
		return
	}
	sortRows(sc.rows)
	if op.Limit > 0 && s.c.cluster.Shards() > 1 {
		sc.rows, _ = firstRows(sc.rows, op.Limit)
	}
	s.attempt.countOps(1)
	sc.then.onResult(s.c.result(txnproto.Result{Rows: sc.rows}))
}

// onReply handles one shard's rows.
func (sc *scan) onReply(m *wire.Message) {
	s, op := sc.s, &sc.s.attempt.op
	if m.Refused {
		sc.then.onResult(s.ops.refusal(m))
		return
	}
	op.Snapshot = m.Op.Snapshot // the remaining shards read the same snapshot
	s.reads.noteSQL(&m.Op, &m.Result.Row, s.c.cluster)
	s.reads.noteScan(op, &m.Op, m.Shard, m.Result.Rows)
	sc.rows = append(sc.rows, m.Result.Rows...)
	sc.continueAfter(s.ops.shard)
}

// nextShard returns the first shard after the given one that may hold keys of a scan, or noShard.
func nextShard(cluster Cluster, scan *txnproto.Op, after txnproto.ShardID) txnproto.ShardID {
	for shard := after + 1; int(shard) < cluster.Shards(); shard++ {
		if cluster.Covers(shard, scan.Key, scan.End) {
			return shard
		}
	}
	return noShard
}
