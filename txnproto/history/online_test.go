package history

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
)

// onlineStats holds statistics about how an online check ran.
type onlineStats struct {
	replays  int
	retained int  // the number of commits that the check still retained at the end
	reduced  bool // the check stopped counting cycles, so that it could retain fewer transactions
}

// checkOnline checks a history online. It repeats the check, retaining more transactions each time, until
// the check reaches a verdict.
func checkOnline(opt Options, windowBytes int64, retain int, feed func(Sink)) (*Result, onlineStats) {
	for replays := 0; ; replays++ {
		opt.WindowBytes, opt.Online = windowBytes, &Online{Retain: retain << replays}
		r := NewRecorder(opt)
		feed(r)
		if res := r.Check(); !res.Undecided {
			st := onlineStats{replays: replays, retained: r.commits}
			if o := r.online; o != nil {
				st.retained, st.reduced = len(o.window.commits), !o.retention.counting()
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

// sameVerdict compares an online result with the result of checking the same history as a whole.
func sameVerdict(got, want *Result) error {
	if got.OK != want.OK || got.Found != want.Found || got.broken != want.broken || !got.Exact || got.Transactions != want.Transactions {
		return fmt.Errorf("online:\n%vwhole:\n%v", got, want)
	}
	if slices.ContainsFunc(got.Counts, func(c Count) bool { return c.AtLeast }) {
		if strings.HasPrefix(got.Verdict(), "not ") && !strings.HasPrefix(want.Verdict(), "not ") {
			return fmt.Errorf("no anomaly explains the verdict:\n%v", got)
		}
		return nil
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

// The online check reaches the same verdict as the check of the whole history, even if the records arrive in random
// order. That order is a hard case, because a record can refer to a transaction that the online check has already
// discarded.
func TestOnlineOnShuffledHistories(t *testing.T) {
	for seed := range suite.Choose[uint64](t, 1500, 4000) {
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

func randomDatabase(seed uint64) (*database, Options) {
	g := rand.New(rand.NewPCG(seed, 7))
	d := &database{
		seed: seed, txns: 100 + g.IntN(500), keys: 4 << g.IntN(6), clients: 1 + g.IntN(8), stragglers: g.IntN(2) * g.IntN(10),
		control: controls[g.IntN(len(controls))], fault: faults[g.IntN(len(faults))], faultRate: 10 << g.IntN(5),
		delay: g.IntN(3) * g.IntN(6), mixed: Level(g.IntN(2) * g.IntN(int(numLevels))), unknown: g.IntN(8) == 0, cut: g.IntN(6) == 0,
	}
	// Do not combine the fault "second commit" with a history that is cut short (d.cut). With a second commit record,
	// a transaction can appear to have installed more versions than it declared. If the history is cut short, the
	// check of the whole history does not report this mismatch, so it would disagree with the online check.
	d.cut = d.cut && d.fault != "second commit"
	opt := d.options(Level(g.IntN(int(numLevels))))
	opt.RealTime = g.IntN(3) == 0
	opt.MaxCount = []int{1, 1, 1000}[g.IntN(3)]
	return d, opt
}

func compareOnline(t *testing.T, from, to uint64) {
	found, discarded, replayed, reduced := map[Level]int{}, 0, 0, 0
	for seed := from; seed < to; seed++ {
		d, opt := randomDatabase(seed)
		got, st := checkOnline(opt, 1+int64(seed%5)*100, 1, d.feed)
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

// If a history satisfies its isolation level, the online check reaches a verdict without a retry, and the number
// of retained transactions stays bounded. This holds even if the level allows cycles.
func TestOnlineWindowIsBounded(t *testing.T) {
	for i, want := range []Level{StrictSerializable, StrictSerializable, Snapshot, ReadCommitted} {
		for _, keys := range []int{12, 3000} {
			d := &database{txns: 20_000, keys: keys, clients: 8, control: controls[i], faultRate: 1, delay: 3}
			opt := d.options(want)
			opt.WindowBytes, opt.Online = 8<<10, &Online{Retain: 64}
			r := NewRecorder(opt)
			d.feed(r)
			res, held := r.Check(), len(r.online.window.commits)
			if !res.OK || !res.Exact || !res.Keeps(want) || held > d.txns/10 {
				t.Errorf("%s on %d keys: %d transactions retained\n%v", d.control, keys, held, res)
			}
		}
	}
}

// If cycles are rare, the online check counts and explains them as the check of the whole history does.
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

// A record that refers to a discarded transaction makes the result Undecided. A retry that retains more
// transactions then finds the anomaly.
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

// If a transaction's outcome arrives late, the transactions that depend on it are retained, so the check
// does not become Undecided.
func TestOnlineWaitsForPendingTransactions(t *testing.T) {
	const n, slow, key = 3000, TxnID(9000), Key(1_000_000)
	write := func(s Sink, txn TxnID, versions ...Version) {
		for _, v := range versions {
			s.Install(txn, 0, []Write{{Key: key, Version: v}})
		}
	}
	commit := func(s Sink, txn TxnID, writes int, reads ...Read) {
		s.Commit(&Commit{Txn: txn, Begin: n / 2, End: n / 2, Writes: writes, Reads: reads})
	}
	for name, tc := range map[string]struct{ first, last func(Sink) }{
		"later version": {
			func(s Sink) { write(s, slow, 1); write(s, slow+1, 3); commit(s, slow+1, 1) },
			func(s Sink) { write(s, slow, 2); s.Abort(slow) },
		},
		"read before the install": {
			func(s Sink) { commit(s, slow+2, 0, Read{key, 1}); write(s, slow+1, 2); commit(s, slow+1, 1) },
			func(s Sink) { write(s, slow, 1); commit(s, slow, 1) },
		},
		"own earlier version discarded": {
			func(s Sink) {
				write(s, slow, 1, 3)
				write(s, slow+1, 2)
				commit(s, slow+1, 1)
				commit(s, slow, 2, Read{key + 1, 1})
			},
			func(s Sink) { s.Install(slow+2, 0, []Write{{Key: key + 1, Version: 1}}); commit(s, slow+2, 1) },
		},
	} {
		r := NewRecorder(Options{Promised: Serializable, WindowBytes: 1 << 10, Online: &Online{}})
		for i := TxnID(1); i <= n; i++ {
			r.Commit(&Commit{Txn: i, Begin: Time(i), End: Time(i)})
			if i == n/2 {
				tc.first(r)
			}
		}
		tc.last(r)
		if res := r.Check(); !res.OK || !res.Exact || len(r.online.window.commits) > n/4 {
			t.Errorf("%s: %d transactions retained\n%v", name, len(r.online.window.commits), res)
		}
	}
}

// While Online.OldestBegin reports that a long transaction is still running, the check retains the transactions
// that may have overwritten its reads. The long transaction's commit therefore does not make the result Undecided.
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
	// Negative values wrap around, so the largest keys are tested too.
	draw := func() Key { return Key(g.IntN(3)-1)*500 + Key(g.IntN(500)) }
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

// The online check reports a read of a version that was never installed as an inconsistency. It retains the reader
// until the end of the history in order to do so.
func TestOnlineReportsVersionsNeverInstalled(t *testing.T) {
	r := NewRecorder(Options{Promised: ReadCommitted, WindowBytes: 1 << 10, Online: &Online{}})
	r.Commit(&Commit{Txn: 1, Reads: []Read{{7, 1}}})
	for i := TxnID(2); i <= 1000; i++ {
		r.Commit(&Commit{Txn: i, Begin: Time(i), End: Time(i)})
	}
	if res := r.Check(); res.Verdict() != "inconsistent" || !res.Exact {
		t.Error(res)
	}
}

// Many write skews between read-committed transactions make the online check stop counting cycles. The test asserts
// that a later write skew between two serializable transactions still fails the check.
func TestOnlineChecksOwnLevelsAfterCountingStops(t *testing.T) {
	const pairs = 1000
	for _, level := range []Level{NoLevel, Serializable} {
		r := NewRecorder(Options{Promised: ReadCommitted, MaxCount: 1, WindowBytes: 1 << 10, Online: &Online{}})
		for i := range 2 * pairs {
			c := Commit{Txn: TxnID(i), Begin: Time(i / 2), End: Time(i / 2), Writes: 1, Reads: []Read{{Key(i ^ 1), 0}}}
			if i/2 == pairs/2 {
				c.Level = level
			}
			r.Install(c.Txn, 0, []Write{{Key: Key(i), Version: 1}})
			r.Commit(&c)
		}
		if res := r.Check(); res.OK != (level == NoLevel) || !res.Exact || r.online.retention.counting() {
			t.Errorf("one pair at %v: %v", level, res)
		}
	}
}

func TestBaseTableAgreesWithMap(t *testing.T) {
	g := rand.New(rand.NewPCG(1, 9))
	var table baseTable
	want := map[Key]uint64{}
	for ver := uint64(1); ver <= 20_000; ver++ {
		k := Key(g.Uint64() >> (48 * g.IntN(2))) // about half of the keys are below 2^16
		table.set(k, table.get(k), ver)
		want[k] = ver
	}
	if len(table.dense) == 0 || table.sparse.n == 0 {
		t.Errorf("%d dense slots and %d hashed keys, want both", len(table.dense), table.sparse.n)
	}
	table.eachKey(func(k Key) {
		if table.get(k) != want[k] {
			t.Fatalf("key %d: got %d, want %d", k, table.get(k), want[k])
		}
		delete(want, k)
	})
	if len(want) > 0 {
		t.Errorf("%d keys are lost", len(want))
	}
}

// The Recorder postpones the online check past the default size limit if the elapsed virtual time is only a small
// multiple of the mean transaction duration. That is the case with many clients (see
// Recorder.shortForConcurrency).
func TestOnlineCheckWaitsForALongHistory(t *testing.T) {
	for _, c := range []struct {
		clients int
		online  bool
	}{{5, true}, {1000, false}} {
		r := NewRecorder(Options{Promised: Serializable, Online: &Online{}})
		reads := make([]Read, 250)
		for i := range reads {
			reads[i].Key = Key(i) << 40
		}
		for n := 0; r.online == nil && r.Bytes() < onlineAfterBytes*5/4; n++ {
			round := Time(n / c.clients)
			r.Commit(&Commit{Txn: TxnID(n + 1), Begin: 100 * round, End: 100 * (round + 1), Reads: reads})
		}
		if res := r.Check(); (r.online != nil) != c.online || !res.OK || !res.Exact {
			t.Errorf("%d clients: online %v, want %v; result %+v", c.clients, r.online != nil, c.online, res)
		}
	}
}

// Each transaction inserts a row and scans the keys after it, which gives an edge to every later transaction. Beside an
// attempt that never ends, the check must not retain them all.
func TestOnlineStopsWaitingIfEdgesAreQuadratic(t *testing.T) {
	const n = 2000
	r := NewRecorder(Options{Promised: Serializable, WindowBytes: 1 << 13, Online: &Online{OldestBegin: func() Time { return 0 }}})
	for i := TxnID(1); i <= n; i++ {
		r.Install(i, 0, []Write{{Key: Key(i), Version: 1}})
		r.Commit(&Commit{Txn: i, Begin: Time(i), End: Time(i), Writes: 1, Scans: []Scan{{Lo: Key(i + 1), Hi: 2 * n, Shard: AllShards}}})
	}
	if res := r.Check(); !res.OK || !res.Exact || len(r.online.window.commits) > n/4 {
		t.Errorf("%d transactions retained\n%v", len(r.online.window.commits), res)
	}
}
