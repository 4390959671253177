package history

import "fmt"

// Chunk sizes double from minChunkBytes to maxChunkBytes. A chunk exceeds its usual size if a single record needs
// more room. The size is capped so that at least chunksPerWindow chunks fit in Options.WindowBytes.
const (
	minChunkBytes = 4 << 10
	maxChunkBytes = 1 << 20
	// chunksPerWindow is the minimum number of chunks that fit in Options.WindowBytes. With that many, discarding
	// half of the chunks discards about half of the recorded bytes.
	chunksPerWindow = 8
)

// recording is an append-only log of records, encoded as codec.go describes. Its chunks contain no
// pointers, so the garbage collector does not scan them.
type recording struct {
	chunks []chunk
	deltas deltas // the state of the delta encoder at the end of the last chunk
	bytes  int64  // the encoded size of all chunks

	nextChunkBytes, maxChunkBytes int

	longestDuration Time    // the longest duration of a committed transaction
	totalDuration   float64 // the sum of the durations of all committed transactions
	lastEnd         Time    // the largest Commit.End
}

// chunk is a sequence of whole records that can be decoded without the other chunks.
type chunk struct {
	data []byte
	recordStats
}

// recordStats summarizes records, so that the checker can allocate its tables at their final size.
type recordStats struct {
	ownLevels bool // some commit has its own level
	commits   int
	// The field others is the number of abort and install records. Each such record may belong to a transaction that
	// has no commit record, and that therefore needs an extra entry in the txnTable.
	others int
	reads  int // the number of single-key reads, excluding the keys that scans saw
	scans  int
	writes int

	minTxn, maxTxn TxnID
	minKey, maxKey Key // the smallest and largest written key
}

func emptyStats() recordStats { return recordStats{minTxn: ^TxnID(0), minKey: ^Key(0)} }

func (s *recordStats) addTxn(t TxnID) {
	s.minTxn, s.maxTxn = min(s.minTxn, t), max(s.maxTxn, t)
}

func newRecording(windowBytes int64) recording {
	limit := int(min(maxChunkBytes, max(windowBytes/chunksPerWindow, 1)))
	return recording{nextChunkBytes: min(minChunkBytes, limit), maxChunkBytes: limit}
}

func (r *recording) lastChunk() *chunk { return &r.chunks[len(r.chunks)-1] }

// fits reports whether the last chunk has room for n more bytes. addCommit, addAbort and addInstall
// require that the last chunk has room for their record.
func (r *recording) fits(n int) bool {
	if len(r.chunks) == 0 {
		return false
	}
	data := r.lastChunk().data
	return cap(data)-len(data) >= n
}

// addChunk starts a chunk with room for at least n bytes.
func (r *recording) addChunk(n int) {
	r.chunks = append(r.chunks, chunk{data: make([]byte, 0, max(r.nextChunkBytes, n)), recordStats: emptyStats()})
	r.nextChunkBytes = min(2*r.nextChunkBytes, r.maxChunkBytes)
	r.deltas = deltas{}
}

func (r *recording) addCommit(c *Commit) {
	ch := r.lastChunk()
	r.extend(ch, appendCommit(ch.data, &r.deltas, c))
	ch.ownLevels = ch.ownLevels || c.Level != NoLevel
	ch.commits++
	ch.reads += len(c.Reads)
	ch.scans += len(c.Scans)
	ch.addTxn(c.Txn)

	r.longestDuration = max(r.longestDuration, c.End-c.Begin)
	r.totalDuration += float64(c.End - c.Begin)
	r.lastEnd = max(r.lastEnd, c.End)
}

func (r *recording) addAbort(txn TxnID) {
	ch := r.lastChunk()
	r.extend(ch, appendAbort(ch.data, &r.deltas, txn))
	ch.others++
	ch.addTxn(txn)
}

func (r *recording) addInstall(txn TxnID, shard ShardID, writes []Write) {
	ch := r.lastChunk()
	r.extend(ch, appendInstall(ch.data, &r.deltas, txn, shard, writes))
	for i := range writes {
		ch.minKey, ch.maxKey = min(ch.minKey, writes[i].Key), max(ch.maxKey, writes[i].Key)
	}
	ch.others++
	ch.writes += len(writes)
	ch.addTxn(txn)
}

// extend sets ch.data to data, which is ch.data with one record appended, and updates r.bytes.
func (r *recording) extend(ch *chunk, data []byte) {
	r.bytes += int64(len(data) - len(ch.data))
	ch.data = data
}

func (r *recording) dropOlderHalf() {
	drop := len(r.chunks) / 2
	for i := range drop {
		r.bytes -= int64(len(r.chunks[i].data))
	}
	kept := copy(r.chunks, r.chunks[drop:])
	clear(r.chunks[kept:])
	r.chunks = r.chunks[:kept]
}

// stats returns the summary of all chunks.
func (r *recording) stats() recordStats {
	s := emptyStats()
	for i := range r.chunks {
		c := &r.chunks[i]
		s.ownLevels = s.ownLevels || c.ownLevels
		s.commits += c.commits
		s.others += c.others
		s.reads += c.reads
		s.scans += c.scans
		s.writes += c.writes
		s.minTxn, s.maxTxn = min(s.minTxn, c.minTxn), max(s.maxTxn, c.maxTxn)
		s.minKey, s.maxKey = min(s.minKey, c.minKey), max(s.maxKey, c.maxKey)
	}
	return s
}

// recordVisitor holds a callback for each kind of record. A callback receives the decoded header of a record. If
// the record has a body, the callback also receives a cursor at the body, and must consume the body. Records whose
// callback is nil are skipped.
type recordVisitor struct {
	commit  func(cur *cursor, chunk int, h *commitHead)
	abort   func(txn TxnID)
	install func(cur *cursor, txn TxnID, shard ShardID, writes int)
}

// visit decodes the records in order.
func (r *recording) visit(v recordVisitor) {
	var h commitHead
	for i := range r.chunks {
		cur := cursor{b: r.chunks[i].data}
		for !cur.done() {
			switch tag := cur.tag(); tag {
			case tagCommit, tagCommitWithLevel:
				cur.commitHead(tag, &h)
				if v.commit != nil {
					v.commit(&cur, i, &h)
				} else {
					cur.skipCommitBody(&h)
				}
			case tagAbort:
				txn := cur.txn()
				if v.abort != nil {
					v.abort(txn)
				}
			case tagInstall:
				txn, shard, n := cur.installHead()
				if v.install != nil {
					v.install(&cur, txn, shard, n)
				} else {
					cur.skip(n * varintsPerWrite)
				}
			default:
				panic(fmt.Sprintf("history: unknown tag %d in a chunk at byte %d", tag, cur.off-1))
			}
		}
	}
}

// replay passes every record to sink in order. It reuses the slices between calls.
func (r *recording) replay(sink Sink) {
	var commit Commit
	var writes []Write
	r.visit(recordVisitor{
		commit: func(cur *cursor, _ int, h *commitHead) {
			cur.commitBody(h, &commit)
			sink.Commit(&commit)
		},
		abort: sink.Abort,
		install: func(cur *cursor, txn TxnID, shard ShardID, n int) {
			writes = cur.appendWrites(writes[:0], n)
			sink.Install(txn, shard, writes)
		},
	})
}
