package client

import (
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// A scan visits the shards that may hold keys of its range one after another, and merges their
// rows.
//
// With a limit, each shard returns its own first rows, so the merged result is complete only up
// to the limit. With keys 1 and 2 on one shard, 3 on another and a limit of 1, the shards return
// 1 and 3. A program that used the surplus row, or resumed after it, would skip key 2.
//
// A dry run declares the range only up to the last row wanted. The real scan must stay in
// that range on every shard and return the same rows, or the attempt aborts forever.

// startScan runs the current operation, a scan.
func (a *attempt) startScan() {
	if d := &a.s.dryRun; d.done && a.op.Limit > 0 {
		a.op.End = d.declaredEnd(&a.op)
	}
	a.phase, a.shard, a.scanRows = phaseScan, -1, a.scanRows[:0]
	a.continueScan()
}

// continueScan scans the next shard, or passes the merged rows to the program.
func (a *attempt) continueScan() {
	s := a.s
	if shard := nextShard(s.c.cluster, &a.op, a.shard); shard >= 0 {
		a.send(shard)
		return
	}
	sortRows(a.scanRows)
	if !a.applyScanLimit() {
		return
	}
	a.opsDone++
	if s.c.cfg.Protocol.Exposes() {
		s.lockPoint.afterOp(&a.op, &txnproto.Row{})
	}
	a.advance(s.c.result(txnproto.Result{Rows: a.scanRows}))
}

// onScanReply handles one shard's rows.
func (a *attempt) onScanReply(m *wire.Message) {
	s := a.s
	a.op.Snapshot = m.Op.Snapshot // the same for all shards
	if s.buffer != nil {
		s.buffer.overlayScan(m, a.op.Key)
	}
	s.reads.noteSQL(&m.Op, &m.Result.Row, s.c.cluster)
	s.reads.noteScan(&a.op, &m.Op, m.Shard, m.Result.Rows)
	a.scanRows = append(a.scanRows, m.Result.Rows...)
	a.continueScan()
}

// applyScanLimit drops the surplus of the merged rows. If the declared range no longer holds
// enough rows, it aborts the attempt and reports false.
func (a *attempt) applyScanLimit() bool {
	s := a.s
	if a.op.Limit == 0 || s.c.cluster.Shards() == 1 && !s.dryRun.done {
		return true // the surplus of a single shard has no gaps
	}
	var reached bool
	a.scanRows, reached = firstRows(a.scanRows, a.op.Limit)
	if reached || a.op.End == a.act.Op.End {
		return true
	}
	reason := txnproto.CannotLock
	if s.c.cfg.Protocol.Sequenced {
		reason = txnproto.Reconnaissance
	}
	a.abort(reason)
	return false
}

// nextShard returns the first shard after the given one that may hold keys of scan, or -1.
func nextShard(cluster Cluster, scan *txnproto.Op, after txnproto.ShardID) txnproto.ShardID {
	for shard := after + 1; int(shard) < cluster.Shards(); shard++ {
		if cluster.Covers(shard, scan.Key, scan.End) {
			return shard
		}
	}
	return -1
}
