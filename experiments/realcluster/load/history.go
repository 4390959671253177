package load

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math"
	"os"

	"interleave/experiments/realcluster/transport"
	"interleave/internal/base/atomicfile"
	"interleave/txnproto"
	"interleave/txnproto/history"
)

// readSet is what an attempt has read from other transactions.
type readSet struct {
	rows  []history.Read
	scans []history.Scan
}

func readOf(row txnproto.Row) history.Read {
	return history.Read{Key: history.Key(row.Key), Version: history.Version(row.Version)}
}

func (s *readSet) addRow(op *txnproto.Op, row txnproto.Row) {
	if op.Kind.Reads() && !row.Own && !row.Skipped && !row.Dirty {
		s.rows = append(s.rows, readOf(row))
	}
}

// addScan records one shard's part of a scan. It splits the range around the rows that have no version.
func (s *readSet) addScan(op *txnproto.Op, reply *transport.Message) {
	part := history.Scan{Lo: history.Key(op.Key), Shard: history.ShardID(reply.From)}
	endPart := func(end txnproto.Key) {
		part.Hi = history.Key(end)
		s.scans = append(s.scans, part)
		part.Lo, part.Seen = part.Hi+1, nil
	}
	for _, row := range reply.Rows {
		if row.Own || row.Dirty {
			endPart(row.Key)
		} else if row.Version != 0 {
			part.Seen = append(part.Seen, readOf(row))
		}
	}
	if op.Limit != 0 { // The shard has stopped at the last row that was needed.
		op = &reply.Ops[0]
	}
	endPart(op.End)
}

// historyFile keeps the history on disk until the run is over. The checker then takes no CPU time from the measurement,
// and can read the history again if it has retained too little of it; a real run cannot be repeated for that.
type historyFile struct {
	*history.Writer
	file *os.File
	fail func(error)
}

func newHistoryFile(l *Load, header history.Header) (*historyFile, error) {
	file, err := atomicfile.Scratch(cmp.Or(l.Dir, os.TempDir()))
	if err != nil {
		return nil, err
	}
	context.AfterFunc(l.ctx, func() { file.Close() })
	h := &historyFile{file: file, fail: l.cluster.Fail}
	h.Writer, err = history.NewWriter(h, header)
	return h, err
}

// Write fails the run at once if the disk is full. The history.Writer would report that only at the end.
func (h *historyFile) Write(p []byte) (int, error) {
	n, err := h.file.Write(p)
	if err != nil {
		h.fail(fmt.Errorf("cannot write the history: %w", err))
	}
	return n, err
}

// addWrites records the versions in a shard's report. A write without one was never visible.
func (h *historyFile) addWrites(m *transport.Message) {
	var writes []history.Write
	for _, p := range m.Puts {
		if p.Version != 0 {
			writes = append(writes, history.Write{Key: history.Key(p.Key), Version: history.Version(p.Version), Tombstone: p.Deleted, Value: int64(p.Value)})
		}
	}
	h.Install(history.TxnID(m.Tx.ID), history.ShardID(m.From), writes)
}

func (h *historyFile) contents() io.Reader { return io.NewSectionReader(h.file, 0, math.MaxInt64) }

// check completes the history and checks it, in bounded memory.
func (h *historyFile) check(options history.Options) (*history.Result, error) {
	if err := h.Close(); err != nil {
		return nil, err
	}
	options.Online = &history.Online{}
	for {
		reader, err := history.NewReader(h.contents())
		if err != nil {
			return nil, err
		}
		recorder := history.NewRecorder(options)
		if err := reader.ReadAll(recorder); err != nil {
			return nil, err
		}
		if result := recorder.Check(); !options.Online.Retry(result) {
			return result, nil
		}
	}
}
