package history

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// onlineStats describe how an online check went.
type onlineStats struct {
	replays  int
	retained int  // commits in the window at the end
	reduced  bool // it stopped counting cycles
}

// checkOnline feeds a history to online checks that retain more and more, until one decides.
func checkOnline(opt Options, windowBytes int64, retain int, feed func(Sink)) (*Result, onlineStats) {
	for replays := 0; ; replays++ {
		opt.WindowBytes, opt.Online = windowBytes, &Online{Retain: retain << replays}
		r := NewRecorder(opt)
		feed(r)
		if res := r.Check(); !res.Undecided {
			st := onlineStats{replays: replays, retained: r.commits}
			if o := r.online; o != nil {
				st.retained, st.reduced = len(o.window.commits), o.concerns != nil
			}
			return res, st
		}
	}
}

func checkWhole(opt Options, feed func(Sink)) *Result {
	r := NewRecorder(opt)
	feed(r)
	return r.Check()
}

// sameVerdict compares an online result with that of the whole history.
func sameVerdict(got, want *Result) error {
	if got.OK != want.OK || got.Found != want.Found || got.broken != want.broken || !got.Exact || got.Transactions != want.Transactions {
		return fmt.Errorf("online:\n%vwhole:\n%v", got, want)
	}
	if slices.ContainsFunc(got.Counts, func(c Count) bool { return c.AtLeast }) {
		return witnessed(got)
	}
	for _, k := range []Kind{G0, G1a, G1b} {
		count := func(r *Result) int {
			if i := slices.IndexFunc(r.Counts, func(c Count) bool { return c.Kind == k }); i >= 0 {
				return r.Counts[i].N
			}
			return 0
		}
		if n, m := count(got), count(want); n != m && (k != G0 || n*m == 0) {
			return fmt.Errorf("%v: %d online, %d in the whole history", k, n, m)
		}
	}
	return witnessed(got)
}

// Records in any order: nearly every one refers to something that could have been discarded.
func TestOnlineOnShuffledHistories(t *testing.T) {
	for seed := range uint64(4000) {
		g := generator{rand.New(rand.NewPCG(seed, 4))}
		h := g.serial(2+g.IntN(12), 2+g.IntN(8))
		for range g.IntN(3) {
			g.mutate(h)
		}
		if g.IntN(2) == 0 {
			for i := range h.txns {
				h.txns[i].level = Level(g.IntN(int(numLevels)))
			}
		}
		opt := h.options(Level(g.IntN(int(numLevels))))
		feed := func(s Sink) { generator{rand.New(rand.NewPCG(seed, 5))}.shuffled(h, s) }
		got, _ := checkOnline(opt, 1, 1, feed)
		if err := sameVerdict(got, checkWhole(opt, feed)); err != nil {
			t.Fatalf("seed %d: %v\n%v", seed, err, h)
		}
	}
}

// database generates the history of concurrent clients on a multi-version store, with a chosen
// concurrency control and rare faults.
type database struct {
	seed                uint64
	txns, keys, clients int
	control             string // serial, occ, snapshot, committed or none
	fault               string
	faultRate           int // one in this many transactions
	delay               int // installs and commit records arrive up to this many steps late
	mixed, unknown, cut bool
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
	versions [][]storedVersion // by key, ascending
	delayed  map[Time][]func()
}

type storedVersion struct {
	version Version
	at      Time
	hidden  bool // aborted or intermediate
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
	r.delayed[at] = append(r.delayed[at], f)
}

// visible returns the latest version of k at a time.
func (r *databaseRun) visible(k Key, at Time, hidden bool) Version {
	for _, v := range slices.Backward(r.versions[k]) {
		if v.at <= at && (hidden || !v.hidden) {
			return v.version
		}
	}
	return 0
}

