// Package codec has the little-endian primitives that log entries and snapshots are encoded with.
package codec

import (
	"encoding/binary"

	"interleave/txnproto"
)

// Encoded sizes.
const (
	PutBytes     = 17 // of a write, without its version
	VersionBytes = 8
)

// AppendPut appends the key, value and deletion flag of p.
func AppendPut(b []byte, p *txnproto.Put) []byte {
	le := binary.LittleEndian
	b = le.AppendUint64(b, uint64(p.Key))
	b = le.AppendUint64(b, uint64(p.Value))
	if p.Deleted {
		return append(b, 1)
	}
	return append(b, 0)
}

// Reader consumes fields from a buffer. Past its end it returns zeros and sets Bad.
type Reader struct {
	Rest []byte // not yet consumed
	Bad  bool
}

// Take consumes n bytes.
func (r *Reader) Take(n int) []byte {
	if len(r.Rest) < n {
		r.Bad = true
		return make([]byte, n)
	}
	v := r.Rest[:n]
	r.Rest = r.Rest[n:]
	return v
}

// U8 consumes a byte.
func (r *Reader) U8() uint8 { return r.Take(1)[0] }

// U32 consumes a 32-bit integer.
func (r *Reader) U32() uint32 { return binary.LittleEndian.Uint32(r.Take(4)) }

// U64 consumes a 64-bit integer.
func (r *Reader) U64() uint64 { return binary.LittleEndian.Uint64(r.Take(8)) }

// Put consumes what AppendPut wrote.
func (r *Reader) Put() txnproto.Put {
	le, b := binary.LittleEndian, r.Take(PutBytes)
	return txnproto.Put{Key: txnproto.Key(le.Uint64(b)), Value: txnproto.Value(le.Uint64(b[8:])), Deleted: b[16] != 0}
}
