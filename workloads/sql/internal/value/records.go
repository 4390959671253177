package value

import (
	"encoding/binary"

	"interleave/txnproto"
)

// RecordHeap stores the columns of all row versions. To a protocol, a row is a single txnproto.Value, which is
// locked, versioned and checked as a unit. That value is the address of a record in the heap. Records are
// never freed, because a snapshot may still read an old version.
type RecordHeap struct {
	chunks [][]byte // each has recordChunk bytes, or one longer record
	texts  []string
	ids    map[string]uint64 // the position of each string in texts
	buffer []byte
}

const (
	recordBits  = 16
	recordChunk = 1 << recordBits
)

// Put stores a row and returns its address, which is positive.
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

// Get decodes the record at an address into row, which must have the record's number of columns.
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

// text interns a string and returns its ID.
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