// execute runs a transaction that began at begin and ends now.
func (r *databaseRun) execute(id TxnID, begin Time) {
	fault := ""
	if r.IntN(r.faultRate) == 0 {
		fault = r.fault
	}
	c := &Commit{Txn: id, Request: RequestID(id), Begin: begin, End: r.now}
	if r.mixed && r.IntN(2) == 0 {
		c.Level = Levels()[r.IntN(len(Levels()))]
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
	const stride = 4 // leaves room for overtaken writes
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

func randomDatabase(seed uint64) (*database, Options) {
	g := rand.New(rand.NewPCG(seed, 7))
	d := &database{
		seed: seed, txns: 100 + g.IntN(500), keys: 4 << g.IntN(8), clients: 1 + g.IntN(6),
		control: controls[g.IntN(len(controls))], fault: faults[g.IntN(len(faults))], faultRate: 20 << g.IntN(6),
		delay: g.IntN(3) * g.IntN(6), mixed: g.IntN(4) == 0, unknown: g.IntN(8) == 0, cut: g.IntN(6) == 0,
	}
	d.cut = d.cut && d.fault != "second commit" // the whole check overlooks extra writes in a cut history
	opt := d.options(Level(g.IntN(int(numLevels))))
	opt.RealTime = g.IntN(3) == 0
	opt.MaxCount = []int{2, 1000}[g.IntN(2)]
	return d, opt
}

func compareOnline(t *testing.T, from, to uint64) {
	found, discarded, replayed, reduced := map[Level]int{}, 0, 0, 0
	for seed := from; seed < to; seed++ {
		d, opt := randomDatabase(seed)
		got, st := checkOnline(opt, 1+int64(seed%5)*400, 1, d.feed)
		if err := sameVerdict(got, checkWhole(opt, d.feed)); err != nil {
			t.Fatalf("%+v, %+v, promised %v: %v", *d, st, opt.Promised, err)
		}
		found[got.Found]++
		discarded += b2i(st.retained < got.Transactions/2)
		replayed += b2i(st.replays > 0)
		reduced += b2i(st.reduced)
	}
	n := int(to - from)
	t.Logf("of %d: levels %v, most discarded %d, replayed %d, stopped counting %d", n, found, discarded, replayed, reduced)
	if len(found) < int(numLevels) || discarded < n/2 || replayed < n/20 || reduced < n/20 {
		t.Error("the histories do not exercise every path")
	}
}

func TestOnlineAgreesWithWholeHistory(t *testing.T) { compareOnline(t, 0, 600) }

// Whatever cycles its level allows, a history needs no replay and leaves a bounded window.
func TestOnlineWindowIsBounded(t *testing.T) {
	for i, want := range []Level{StrictSerializable, StrictSerializable, Snapshot, ReadCommitted} {
		for _, keys := range []int{12, 3000} {
			d := &database{txns: 20_000, keys: keys, clients: 8, control: controls[i], faultRate: 1, delay: 3}
			opt := d.options(want)
			opt.WindowBytes, opt.Online = 8<<10, &Online{Retain: 64}
			r := NewRecorder(opt)
			d.feed(r)
			res, held := r.Check(), len(r.online.window.commits)
			if !res.OK || !res.Exact || !res.Keeps(want) || held > 600 {
				t.Errorf("%s on %d keys: %d transactions retained\n%v", d.control, keys, held, res)
			}
		}
	}
}

// Rare cycles are counted and explained as in the whole history.
func TestOnlineCountsRareCycles(t *testing.T) {
	feed := func(s Sink) { feedWithAnomalies(s, 20_000, 500, 1000) }
	opt := Options{Promised: Serializable}
	want := checkWhole(opt, feed)
	got, st := checkOnline(opt, 8<<10, 64, feed)
	if !slices.Equal(got.Counts, want.Counts) || len(got.Counts) == 0 || st.replays > 0 || st.retained > 600 {
		t.Fatalf("%+v: counts %v, want %v", st, got.Counts, want.Counts)
	}
	for i := range want.Anomalies {
		if g, w := &got.Anomalies[i], &want.Anomalies[i]; g.Kind != w.Kind || !slices.Equal(g.Txns, w.Txns) {
			t.Errorf("got\n%swant\n%s", g.Explain(), w.Explain())
		}
	}
}

// A record that refers to a discarded transaction is never accepted silently.
func TestOnlineDetectsLateRecords(t *testing.T) {
	const n, old, fresh = 2000, Key(1_000_000), TxnID(5000)
	commit := func(c Commit) func(Sink) {
		c.Txn, c.Begin, c.End = cmp.Or(c.Txn, fresh), cmp.Or(c.Begin, 10*n+10), cmp.Or(c.End, 10*n+15)
		return func(s Sink) { s.Commit(&c) }
	}
	for _, tc := range []struct {
		note, verdict string
		record        func(Sink)
	}{
		{"read key 1000000 at version 0, long after version 5", "G-realtime", commit(Commit{Reads: []Read{{old, 0}}})},
		{"read key 1000000 at version 3, long after version 5", "inconsistent", commit(Commit{Reads: []Read{{old, 3}}})},
		{"read key 1000000 at version 0", "G-realtime", commit(Commit{Scans: []Scan{{Lo: old - 70, Hi: old + 1, Shard: AllShards}}})},
		{"T1 has a record long after its others", "inconsistent", commit(Commit{Txn: 1})},
		{"T1 has a record long after its others", "inconsistent", func(s Sink) { s.Abort(1) }},
		{"T1 has a record long after its others", "inconsistent", func(s Sink) { s.Install(1, 0, []Write{{Key: 7, Version: 1 << 40}}) }},
		{"ended long before its commit was recorded", "G-realtime", commit(Commit{Begin: 1, End: 2, Reads: []Read{{old, 5}}})},
		{"installed key 1000000 at version 2, long after version 5", "G-realtime", func(s Sink) {
			s.Install(fresh, 0, []Write{{Key: old, Version: 2}})
			commit(Commit{Writes: 1})(s)
		}},
	} {
		feed := func(s Sink) {
			for i := TxnID(1); i <= n; i++ {
				w := Write{Key: Key(i % 10), Version: Version(i)}
				if i == 1 {
					w = Write{Key: old, Version: 5}
				}
				s.Install(i, 0, []Write{w})
				s.Commit(&Commit{Txn: i, Begin: Time(10 * i), End: Time(10*i + 5), Writes: 1})
			}
			tc.record(s)
		}
		opt := Options{Promised: StrictSerializable, WindowBytes: 1 << 10, Online: &Online{}}
		if res := checkWhole(opt, feed); !res.Undecided || res.Exact || !strings.Contains(res.Note, tc.note) {
			t.Errorf("want undecided with %q, got %v", tc.note, res)
		}
		if res, _ := checkOnline(opt, opt.WindowBytes, 256, feed); res.Verdict() != tc.verdict {
			t.Errorf("%s: want %s after a replay, got %v", tc.note, tc.verdict, res)
		}
	}
}

// OldestBegin keeps what a long transaction read, without a replay.
func TestOnlineWaitsForOpenTransactions(t *testing.T) {
	const n = 5000
	oldest := Time(0)
	r := NewRecorder(Options{Promised: Serializable, WindowBytes: 1 << 10, Online: &Online{OldestBegin: func() Time { return oldest }}})
	for i := TxnID(1); i <= 4*n; i++ {
		r.Install(i, 0, []Write{{Key: 1, Version: Version(i)}})
		r.Commit(&Commit{Txn: i, Begin: Time(i), End: Time(i), Writes: 1})
		if i == n {
			r.Commit(&Commit{Txn: 5 * n, End: n, Reads: []Read{{1, 0}}})
		}
		if i >= n {
			oldest = Time(i)
		}
	}
	if res := r.Check(); !res.OK || !res.Exact || len(r.online.window.commits) > 1000 {
		t.Errorf("%d transactions retained\n%v", len(r.online.window.commits), res)
	}
}

func TestRecentIDsKnowWhatTheyForgot(t *testing.T) {
	s := recentIDs{words: 8}
	for id := uint64(0); id < 10_000; id += 2 {
		s.add(id)
	}
	for id := range uint64(10_100) {
		in, certain := s.has(id)
		if certain && in != (id%2 == 0 && id < 10_000) || !certain && id > 9_600 || certain && id < 8_900 {
			t.Fatalf("id %d: in %v, certain %v", id, in, certain)
		}
	}
}

func TestOrderedKeysAgreeWithSortedList(t *testing.T) {
	g := rand.New(rand.NewPCG(1, 8))
	draw := func() Key { return Key(g.IntN(3)-1)*500 + Key(g.IntN(500)) } // also the largest keys
	var set orderedKeys
	var all []Key
	for range 400 {
		k := draw()
		set.add(k)
		all = append(all, k)
		slices.Sort(all)
		all = slices.Compact(all)
		lo, hi := draw(), draw()
		var got []Key
		set.each(lo, hi, func(k Key) { got = append(got, k) })
		want := slices.DeleteFunc(slices.Clone(all), func(k Key) bool { return k < lo || k >= hi })
		if !slices.Equal(got, want) {
			t.Fatalf("[%d, %d): got %v, want %v", lo, hi, got, want)
		}
	}
}
