package nodes

import (
	"encoding/binary"
	"math"
	"slices"

	"interleave/txnproto"
)

// appendOld appends the older versions and what is to be collected of them.
func (s *Store) appendOld(b []byte) []byte {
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
		for _, o := range s.older(at) {
			b = appendPut(b, &txnproto.Put{Key: k, Value: o.value, Deleted: o.deleted})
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

// readOld reads what appendOld wrote after the watermark. The newest versions are there already.
func (s *Store) readOld(r *reader) {
	for i := r.u64(); i > 0 && !r.bad; i-- {
		p := r.put()
		row, ok := s.rows.find(p.Key)
		if !ok {
			r.bad = true
			return
		}
		at := s.chainOf(row)
		s.chains[at] = append(s.chains[at], oldVersion{p.Value, s.readVersion(r), p.Deleted})
		s.count(1)
	}
	for i := r.u64(); i > 0 && !r.bad; i-- {
		s.garbage = append(s.garbage, superseded{txnproto.Key(r.u64()), s.readVersion(r), s.readVersion(r)})
	}
}

// mostVersion is the largest number of a version: timestamps may come from clocks, and
// are large then.
func (s *Store) mostVersion() txnproto.Version {
	switch s.versioning {
	case txnproto.VersionByCommit, txnproto.VersionByBegin, txnproto.VersionByAge:
		return math.MaxInt64
	case txnproto.VersionLatest, txnproto.VersionByExposure:
		return math.MaxUint32
	default:
		panic("nodes: unknown versioning")
	}
}

// appendVersion appends a version as wide as mostVersion.
func (s *Store) appendVersion(b []byte, v txnproto.Version) []byte {
	if s.mostVersion() > math.MaxUint32 {
		return binary.LittleEndian.AppendUint64(b, uint64(v))
	}
	return binary.LittleEndian.AppendUint32(b, uint32(v))
}

func (s *Store) readVersion(r *reader) txnproto.Version {
	if s.mostVersion() > math.MaxUint32 {
		return txnproto.Version(r.u64())
	}
	return txnproto.Version(r.u32())
}
