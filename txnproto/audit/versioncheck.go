package audit

import (
	"cmp"
	"maps"
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// versionChecker matches each read of a written version with the install of that version,
// whichever comes first.
type versionChecker struct {
	*reporter
	horizon func() event.Time

	// queue delays reads and installs, so that the cache misses of their keys overlap.
	queue      []access
	newest     versionTable
	superseded versionLog
	// pending has the first read of each version that is not installed yet. A leader serves a write
	// before its log has it, and some protocols expose uncommitted writes.
	pending map[versionID]pendingRead
	// undone has the exposed writes of aborted attempts. A reply with one may still be in flight.
	undone      map[versionID]undoneWrite
	undoneLimit int // the size at which undone is pruned
	unverified  int
}

// access is a read or an install.
type access struct {
	key    txnproto.Key
	number txnproto.Version
	txn    txnproto.TxnID
	content
	isRead bool
}

const queueLen = 128

type pendingRead struct {
	reader txnproto.TxnID
	content
	discarded bool // the version may have been installed long ago
}

type undoneWrite struct {
	version
	at event.Time
}

func newVersionChecker(r *reporter, horizon func() event.Time) *versionChecker {
	return &versionChecker{
		reporter: r, horizon: horizon, queue: make([]access, 0, queueLen), newest: newVersionTable(r.Workload.InitialKeys()),
		pending: map[versionID]pendingRead{}, undone: map[versionID]undoneWrite{},
	}
}

func (c *versionChecker) read(reader txnproto.TxnID, k txnproto.Key, number txnproto.Version, got content) {
	c.enqueue(reader, k, number, got, true)
}

func (c *versionChecker) installed(writer txnproto.TxnID, p *txnproto.Put) {
	c.enqueue(writer, p.Key, p.Version, contentOfPut(p), false)
}

func (c *versionChecker) enqueue(txn txnproto.TxnID, k txnproto.Key, number txnproto.Version, what content, isRead bool) {
	c.queue = c.queue[:len(c.queue)+1]
	a := &c.queue[len(c.queue)-1]
	a.key, a.number, a.txn, a.content, a.isRead = k, number, txn, what, isRead
	if len(c.queue) == queueLen {
		c.flush()
	}
}

func (c *versionChecker) flush() {
	c.newest.prefetch(c.queue)
	segments := len(c.superseded.segments)
	for i := range c.queue {
		a := &c.queue[i]
		if !a.isRead {
			c.install(a.key, newVersion(a.number, a.content, a.txn))
		} else if v := c.newest.get(a.key); v.number() != a.number || v.content() != a.content {
			c.checkOtherVersion(a.txn, versionID{a.key, a.number}, a.content, v)
		}
	}
	c.queue = c.queue[:0]
	// Only now: the horizon does not cover a queued read of an attempt that has ended.
	if len(c.superseded.segments) > max(segments, 1) {
		c.superseded.trim(c.Now(), c.horizon())
	}
}

// newestOf returns the newest version of k, which is zero if k was never written.
func (c *versionChecker) newestOf(k txnproto.Key) *version {
	c.flush()
	return c.newest.get(k)
}

// checkOtherVersion checks a read that does not match the key's newest installed version.
func (c *versionChecker) checkOtherVersion(reader txnproto.TxnID, id versionID, got content, newest *version) {
	var v *version
	read := pendingRead{reader: reader, content: got}
	if id.number <= newest.number() {
		v, read.discarded = c.superseded.find(newest, func(v *version) bool { return v.number() == id.number })
	}
	if v != nil {
		c.compare(id, read, *v)
	} else if u, ok := c.undone[id]; ok {
		c.compare(id, read, u.version)
	} else if first, ok := c.pending[id]; !ok {
		c.pending[id] = read
	} else if first.content != got {
		c.report(&c.findings.Reads, "%v read %s at version %d of %s, but %v read %s",
			reader, c.describe(id.key, got), id.number, c.locate(id.key), first.reader, c.describe(id.key, first.content))
	}
}

func (c *versionChecker) compare(id versionID, read pendingRead, v version) {
	if read.content != v.content() {
		c.report(&c.findings.Reads, "%v read %s at version %d of %s; expected %s, which %v wrote",
			read.reader, c.describe(id.key, read.content), id.number, c.locate(id.key), c.describe(id.key, v.content()), v.writer)
	}
}

// install adds v to the versions of k.
func (c *versionChecker) install(k txnproto.Key, v version) {
	number, newest := v.number(), c.newest.get(k)
	c.resolve(versionID{k, number}, v)
	switch {
	case number == 0 || number == newest.number():
		c.report(&c.findings.Writes, "%v installed %s as version %d of %s, which already existed", v.writer, c.describe(k, v.content()), number, c.locate(k))
		return
	case newest.state == 0:
		c.newest.add(k, v)
		return
	}
	older := newest.older
	if number > newest.number() { // otherwise it is obsolete on arrival, as under the Thomas write rule
		*newest, v = v, *newest
	}
	v.older = older
	newest.older = c.superseded.append(v)
}

// hasVersionBy reports whether a retained version of k was written by txn.
func (c *versionChecker) hasVersionBy(k txnproto.Key, txn txnproto.TxnID) bool {
	v, _ := c.superseded.find(c.newestOf(k), func(v *version) bool { return v.writer == txn })
	return v != nil
}

// takenBack adds an exposed version that will never be installed.
func (c *versionChecker) takenBack(writer txnproto.TxnID, p *txnproto.Put) {
	c.flush()
	id, v := versionID{p.Key, p.Version}, newVersion(p.Version, contentOfPut(p), writer)
	c.resolve(id, v)
	if len(c.undone) >= c.undoneLimit {
		horizon := c.horizon()
		// order: each entry is judged alone
		maps.DeleteFunc(c.undone, func(_ versionID, u undoneWrite) bool { return u.at < horizon })
		c.undoneLimit = 2*len(c.undone) + segmentLen
	}
	c.undone[id] = undoneWrite{v, c.Now()}
}

// resolve checks the read that has preceded v.
func (c *versionChecker) resolve(id versionID, v version) {
	if len(c.pending) == 0 {
		return
	}
	if read, ok := c.pending[id]; ok {
		delete(c.pending, id)
		c.compare(id, read, v)
	}
}

// close reports the reads of versions that have never appeared.
func (c *versionChecker) close() {
	c.flush()
	byKey := func(a, b versionID) int { return cmp.Or(cmp.Compare(a.key, b.key), cmp.Compare(a.number, b.number)) }
	for _, id := range slices.SortedFunc(maps.Keys(c.pending), byKey) {
		read := c.pending[id]
		if read.discarded {
			c.unverified++
			continue
		}
		c.report(&c.findings.Reads, "%v read %s at version %d of %s, which was never installed; its newest version is %d",
			read.reader, c.describe(id.key, read.content), id.number, c.locate(id.key), c.newest.get(id.key).number())
	}
}
