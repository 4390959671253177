//go:build long

package suite

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// A recorder sorts the calls that controllers get into kinds. A kind is a method, the state in which earlier calls have left
// the branch, and at most one circumstance, such as the state of the attempt on another shard. It knows only what controllers
// can see, so it serves the engine and the explorer alike.
type recorder struct {
	kinds map[string]bool

	// Of the current run.
	now      event.Time
	leaders  map[txnproto.ShardID]*recorded
	branches map[txnproto.TxnID]map[txnproto.ShardID]string // their latest states
	killed   map[txnproto.TxnID]bool
	sent     map[[2]txnproto.ShardID][]int // for each message in flight, the calls that its receiver had got
}

// record returns the named protocol under a recorder, with the prefix "broken-", which keeps it out of other tests.
func record(name string) (*txnproto.Protocol, *recorder) {
	sound := txnproto.MustProtocol(name)
	p, r := *sound, &recorder{}
	p.Name = "broken-recorded-" + name
	p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
		if r.leaders == nil || h.Now() < r.now || h.NewestTS() == 0 && len(r.branches) > 0 { // Another run begins.
			*r = recorder{kinds: r.kinds, killed: map[txnproto.TxnID]bool{}, leaders: map[txnproto.ShardID]*recorded{}}
			r.branches, r.sent = map[txnproto.TxnID]map[txnproto.ShardID]string{}, map[[2]txnproto.ShardID][]int{}
		}
		if old := r.leaders[h.Shard()]; old != nil {
			for _, tx := range old.open {
				r.branches[tx.ID][h.Shard()] = "lost"
			}
		}
		c := &recorded{r: r, host: h}
		r.leaders[h.Shard()] = c
		c.Controller = sound.New(recordedHost{h.(txnproto.RandHost), h.(txnproto.Wounder), c}, params)
		return c
	}
	return &p, r
}

// isOnly reports whether all branches of an attempt have one of some states, and no controller has tried to kill it.
func (r *recorder) isOnly(tx *txnproto.Txn, states ...string) bool {
	return !r.killed[tx.ID] && !slices.ContainsFunc(slices.Collect(maps.Values(r.branches[tx.ID])), func(s string) bool { return !slices.Contains(states, s) })
}

type recorded struct {
	txnproto.Wrapper
	r      *recorder
	host   txnproto.Host
	open   []*txnproto.Txn
	newest txnproto.Timestamp // of the transactions that have finished here
	calls  int
	// unwritten has the first row that a prepared transaction writes, as it was at the prepare.
	unwritten map[txnproto.TxnID]txnproto.Row
}

// isDeposed reports whether another leader has taken over. No transaction can commit through this one.
func (c *recorded) isDeposed() bool { return c.r.leaders[c.host.Shard()] != c }

func (c *recorded) state(tx *txnproto.Txn) string {
	if !slices.Contains(c.open, tx) {
		return "new"
	}
	return c.r.branches[tx.ID][c.host.Shard()]
}

func (c *recorded) setState(tx *txnproto.Txn, state string) {
	if c.isDeposed() {
		return
	}
	if !slices.Contains(c.open, tx) {
		c.open = append(c.open, tx)
	}
	if c.r.branches[tx.ID] == nil {
		c.r.branches[tx.ID] = map[txnproto.ShardID]string{}
	}
	c.r.branches[tx.ID][c.host.Shard()] = state
	if state == "prepared" && len(tx.Puts) > 0 {
		if c.unwritten == nil {
			c.unwritten = map[txnproto.TxnID]txnproto.Row{}
		}
		c.unwritten[tx.ID] = c.host.Store().Get(tx.Puts[0].Key)
	}
}

func (c *recorded) note(call string, circumstances map[string]bool) {
	c.calls++
	c.r.now = c.host.Now()
	if c.isDeposed() {
		return
	}
	c.r.kinds[call] = true
	for circumstance, holds := range circumstances { // order: a set
		if holds {
			c.r.kinds[call+", "+circumstance] = true
		}
	}
}

func (c *recorded) noteCall(method string, tx *txnproto.Txn) {
	circumstances := map[string]bool{"retry": tx.Attempt > 1, "after a younger one has finished": tx.TS < c.newest}
	if method == "read" || method == "write" {
		circumstances["after its client has given up"] = tx.TS < c.host.OldestTS()
	}
	circumstances["with no abort by a controller"] = c.r.isOnly(tx, "running", "waiting")
	for shard, state := range c.r.branches[tx.ID] { // order: a set
		circumstances["elsewhere "+state] = circumstances["elsewhere "+state] || shard != c.host.Shard()
	}
	for shard := range c.host.Shard() {
		isUnprepared := func(b *txnproto.Txn) bool {
			return b.ID == tx.ID && len(b.Puts) > 0 && c.r.branches[tx.ID][shard] == "running"
		}
		if lower := c.r.leaders[shard]; method == "prepare" && lower != nil && slices.ContainsFunc(lower.open, isUnprepared) {
			circumstances["before a lower shard"] = true
		}
	}
	for _, other := range c.open {
		if other == tx {
			continue
		}
		before, prepared := c.unwritten[other.ID]
		circumstances["beside one that is "+c.state(other)] = true
		if prepared && len(other.Puts) > 0 && c.host.Store().Get(before.Key).Version != before.Version {
			circumstances["beside installed writes"] = true
		}
		if other.Request == tx.Request {
			circumstances["beside another attempt of its request"] = true
		}
	}
	c.note(fmt.Sprintf("%s when %s", method, c.state(tx)), circumstances)
}

