package history

import "encoding/binary"

// A record in a chunk is a tag byte followed by varints. Ids, times and keys are stored as
// differences (Δ) from the previous record or key, so most take one or two bytes. The differences
// restart from zero in each chunk.
//
//	commit   head: tag, level (only after tagCommitWithLevel), Δtxn, Δrequest, client, class,
//	               begin − previous end, end − begin, writes+1, number of reads, number of scans
//	         body: per read (Δkey, version),
//	               per scan (lo, hi−lo, shard+1, number seen, per key seen (Δkey, version))
//	abort    head: tag, Δtxn
//	install  head: tag, Δtxn, shard+1, number of writes
//	         body: per write (Δkey, version·2 + tombstone, value)
const (
	tagCommit = iota + 1
	tagAbort
	tagInstall
	tagCommitWithLevel
)

const (
	varintsPerRead  = 2
	varintsPerWrite = 3
)

// deltas holds the previous values from which differences are taken. The encoder and the decoder
// update it in the same way.
type deltas struct {
	txn     uint64
	request uint64
	end     int64
}

func zigzag(v int64) uint64   { return uint64(v<<1) ^ uint64(v>>63) }
func unzigzag(u uint64) int64 { return int64(u>>1) ^ -int64(u&1) }
func putSigned(b []byte, v int64) []byte {
	return binary.AppendUvarint(b, zigzag(v))
}

// These are upper bounds of encoded sizes. The Recorder reserves that much room before it appends a
// record, so that a chunk is never reallocated.
const (
	maxVarint      = binary.MaxVarintLen64
	maxCommitHead  = 2 + 9*maxVarint
	maxReadBytes   = varintsPerRead * maxVarint
	maxScanHead    = 4 * maxVarint
	maxAbortBytes  = 1 + maxVarint
	maxInstallHead = 1 + 3*maxVarint
	maxWriteBytes  = varintsPerWrite * maxVarint
)

func maxCommitBytes(c *Commit) int {
	n := maxCommitHead + len(c.Reads)*maxReadBytes
	for i := range c.Scans {
		n += maxScanHead + len(c.Scans[i].Seen)*maxReadBytes
	}
	return n
}

func maxInstallBytes(writes []Write) int { return maxInstallHead + len(writes)*maxWriteBytes }

func appendCommit(b []byte, d *deltas, c *Commit) []byte {
	if c.Level == NoLevel {
		b = append(b, tagCommit)
	} else {
		b = append(b, tagCommitWithLevel, byte(c.Level))
	}
	b = putSigned(b, int64(uint64(c.Txn)-d.txn))
	b = putSigned(b, int64(uint64(c.Request)-d.request))
	b = binary.AppendUvarint(b, uint64(c.Client))
	b = binary.AppendUvarint(b, uint64(c.Class))
	b = putSigned(b, int64(c.Begin)-d.end)
	b = putSigned(b, int64(c.End-c.Begin))
	b = binary.AppendUvarint(b, uint64(c.Writes+1))
	b = binary.AppendUvarint(b, uint64(len(c.Reads)))
	b = binary.AppendUvarint(b, uint64(len(c.Scans)))
	b = appendReads(b, c.Reads)
	for i := range c.Scans {
		s := &c.Scans[i]
		b = binary.AppendUvarint(b, uint64(s.Lo))
		b = binary.AppendUvarint(b, uint64(s.Hi-s.Lo))
		b = binary.AppendUvarint(b, uint64(s.Shard+1))
		b = binary.AppendUvarint(b, uint64(len(s.Seen)))
		b = appendReads(b, s.Seen)
	}
	d.txn, d.request, d.end = uint64(c.Txn), uint64(c.Request), int64(c.End)
	return b
}

func appendReads(b []byte, reads []Read) []byte {
	var key uint64
	for _, r := range reads {
		b = putSigned(b, int64(uint64(r.Key)-key))
		b = binary.AppendUvarint(b, uint64(r.Version))
		key = uint64(r.Key)
	}
	return b
}

func appendAbort(b []byte, d *deltas, txn TxnID) []byte {
	b = append(b, tagAbort)
	b = putSigned(b, int64(uint64(txn)-d.txn))
	d.txn = uint64(txn)
	return b
}

func appendInstall(b []byte, d *deltas, txn TxnID, shard ShardID, writes []Write) []byte {
	b = append(b, tagInstall)
	b = putSigned(b, int64(uint64(txn)-d.txn))
	b = binary.AppendUvarint(b, uint64(shard+1))
	b = binary.AppendUvarint(b, uint64(len(writes)))
	var key uint64
	for i := range writes {
		w := &writes[i]
		b = putSigned(b, int64(uint64(w.Key)-key))
		b = binary.AppendUvarint(b, w.packed())
		b = putSigned(b, w.Value)
		key = uint64(w.Key)
	}
	d.txn = uint64(txn)
	return b
}

// cursor decodes the records of one chunk. It reads only what this process has encoded, so it does
// not validate its input: a malformed chunk causes an index panic.
type cursor struct {
	b   []byte
	off int
	d   deltas
}

