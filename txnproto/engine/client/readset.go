package client

import (
	"cmp"
	"slices"

	"interleave/txnproto"
)

// readSet records what an attempt has read, for the history.
type readSet struct {
	rows         []ReadVersion
	scans        []ScanRecord
	validAt      txnproto.Timestamp // the earliest timestamp at which all reads are valid, as the shards report it
	leftSnapshot bool               // see CommitRecord.LeftSnapshot
	dirty        bool               // see CommitRecord.DirtyReads
}

func (rs *readSet) reset() { *rs = readSet{rows: rs.rows[:0], scans: rs.scans[:0]} }

// truncate shortens rs.rows and rs.scans to the given lengths.
func (rs *readSet) truncate(rows, scans int) { rs.rows, rs.scans = rs.rows[:rows], rs.scans[:scans] }

func (rs *readSet) add(k txnproto.Key, v txnproto.Version) {
	rs.rows = append(rs.rows, ReadVersion{k, v})
}

// noteValidAt raises rs.validAt to ts, the earliest timestamp at which one shard's reads are valid.
func (rs *readSet) noteValidAt(ts txnproto.Timestamp) { rs.validAt = max(rs.validAt, ts) }

// unrecorded reports whether a read is left out of the history. The argument op is the read as it was requested,
// and the argument ran is the read as the shard executed it. Two kinds of read are left out. The first is a
// constraint check, which depends only on whether a key exists. The second is a search for txnproto.Candidate rows
// that takes no locks. A controller cannot exempt any other read.
func unrecorded(op, ran *txnproto.Op) bool {
	return op.Newest || op.SQL.Has(txnproto.Candidate) && ran.Newest
}

// noteRead records the version that op has read.
func (rs *readSet) noteRead(op, ran *txnproto.Op, row *txnproto.Row) {
	if row.Dirty {
		rs.dirty = true
	} else if op.Kind.Reads() && !row.Own && !row.Skipped && !(unrecorded(op, ran) && (op.Kind == txnproto.Read || op.Strength == txnproto.ForKeyShare)) {
		rs.add(row.Key, row.Version)
	}
}

// noteScan records one shard's part of a scan. The argument op is the scan as it was requested. The argument ran is
// the scan as the shard executed it, which a limit may have shortened. The recorded range is split so that it
// excludes purged rows, and the attempt's own writes, which are not reads.
func (rs *readSet) noteScan(op, ran *txnproto.Op, shard txnproto.ShardID, rows []txnproto.Row) {
	if unrecorded(op, ran) {
		return
	}
	scan := rs.addScan(op.Key, shard)
	// If the scan has a SQL access path (Op.Index) or runs backward, take the start of the range from the scan as the
	// shard executed it. That start can differ from the requested start: after a lock wait, InnoDB resumes a scan at
	// the record that it has waited for.
	if ran.Index.Table != 0 || ran.SQL.Has(txnproto.Backward) {
		scan.Lo = ran.Key
	}
	for i := range rows {
		switch r := &rows[i]; {
		case r.Purged:
			scan.Hi = max(scan.Lo, r.Key)
			scan = rs.addScan(max(scan.Lo, txnproto.Key(r.Value)), shard)
		case r.Own || r.Dirty:
			if rs.dirty = rs.dirty || r.Dirty; r.Key >= scan.Lo {
				scan.Hi = r.Key
				scan = rs.addScan(r.Key+1, shard)
			}
		case r.Version != 0 && r.Key < scan.Lo:
			// The row lies inside a range of purged tombstones, which the scan record excludes, so record the row as
			// a single read. An example is an uncommitted write that the protocol has exposed to readers.
			rs.add(r.Key, r.Version)
		case r.Version != 0:
			scan.Seen = append(scan.Seen, ReadVersion{r.Key, r.Version})
		}
	}
	if scan.Hi = op.End; op.Limit != 0 {
		scan.Hi = ran.End
	}
}

// addScan appends a ScanRecord that starts at lo, reusing the memory of an earlier record.
func (rs *readSet) addScan(lo txnproto.Key, shard txnproto.ShardID) *ScanRecord {
	n := len(rs.scans)
	rs.scans = slices.Grow(rs.scans, 1)[:n+1]
	scan := &rs.scans[n]
	*scan = ScanRecord{Lo: lo, Shard: shard, Seen: scan.Seen[:0]}
	return scan
}

// noteSQL applies an operation's SQL flags to the read set; see txnproto.LeftSnapshot and txnproto.Recheck.
func (rs *readSet) noteSQL(op *txnproto.Op, row *txnproto.Row, cluster Cluster) {
	if op.SQL.Has(txnproto.LeftSnapshot) {
		rs.leftSnapshot = true
	}
	if op.SQL.Has(txnproto.Recheck) && !row.Own && !row.Skipped && (!row.Exists || row.Value != op.Value) {
		rs.replaceRead(ReadVersion{row.Key, row.Version}, cluster.ShardOf(row.Key))
	}
}

// replaceRead replaces the latest recorded read of a key. Any earlier read of that key stays in the
// history, with its older version.
func (rs *readSet) replaceRead(read ReadVersion, shard txnproto.ShardID) {
	for i := len(rs.rows) - 1; i >= 0; i-- {
		if rs.rows[i].Key == read.Key {
			rs.rows[i] = read
			return
		}
	}
	for i := len(rs.scans) - 1; i >= 0; i-- {
		if scan := &rs.scans[i]; scan.Shard == shard && scan.Lo <= read.Key && read.Key < scan.Hi {
			at, seen := slices.BinarySearchFunc(scan.Seen, read.Key, func(r ReadVersion, k txnproto.Key) int { return cmp.Compare(r.Key, k) })
			if seen {
				scan.Seen[at] = read
			} else {
				scan.Seen = slices.Insert(scan.Seen, at, read)
			}
			return
		}
	}
}
