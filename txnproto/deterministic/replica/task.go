package replica

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/internal/builtin/deterministic/locktable"
)

// task executes one transaction at one shard. It implements commit.Task.
//
// A task reads its rows as soon as it has its local locks. If the transaction turns out to be deadlocked in another
// partition, the resolution may put others before it. It then reads again, and only such rows count.
type task struct {
	s    *Shard
	id   txnproto.TxnID
	ref  locktable.Ref
	txn  *Txn // nil until its first entry
	part *part

	entries   int // that have requested their locks
	turn      txnproto.Turn
	waiting   *txnproto.Txn // its branch, while that waits for the locks
	component *component    // nil unless it was deadlocked

	in      commit.Input
	x       commit.Execution
	own     *rows // nil until it reads
	fetched bool  // own is complete, and the execution waits for others
	others  []*rows
	ended   bool
}

// rows is what one partition has read. A partition that does not run the program gets no rows, and learns only that
// the sender holds its locks.
type rows struct {
	commit.ReadSet
	txn      txnproto.TxnID
	resolved bool // read after the resolution of a deadlock
	bytes    int
}

func (r *rows) Bytes() int { return r.bytes }
func (*rows) Name() string { return "rows" }

// start begins the execution, with the latency of the entry that it has waited for.
func (t *task) start(last *Entry) {
	t.in = t.txn.Input
	t.in.Latency.Add(&last.Waits)
	t.s.Host.Execute(&t.in, t)
}

// Started implements commit.Task.
func (t *task) Started(x commit.Execution) {
	t.x = x
	x.Lock(t.part.claims)
}

// Locked implements commit.Task.
func (t *task) Locked(bool) { t.read() }

func (t *task) read() {
	t.own, t.fetched = &rows{txn: t.id, resolved: t.component != nil}, false
	if claims := t.part.claims; slices.ContainsFunc(claims, func(c txnproto.Claim) bool { return c.Ranged() }) {
		t.own.Stale = !locktable.Claims(slices.Clone(claims)).Cover(&txnproto.Op{Kind: txnproto.Begin}, t.s.Host.Store())
	}
	t.x.Read(t.part.claims, &t.own.ReadSet)
	t.own.bytes = len(t.own.Rows) * t.s.Host.RowBytes()
}

func (t *task) mustReadAgain() bool { return t.fetched && t.component != nil && !t.own.resolved }

// Fetched implements commit.Task.
func (t *task) Fetched() {
	s := t.s
	for i := range t.txn.parts {
		switch p := &t.txn.parts[i]; {
		case p == t.part:
		case p.active:
			s.Post(s.Geography.Shard(s.Region, p.partition), t.own)
		case !s.design.SingleLog:
			s.Post(s.Geography.Shard(s.Region, p.partition), &rows{txn: t.id, resolved: t.own.resolved})
		}
	}
	if t.fetched = true; t.mustReadAgain() {
		s.wake(t)
		return
	}
	t.proceed()
}

func (t *task) receive(r *rows) {
	t.others = append(t.others, r)
	if t.fetched {
		t.proceed()
	}
}

// proceed runs or ends the execution if it has heard from all partitions.
func (t *task) proceed() {
	sets := []*commit.ReadSet{&t.own.ReadSet}
	for _, r := range t.others {
		if r.resolved == t.own.resolved {
			sets = append(sets, &r.ReadSet)
		}
	}
	switch complete := len(sets) == len(t.txn.parts); {
	case complete && t.part.active:
		t.fetched = false
		t.x.Run(sets)
	case complete, t.s.design.SingleLog && !t.part.active:
		t.fetched, t.ended = false, true
		t.x.End(commit.Result{Outcome: txnproto.Committed})
	}
}

// Ran implements commit.Task.
func (t *task) Ran(r commit.Result) {
	s, txn := t.s, t.txn
	local := slices.DeleteFunc(slices.Clone(r.Puts), func(p txnproto.Put) bool { return s.Host.ShardOf(p.Key) != t.part.claims[0].Shard })
	if len(local) > 0 {
		t.x.Write(local, commit.Note{})
	}
	if t.ended = true; s.Host.Shard() != s.Geography.Shard(s.Geography.RegionOf(txn.origin), txn.replier) {
		t.x.End(r)
		return
	}
	t.x.Reply(r)
	if s.Host.MayFail() {
		r.Puts = nil
		s.Post(txn.origin, &outcome{&txn.Tx, r})
	}
}
