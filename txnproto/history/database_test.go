package history

import (
	"math/rand/v2"
	"slices"
)

// database generates a history by simulating concurrent clients on a multi-version store. It uses the chosen
// concurrency control, and occasionally injects a bug, such as a stale read.
type database struct {
	seed                uint64
	txns, keys, clients int
	control             string // the concurrency control: "serial", "occ", "snapshot", "committed" or "none"
	fault               string
	faultRate           int   // in the second half of the history, 1 in faultRate transactions is faulty
	stragglers          int   // number of records per thousand that arrive very late
	delay               int   // installs and commit records arrive up to this many steps late
	mixed               Level // the isolation level of half of the transactions
	unknown, cut        bool
}

var (
	controls = []string{"serial", "occ", "snapshot", "committed"}
	faults   = []string{
		"", "", "stale read", "ancient read", "missed key", "aborted write", "dirty read", "intermediate read",
		"overtaken write", "lost write", "invented version", "second commit", "second request", "early end", "no validation",
	}
)

const databaseShards = 2

func (d *database) options(promised Level) Options {
	return Options{
		Promised: promised,
		ShardOf:  func(k Key) ShardID { return ShardID(k % databaseShards) },
		Present:  func(k Key) bool { return k%3 != 0 },
	}
}

// databaseRun is the state of database.feed.
type databaseRun struct {
	*database
	*rand.Rand
	sink     Sink
	now      Time
	versions [][]storedVersion // indexed by key: the key's versions, in ascending order
	delayed  map[Time][]func()
}

type storedVersion struct {
	version Version
	at      Time
	hidden  bool // the version is aborted or intermediate
}

func (d *database) feed(s Sink) {
	r := &databaseRun{
		database: d, Rand: rand.New(rand.NewPCG(d.seed, 6)), sink: s,
		versions: make([][]storedVersion, d.keys), delayed: map[Time][]func(){},
	}
	begins := make([]Time, d.clients)
	for id := 1; id <= d.txns || len(r.delayed) > 0 && !d.cut; id++ {
		r.now++
		if client := r.IntN(d.clients); id <= d.txns {
			r.execute(TxnID(id), begins[client])
			begins[client] = r.now
		}
		for _, f := range r.delayed[r.now] {
			f()
		}
		delete(r.delayed, r.now)
	}
	if d.cut {
		s.MarkUnfinished()
	}
}

func (r *databaseRun) later(f func()) {
	at := r.now + Time(r.IntN(r.delay+1))
	if r.IntN(1000) < r.stragglers {
		at += Time(r.IntN(100))
	}
	r.delayed[at] = append(r.delayed[at], f)
}

// visible returns the latest version of k at the given time. It skips aborted and intermediate versions unless the
// argument hidden is true.
func (r *databaseRun) visible(k Key, at Time, hidden bool) Version {
	for _, v := range slices.Backward(r.versions[k]) {
		if v.at <= at && (hidden || !v.hidden) {
			return v.version
		}
	}
	return 0
}

// execute runs a transaction that began at the given time and ends at r.now.
func (r *databaseRun) execute(id TxnID, begin Time) {
	fault := ""
	if int(id) > r.txns/2 && r.IntN(r.faultRate) == 0 {
		fault = r.fault
	}
	c := &Commit{Txn: id, Request: RequestID(id), Begin: begin, End: r.now}
	if r.IntN(2) == 0 {
		c.Level = r.mixed
	}
	valid := r.read(c, fault)
	var keys []Key
	for range r.IntN(3) {
		k := Key(r.IntN(r.keys))
		if len(c.Reads) > 0 && r.IntN(2) == 0 {
			k = c.Reads[0].Key
		}
		if r.control == "snapshot" && r.visible(k, begin, false) != r.visible(k, r.now, false) {
			valid = false
		}
		if !slices.Contains(keys, k) {
			keys = append(keys, k)
		}
	}
	if !valid && fault != "no validation" {
		return
	}
	aborts := fault == "aborted write" || r.fault == "dirty read" && fault == "" && r.IntN(10) == 0
	for _, k := range keys {
		if r.fault == "intermediate read" && r.IntN(10) == 0 {
			r.write(c, k, true, "")
		}
		r.write(c, k, aborts, fault)
	}
	if r.unknown {
		c.Writes = WritesUnknown
	}
	switch fault {
	case "second commit":
		c.Txn = TxnID(1 + r.IntN(int(id)))
	case "second request":
		c.Request = RequestID(1 + r.IntN(int(id)))
	case "early end":
		c.Begin = Time(r.IntN(int(r.now)))
		c.End = c.Begin
	}
	if aborts {
		r.later(func() { r.sink.Abort(id) })
	} else {
		r.later(func() { r.sink.Commit(c) })
	}
}

// read fills in the reads and scans of c, and reports whether they pass validation.
func (r *databaseRun) read(c *Commit, fault string) (valid bool) {
	valid = true
	see := func(k Key) Read {
		at := r.now
		switch {
		case fault == "stale read":
			at = c.Begin - Time(r.IntN(20))
		case fault == "ancient read":
			at = Time(r.IntN(int(r.now)))
		case r.control == "snapshot":
			at = c.Begin
		case r.control != "serial":
			at = c.Begin + Time(r.IntN(int(r.now-c.Begin)))
		}
		v := r.visible(k, at, fault == "dirty read")
		if n := len(r.versions[k]); fault == "intermediate read" && n > 1 {
			v = r.versions[k][n-2].version
		}
		if fault == "invented version" {
			v = Version(r.IntN(int(v) + 20))
		}
		if r.control == "occ" && v != r.visible(k, r.now, false) && (fault == "" || fault == "no validation") {
			valid = false
		}
		return Read{k, v}
	}
	for range r.IntN(3) {
		c.Reads = append(c.Reads, see(Key(r.IntN(r.keys))))
	}
	if r.IntN(5) > 0 {
		return valid
	}
	s := Scan{Lo: Key(r.IntN(r.keys)), Shard: ShardID(r.IntN(databaseShards+1) - 1)}
	s.Hi = s.Lo + Key(r.IntN(8))
	for k := s.Lo; k < min(s.Hi, Key(r.keys)); k++ {
		if s.Shard == AllShards || ShardID(k%databaseShards) == s.Shard {
			if read := see(k); read.Version > 0 && (fault != "missed key" || r.IntN(2) == 0) {
				s.Seen = append(s.Seen, read)
			}
		}
	}
	c.Scans = append(c.Scans, s)
	return valid
}

func (r *databaseRun) write(c *Commit, k Key, hidden bool, fault string) {
	const stride = 4 // leaves unused version numbers for the fault "overtaken write"
	w := Write{Key: k, Version: r.visible(k, r.now, true) + stride, Tombstone: r.IntN(5) == 0}
	if fault == "overtaken write" {
		w.Version = Version(r.IntN(int(w.Version/stride))*stride + 1 + r.IntN(stride-1))
	} else {
		r.versions[k] = append(r.versions[k], storedVersion{w.Version, r.now, hidden})
	}
	c.Writes++
	if id := c.Txn; fault != "lost write" {
		r.later(func() { r.sink.Install(id, ShardID(k%databaseShards), []Write{w}) })
	}
}