func (c *cursor) done() bool { return c.off >= len(c.b) }

func (c *cursor) uvarint() uint64 {
	var v uint64
	for s, off, bytes := uint(0), c.off, c.b; ; s += 7 {
		b := bytes[off]
		off++
		v |= uint64(b&0x7f) << (s & 63)
		if b < 0x80 {
			c.off = off
			return v
		}
	}
}

// skip passes over n varints, each of which ends with a byte below 0x80.
func (c *cursor) skip(n int) {
	off := c.off
	for ; n > 0; off++ {
		n -= int(^c.b[off] >> 7)
	}
	c.off = off
}

func (c *cursor) signed() int64 { return unzigzag(c.uvarint()) }

func (c *cursor) tag() byte {
	t := c.b[c.off]
	c.off++
	return t
}

func (c *cursor) txn() TxnID {
	c.d.txn += uint64(c.signed())
	return TxnID(c.d.txn)
}

// commitHead is a commit record without its body, so Commit.Reads and Commit.Scans are nil. commitHead.reads and
// commitHead.scans give the number of reads and scans that follow in the chunk.
type commitHead struct {
	Commit
	reads, scans int
}

func (c *cursor) commitHead(tag byte, h *commitHead) {
	h.Level = NoLevel
	if tag == tagCommitWithLevel {
		h.Level = Level(c.tag())
	}
	h.Txn = c.txn()
	c.d.request += uint64(c.signed())
	h.Request = RequestID(c.d.request)
	h.Client = uint32(c.uvarint())
	h.Class = uint16(c.uvarint())
	h.Begin = Time(c.d.end + c.signed())
	h.End = h.Begin + Time(c.signed())
	c.d.end = int64(h.End)
	h.Writes = int(c.uvarint()) - 1
	h.reads = int(c.uvarint())
	h.scans = int(c.uvarint())
}

// commitBody decodes the body of the commit record whose head is h. It stores the whole record in *out, reusing the
// slices that *out already has.
func (c *cursor) commitBody(h *commitHead, out *Commit) {
	reads, scans := out.Reads[:0], out.Scans[:0]
	var key Key
	for range h.reads {
		r := c.read(key)
		reads = append(reads, r)
		key = r.Key
	}
	for i := range h.scans {
		if i < cap(scans) {
			scans = scans[:i+1] // reuse the element's Seen slice too
		} else {
			scans = append(scans, Scan{})
		}
		c.scan(&scans[i])
	}
	*out = h.Commit
	out.Reads, out.Scans = reads, scans
}

func (c *cursor) skipCommitBody(h *commitHead) {
	c.skip(h.reads * varintsPerRead)
	c.skipScans(h.scans)
}

// read decodes the next read. prev is the key of the previous read, to which the stored key is relative.
func (c *cursor) read(prev Key) Read {
	k := Key(uint64(prev) + uint64(c.signed()))
	return Read{Key: k, Version: Version(c.uvarint())}
}

// eachKey consumes n reads or n writes, and visits their keys. The argument varints is the number of varints that
// encode one read or write.
func (c *cursor) eachKey(n, varints int, visit func(Key)) {
	var key Key
	for range n {
		key += Key(c.signed())
		c.skip(varints - 1)
		visit(key)
	}
}

// scanHead decodes all fields of a scan except Scan.Seen, and returns the number of elements of Scan.Seen.
func (c *cursor) scanHead(s *Scan) int {
	s.Lo = Key(c.uvarint())
	s.Hi = s.Lo + Key(c.uvarint())
	s.Shard = ShardID(c.uvarint()) - 1
	return int(c.uvarint())
}

// scan decodes a whole scan into s, reusing s.Seen.
func (c *cursor) scan(s *Scan) {
	n := c.scanHead(s)
	s.Seen = s.Seen[:0]
	var key Key
	for range n {
		r := c.read(key)
		s.Seen = append(s.Seen, r)
		key = r.Key
	}
}

func (c *cursor) skipScans(n int) {
	var s Scan
	for range n {
		c.skip(c.scanHead(&s) * varintsPerRead)
	}
}

func (c *cursor) installHead() (txn TxnID, shard ShardID, writes int) {
	txn = c.txn()
	shard = ShardID(c.uvarint()) - 1
	return txn, shard, int(c.uvarint())
}

// write decodes the next write. prev is the key of the previous write, to which the stored key is
// relative.
func (c *cursor) write(prev Key) Write {
	k := Key(uint64(prev) + uint64(c.signed()))
	v := c.uvarint()
	return Write{Key: k, Version: Version(v >> 1), Tombstone: v&1 != 0, Value: c.signed()}
}

// appendWrites decodes the body of an install record with n writes, and appends the writes to the given slice.
func (c *cursor) appendWrites(out []Write, n int) []Write {
	var key Key
	for range n {
		w := c.write(key)
		out = append(out, w)
		key = w.Key
	}
	return out
}
