package shardlog

import (
	"encoding/binary"

	"interleave/nodes/storage"
	"interleave/nodes/storage/codec"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// Violation returns a key at which one of the guards fails.
func (m *Machine) Violation(guards []commit.Guard) (txnproto.Key, bool) {
	for _, g := range guards {
		if k, ok := storage.WrittenAfter(m.Store, g.Key, g.End, g.Version); ok {
			return k, true
		}
	}
	return 0, false
}

func appendGuards(b []byte, guards []commit.Guard) []byte {
	le := binary.LittleEndian
	b = le.AppendUint32(b, uint32(len(guards)))
	for _, g := range guards {
		b = le.AppendUint64(le.AppendUint64(le.AppendUint64(b, uint64(g.Key)), uint64(g.End)), uint64(g.Version))
	}
	return b
}

func readGuards(r *codec.Reader, guards []commit.Guard) []commit.Guard {
	n := r.U32()
	if n == 0 || uint64(n)*commit.GuardBytes > uint64(len(r.Rest)) {
		r.Bad = true
		return guards
	}
	for range n {
		guards = append(guards, commit.Guard{Key: txnproto.Key(r.U64()), End: txnproto.Key(r.U64()), Version: txnproto.Version(r.U64())})
	}
	return guards
}