func (c *recorded) answered(tx *txnproto.Txn, v txnproto.Answer, waiting, granted string) txnproto.Answer {
	switch _, refused := v.Refused(); {
	case v.IsWaiting():
		c.setState(tx, waiting)
	case v.IsGranted() || refused:
		c.setState(tx, granted)
	default:
		c.setState(tx, "doomed")
	}
	return v
}

func (c *recorded) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	switch {
	case op.Kind == txnproto.Scan:
		c.noteCall("scan", tx)
	case op.Kind.Writes():
		c.noteCall("write", tx)
	default:
		c.noteCall("read", tx)
	}
	c.setState(tx, "running")
	return c.answered(tx, c.Controller.Access(tx, op), "waiting", "running")
}

func (c *recorded) Prepare(tx *txnproto.Txn) txnproto.Answer {
	c.noteCall("prepare", tx)
	return c.answered(tx, c.Controller.Prepare(tx), "preparing", "prepared")
}

func (c *recorded) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	c.noteCall(fmt.Sprintf("finish(%v)", o), tx)
	c.setState(tx, o.String())
	c.open, c.newest = slices.DeleteFunc(c.open, func(other *txnproto.Txn) bool { return other == tx }), max(c.newest, tx.TS)
	c.Controller.Finish(tx, o)
}

func (c *recorded) Recover(tx *txnproto.Txn) {
	c.noteCall("recover", tx)
	c.setState(tx, "recovered")
	txnproto.MustAs[txnproto.Recoverer](c.Controller).Recover(tx)
}

func (c *recorded) RollbackTo(tx *txnproto.Txn, save int) {
	c.note("rollback to a savepoint", nil)
	if inner, ok := txnproto.As[txnproto.Savepointer](c.Controller); ok {
		inner.RollbackTo(tx, save)
	}
}

func (c *recorded) Timer(arg uint64) {
	canRun := func(tx *txnproto.Txn) bool { return c.r.isOnly(tx, "running") }
	c.note("timer", map[string]bool{"while a transaction can run": c.host.Now().Sub(c.r.now) > time.Microsecond && slices.ContainsFunc(c.open, canRun)})
	txnproto.MustAs[txnproto.Timed](c.Controller).Timer(arg)
}

func (c *recorded) Receive(from txnproto.ShardID, m *txnproto.PeerMessage) {
	way, overtaken := [2]txnproto.ShardID{from, c.host.Shard()}, false
	if sent := c.r.sent[way]; len(sent) > 0 {
		overtaken, c.r.sent[way] = c.calls > sent[0]+4, sent[1:]
	}
	c.calls-- // Only the calls for transactions overtake a message.
	c.note("receive", map[string]bool{"after five other calls": overtaken})
	txnproto.MustAs[txnproto.Messenger](c.Controller).Receive(from, m)
}

func (c *recorded) PeerReset(shard txnproto.ShardID) {
	c.note("reset", nil)
	if inner, ok := txnproto.As[txnproto.Messenger](c.Controller); ok {
		inner.PeerReset(shard)
	}
}

type recordedHost struct {
	txnproto.RandHost
	txnproto.Wounder
	c *recorded
}

func (h recordedHost) Resolve(tx *txnproto.Txn, v txnproto.Answer) {
	granted := "running"
	if h.c.state(tx) == "preparing" {
		granted = "prepared"
	}
	h.RandHost.Resolve(tx, h.c.answered(tx, v, "", granted))
}

func (h recordedHost) Kill(tx *txnproto.Txn, r txnproto.AbortReason) bool {
	h.c.r.killed[tx.ID] = true
	return h.RandHost.Kill(tx, r)
}

func (h recordedHost) Send(to txnproto.ShardID, m *txnproto.PeerMessage) {
	if receiver := h.c.r.leaders[to]; receiver != nil {
		way := [2]txnproto.ShardID{h.Shard(), to}
		h.c.r.sent[way] = append(h.c.r.sent[way], receiver.calls)
	}
	h.RandHost.Send(to, m)
}
