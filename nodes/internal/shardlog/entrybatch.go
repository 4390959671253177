package shardlog

import (
	"encoding/binary"

	"interleave/nodes/storage/codec"
	"interleave/txnproto"
)

// The encoding of an EntryBatch.

// batchHead is the encoded size of an empty batch.
const batchHead = 8

func appendBatch(b []byte, batch *txnproto.Batch) []byte {
	le := binary.LittleEndian
	b = le.AppendUint32(b, uint32(len(batch.Txns)))
	b = le.AppendUint32(b, uint32(len(batch.Claims)))
	for i := range batch.Txns {
		t := &batch.Txns[i]
		b = le.AppendUint64(b, uint64(t.ID))
		b = le.AppendUint64(b, uint64(t.Place))
		b = le.AppendUint32(b, uint32(t.Slot))
		b = le.AppendUint32(b, uint32(t.Claims))
	}
	for i := range batch.Claims {
		c := &batch.Claims[i]
		b = le.AppendUint64(b, uint64(c.Key))
		b = le.AppendUint64(b, uint64(c.End))
		b = le.AppendUint32(b, uint32(c.Shard))
		b = le.AppendUint32(b, uint32(c.Rows))
		bits := byte(0)
		if c.Exclusive {
			bits = 1
		}
		if c.InRange {
			bits |= 2
		}
		b = append(b, bits)
	}
	return b
}

// readBatch reads a batch that ends the buffer, and reports whether it is well formed.
func readBatch(r *codec.Reader, batch *txnproto.Batch) bool {
	txns, claims := r.U32(), r.U32()
	size := uint64(txns)*txnproto.BatchTxnBytes + uint64(claims)*txnproto.ClaimBytes
	if r.Bad || size != uint64(len(r.Rest)) {
		return false
	}
	sum := uint64(0)
	for range txns {
		t := txnproto.BatchTxn{
			ID: txnproto.TxnID(r.U64()), Place: txnproto.Place(r.U64()), Slot: int32(r.U32()), Claims: int32(r.U32()),
		}
		sum += uint64(uint32(t.Claims))
		batch.Txns = append(batch.Txns, t)
	}
	for range claims {
		c := txnproto.Claim{
			Key: txnproto.Key(r.U64()), End: txnproto.Key(r.U64()), Shard: txnproto.ShardID(r.U32()), Rows: int32(r.U32()),
		}
		bits := r.U8()
		c.Exclusive, c.InRange = bits&1 != 0, bits&2 != 0
		r.Bad = r.Bad || bits > 3
		batch.Claims = append(batch.Claims, c)
	}
	return !r.Bad && sum == uint64(claims)
}
