package client

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// writeBuffer holds the writes that an attempt has not sent yet; see the type named buffered.
type writeBuffer struct {
	s *session
	// writes holds one Write or Delete for each key, in the order in which the keys were first written. The seal
	// method sorts them by key.
	writes []txnproto.Op
	index  map[txnproto.Key]int32 // maps each key to 1 + its index in w.writes
	undo   []bufferUndo           // the changes since the first savepoint, oldest first
	// usedCache is set if the attempt has read a row from the commit protocol's client-side cache (commit.Cache).
	usedCache bool
}

// bufferUndo records how to undo a change of writes[at].
type bufferUndo struct {
	savepoint savepointID
	at        int32
	added     bool        // the change added the key
	old       txnproto.Op // if added is false, the write that the change replaced
}

func newWriteBuffer(s *session) *writeBuffer {
	return &writeBuffer{s: s, index: map[txnproto.Key]int32{}}
}

func (w *writeBuffer) reset() {
	w.undo, w.usedCache = w.undo[:0], false
	w.truncate(0)
}

// has reports whether the attempt has written k.
func (w *writeBuffer) has(k txnproto.Key) bool { return w.index[k] != 0 }

func (w *writeBuffer) noteCachedRead() { w.usedCache = true }

// rollBackTo undoes the writes that were made since the given savepoint was set.
func (w *writeBuffer) rollBackTo(target savepointID) {
	n := len(w.undo)
	for ; n > 0 && w.undo[n-1].savepoint >= target; n-- {
		if u := &w.undo[n-1]; u.added {
			w.truncate(int(u.at))
		} else {
			w.writes[u.at] = u.old
		}
	}
	w.undo = w.undo[:n]
}

// truncate keeps only the first n writes.
func (w *writeBuffer) truncate(n int) {
	for i := n; i < len(w.writes); i++ {
		delete(w.index, w.writes[i].Key)
	}
	w.writes = w.writes[:n]
}

// onOneRow reports whether op reads or writes a single row. The other kinds are scans and locks.
func onOneRow(op *txnproto.Op) bool { return op.Kind <= txnproto.Delete }

// ownRow returns the row that results from a buffered write.
func ownRow(write *txnproto.Op) txnproto.Row { return wire.AfterWrite(write, 0) }

// set buffers a write. The argument row is the state of the row after the write operation op.
func (w *writeBuffer) set(op *txnproto.Op, row txnproto.Row) {
	write := txnproto.Op{Kind: txnproto.Write, Key: row.Key, Value: row.Value, Timeout: op.Timeout}
	if !row.Exists {
		write.Kind = txnproto.Delete
	}
	if op.Wait == txnproto.WaitNot {
		write.Wait = op.Wait
	}
	at := w.index[row.Key] - 1
	added := at < 0
	if added {
		at = int32(len(w.writes))
		w.writes, w.index[row.Key] = append(w.writes, write), at+1
	}
	if latest := w.s.savepoints.latest; latest > 0 {
		w.undo = append(w.undo, bufferUndo{savepoint: latest, at: at, added: added, old: w.writes[at]})
	}
	w.writes[at] = write
}

// apply performs op on the buffer. If op needed a read from a shard, the argument fetched is the row that the shard
// returned. apply reports false for an insert of a row that exists.
func (w *writeBuffer) apply(op *txnproto.Op, fetched txnproto.Row) (_ txnproto.Row, ok bool) {
	row := fetched
	if at := w.index[op.Key]; at != 0 && onOneRow(op) {
		row = ownRow(&w.writes[at-1])
	}
	switch {
	case row.Skipped || !op.Kind.Writes():
		return row, true
	case op.Kind == txnproto.Insert && row.Exists:
		return row, false
	}
	w.set(op, wire.AfterWrite(op, row.Value))
	if !op.Kind.Reads() {
		row = txnproto.Row{Key: op.Key}
	}
	return row, true
}

// widenScan raises the row limit of the scan request m by the number of buffered deletes in the scan's range. The
// shard does not know of these deletes, so it may return the deleted rows and count them towards the limit.
// overlayScan later marks those rows as deleted.
func (w *writeBuffer) widenScan(m *wire.Message) {
	for i := range w.writes {
		if write := &w.writes[i]; write.Kind == txnproto.Delete && w.covers(m, m.Op.Key, write.Key) {
			m.Op.Limit++
		}
	}
}

// overlayScan applies the buffered writes to the rows in m, which is a shard's reply to a scan. lo is the first key
// of the scan's range.
func (w *writeBuffer) overlayScan(m *wire.Message, lo txnproto.Key) {
	rows := m.Result.Rows
	for i := range w.writes {
		write := &w.writes[i]
		if !w.covers(m, lo, write.Key) {
			continue
		}
		if at, found := searchRows(rows, write.Key); found {
			rows[at] = ownRow(write)
		} else {
			rows = slices.Insert(rows, at, ownRow(write))
		}
	}
	m.Result.Rows = rows
}

// covers reports whether key k belongs to m.Shard and lies in the range [lo, m.Op.End). m is a scan request or its
// reply.
func (w *writeBuffer) covers(m *wire.Message, lo, k txnproto.Key) bool {
	return lo <= k && k < m.Op.End && w.s.c.cluster.ShardOf(k) == m.Shard
}

// attachAll adds all writes to m.
func (w *writeBuffer) attachAll(m *wire.Message) { m.Ops = append(m.Ops, w.writes...) }

// attachShard adds to m the buffered writes that belong to m.Shard.
func (w *writeBuffer) attachShard(m *wire.Message) {
	for _, write := range w.writes {
		if w.s.c.cluster.ShardOf(write.Key) == m.Shard {
			write.Beside = len(w.s.branches.list) > 1
			m.Ops = append(m.Ops, write)
		}
	}
}

// seal prepares the buffer for the commit. It makes each shard that has a buffered write a participant. It also
// sorts the writes by key, so that two commits cannot deadlock over their write locks within a shard.
func (w *writeBuffer) seal() {
	s := w.s
	for i := range w.writes {
		s.branches.add(s.c.cluster.ShardOf(w.writes[i].Key)).Wrote = true
	}
	slices.SortFunc(w.writes, func(a, b txnproto.Op) int { return cmp.Compare(a.Key, b.Key) })
}
