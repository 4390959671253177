package storage

import (
	"encoding/binary"
	"math"
	"slices"

	"interleave/nodes/storage/codec"
	"interleave/txnproto"
)

// Codec writes a store to a snapshot, and reads it back.
type Codec struct{ *Store }

// AppendRows appends the newest version of each written row, in key order.
func (s Codec) AppendRows(b []byte) []byte { return s.appendRows(b, s.sortedRows()) }

func (s Codec) appendRows(b []byte, rows []writtenRow) []byte {
	b = slices.Grow(b, 8+len(rows)*(codec.PutBytes+codec.VersionBytes))
	b = binary.LittleEndian.AppendUint64(b, uint64(len(rows)))
	for i := range rows {
		r := &rows[i]
		b = codec.AppendPut(b, &txnproto.Put{Key: r.key, Value: r.value, Deleted: r.deleted()})
		b = s.appendVersion(b, r.version())
	}
	return b
}

// ReadRows reads what AppendRows wrote. REQUIRES: s is in its initial state.
func (s Codec) ReadRows(r *codec.Reader) {
	for i := r.U64(); i > 0 && !r.Bad; i-- {
		p := r.Put()
		s.Install(&p, 1)
		s.set(s.find(p.Key), oldVersion{p.Value, s.readVersion(r), p.Deleted})
	}
}

// Values returns how many row values AppendRows and AppendOld encode.
func (s Codec) Values() int { return s.written - s.tombstones + s.old }

// AppendOld appends the watermark, the old versions and the garbage collection queue.
func (s Codec) AppendOld(b []byte) []byte {
	le := binary.LittleEndian
	live := s.garbage[s.garbageAt:]
	b = le.AppendUint64(b, uint64(s.watermark))
	b = le.AppendUint64(b, uint64(s.old))
	keys := make([]txnproto.Key, len(live)) // every older version has an element of live
	for i := range live {
		keys[i] = live[i].key
	}
	slices.Sort(keys)
	for _, k := range slices.Compact(keys) {
		at, _ := s.rows.find(k)
		for _, o := range s.chainAt(at) {
			b = codec.AppendPut(b, &txnproto.Put{Key: k, Value: o.value, Deleted: o.deleted})
			b = s.appendVersion(b, o.version)
		}
	}
	b = le.AppendUint64(b, uint64(len(live)))
	for _, g := range live {
		b = le.AppendUint64(b, uint64(g.key))
		b = s.appendVersion(b, g.version)
		b = s.appendVersion(b, g.by)
	}
	return b
}

// ReadOld reads what AppendOld wrote. REQUIRES: ReadRows has been called.
func (s Codec) ReadOld(r *codec.Reader) {
	s.watermark = txnproto.Version(r.U64())
	for i := r.U64(); i > 0 && !r.Bad; i-- {
		p := r.Put()
		row, ok := s.rows.find(p.Key)
		if !ok {
			r.Bad = true
			return
		}
		at := s.chainOf(row)
		s.chains[at] = append(s.chains[at], oldVersion{p.Value, s.readVersion(r), p.Deleted})
		s.countOld(1)
	}
	for i := r.U64(); i > 0 && !r.Bad; i-- {
		s.garbage = append(s.garbage, superseded{txnproto.Key(r.U64()), s.readVersion(r), s.readVersion(r)})
	}
}

// maxVersion is the largest valid version. Timestamps from clocks need 64 bits.
func (s *Store) maxVersion() txnproto.Version {
	switch s.versioning {
	case txnproto.VersionByCommit, txnproto.VersionByBegin, txnproto.VersionByAge:
		return math.MaxInt64
	case txnproto.VersionLatest, txnproto.VersionByExposure:
		return math.MaxUint32
	default:
		panic("nodes: unknown versioning")
	}
}

// appendVersion appends a version as wide as maxVersion.
func (s Codec) appendVersion(b []byte, v txnproto.Version) []byte {
	if s.maxVersion() > math.MaxUint32 {
		return binary.LittleEndian.AppendUint64(b, uint64(v))
	}
	return binary.LittleEndian.AppendUint32(b, uint32(v))
}

func (s Codec) readVersion(r *codec.Reader) txnproto.Version {
	if s.maxVersion() > math.MaxUint32 {
		return txnproto.Version(r.U64())
	}
	return txnproto.Version(r.U32())
}
