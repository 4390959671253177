package value

import (
	"encoding/binary"

	"interleave/txnproto"
)

// RecordHeap keeps the columns of rows. To the database a row is one word (txnproto.Value), and is
// locked, versioned and judged as one; the word says where its columns stand here. What has been
// written stays: an older version may still be read.
type RecordHeap struct {
	chunks [][]byte // of recordChunk bytes, or of one longer record
	texts  []string
	ids    map[string]uint64 // of texts
	buffer []byte
}

const (
	recordBits  = 16
	recordChunk = 1 << recordBits
)

// Put returns the word of a row with those columns. It is above 0.
func (r *RecordHeap) Put(row []Value) txnproto.Value {
	b := r.buffer[:0]
	for i := range row {
		v := &row[i]
		b = append(b, byte(v.kind))
		switch v.kind {
		case Null:
		case Text:
			b = binary.AppendUvarint(b, r.text(v.s))
		case Numeric:
			b = append(b, v.scale)
			fallthrough
		case Bool, Int, Float:
			b = binary.AppendVarint(b, v.n)
		default:
			panic("sql: unknown kind")
		}
	}
	r.buffer = b
	last := len(r.chunks) - 1
	if last < 0 || len(r.chunks[last])+len(b) > recordChunk {
		r.chunks = append(r.chunks, make([]byte, 0, max(recordChunk, len(b))))
		last++
	}
	at := len(r.chunks[last])
	r.chunks[last] = append(r.chunks[last], b...)
	return txnproto.Value(last)<<recordBits | txnproto.Value(at) + 1
}

// Get reads the columns of a row into row, which has as many as it.
func (r *RecordHeap) Get(word txnproto.Value, row []Value) {
	word--
	b := r.chunks[word>>recordBits][word&(recordChunk-1):]
	for i := range row {
		v := Value{kind: Kind(b[0])}
		b = b[1:]
		switch v.kind {
		case Null:
		case Text:
			id, n := binary.Uvarint(b)
			v.s, b = r.texts[id], b[n:]
		default:
			if v.kind == Numeric {
				v.scale, b = b[0], b[1:]
			}
			var n int
			v.n, n = binary.Varint(b)
			b = b[n:]
		}
		row[i] = v
	}
}

// text returns the number of a text, which is always the same.
func (r *RecordHeap) text(s string) uint64 {
	id, ok := r.ids[s]
	if !ok {
		if r.ids == nil {
			r.ids = map[string]uint64{}
		}
		id = uint64(len(r.texts))
		r.texts, r.ids[s] = append(r.texts, s), id
	}
	return id
}
