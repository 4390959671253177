package audit

import (
	"interleave/internal/base/freelist"
	"interleave/internal/base/hashtable"
	"interleave/internal/base/memory"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// content is what a row holds. The value of an absent row is 0.
type content struct {
	value  txnproto.Value
	exists bool
}

func contentOfRow(r *txnproto.Row) content {
	if !r.Exists {
		return content{}
	}
	return content{r.Value, true}
}

func contentOfPut(p *txnproto.Put) content {
	if p.Deleted {
		return content{}
	}
	return content{p.Value, true}
}

// version is one installed version of a key.
type version struct {
	value  txnproto.Value
	state  uint64 // the version number, and in the lowest bit whether the row exists; 0: none
	writer txnproto.TxnID
	older  uint64 // position in the versionLog of the key's previously superseded version, plus 1
}

func newVersion(number txnproto.Version, c content, writer txnproto.TxnID) version {
	v := version{value: c.value, state: uint64(number) << 1, writer: writer}
	if c.exists {
		v.state |= 1
	}
	return v
}

func (v *version) number() txnproto.Version { return txnproto.Version(v.state >> 1) }
func (v *version) content() content         { return content{v.value, v.state&1 != 0} }

// versionTable holds the newest version of each written key. Keys are hashed, until so many of
// the initial ones are written that an array of them all is not much larger.
type versionTable struct {
	direct    []version                              // by key
	directLen int                                    // the length that direct may take; 0 if the initial keys are too many
	hashed    hashtable.Table[txnproto.Key, version] // the other keys

	keys int
	none version
}

const (
	maxDirect   = 4 << 20
	directShare = 16 // direct is allocated when one initial key in so many is written
)

func newVersionTable(initialKeys uint64) (t versionTable) {
	if initialKeys <= maxDirect {
		t.directLen = int(initialKeys)
	}
	return t
}

// get returns the newest version of k. If k was never written, it is zero and must not be changed.
func (t *versionTable) get(k txnproto.Key) *version {
	if uint64(k) < uint64(len(t.direct)) {
		return &t.direct[k]
	}
	if i, ok := t.hashed.Find(k); ok {
		return &t.hashed.At(i).Value
	}
	return &t.none
}

// prefetch loads the newest versions of the keys into the processor cache.
func (t *versionTable) prefetch(queue []access) {
	for i := range queue {
		if k := queue[i].key; uint64(k) < uint64(len(t.direct)) {
			memory.Prefetch(&t.direct[k])
		} else {
			t.hashed.PrefetchSlot(k)
		}
	}
	for i := 0; t.hashed.Len() > 0 && i < len(queue); i++ {
		if k := queue[i].key; uint64(k) >= uint64(len(t.direct)) {
			t.hashed.PrefetchEntry(k)
		}
	}
}

// add stores the first version of k.
func (t *versionTable) add(k txnproto.Key, v version) {
	t.keys++
	if uint64(k) < uint64(len(t.direct)) {
		t.direct[k] = v
		return
	}
	t.hashed.At(t.hashed.Add(k)).Value = v
	if t.direct == nil && t.directLen > 0 && directShare*t.keys >= t.directLen {
		old := *t
		*t = versionTable{direct: make([]version, t.directLen)}
		for k, v := range old.all {
			t.add(k, *v)
		}
	}
}

// all yields each written key and its newest version.
func (t *versionTable) all(yield func(txnproto.Key, *version) bool) {
	for k := range t.direct {
		if v := &t.direct[k]; v.state != 0 && !yield(txnproto.Key(k), v) {
			return
		}
	}
	for i := range t.hashed.Len() {
		if e := t.hashed.At(i); !yield(e.Key, &e.Value) {
			return
		}
	}
}

// versionLog holds superseded versions, in order of supersession, for as long as a read may return them.
type versionLog struct {
	segments   []*segment
	first, end uint64 // positions
	free       []*segment
}

type segment struct {
	versions [segmentLen]version
	filled   event.Time
}

const (
	segmentLen  = 2048
	minSegments = 4
	maxSegments = 512 // 32 MB, however long an attempt stays open
)

// append adds v and returns the link to it.
func (l *versionLog) append(v version) uint64 {
	if l.end%segmentLen == 0 {
		l.segments = append(l.segments, freelist.Record(&l.free))
	}
	l.segments[len(l.segments)-1].versions[l.end%segmentLen] = v
	l.end++
	return l.end
}

// trim discards the segments that were filled before horizon.
// REQUIRES: the last segment but one has been filled since the previous call.
func (l *versionLog) trim(now, horizon event.Time) {
	l.segments[len(l.segments)-2].filled = now
	for n := len(l.segments); n > maxSegments || n > minSegments && l.segments[0].filled < horizon; n-- {
		if len(l.free) == 0 {
			l.free = append(l.free, l.segments[0])
		}
		l.segments[0] = nil
		l.segments, l.first = l.segments[1:], l.first+segmentLen
	}
}

// find searches newest and the versions that it has superseded. If there is no match, discarded
// says whether there may have been one.
func (l *versionLog) find(newest *version, match func(*version) bool) (v *version, discarded bool) {
	for v = newest; !match(v); {
		if v.older <= l.first {
			return nil, v.older != 0
		}
		at := v.older - 1 - l.first
		v = &l.segments[at/segmentLen].versions[at%segmentLen]
	}
	return v, false
}

// versionID names a version of a key.
type versionID struct {
	key    txnproto.Key
	number txnproto.Version
}
