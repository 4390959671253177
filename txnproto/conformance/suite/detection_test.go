package suite

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/keymap"
)

// mustFail requires that Run's check of the given name fails with an error that contains want.
func mustFail(t *testing.T, p *txnproto.Protocol, name, want string) {
	t.Helper()
	err := runCheck(t, p, name)
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Fatalf("%s: %s: got error %v, want one with %q", p.Name, name, err, want)
	}
	t.Logf("%s: %s: %v", p.Name, name, err)
}

func TestUnsafeReadShortcutsAreDetected(t *testing.T) {
	faulty := unsafeBamboos()
	drops, oneRound, skipsPrepare := faulty[0], faulty[1], faulty[2]
	mustFail(t, drops, "random schedules", "isolation check FAILED")
	mustFail(t, oneRound, "interleavings of read skew, 2 shards", "isolation check FAILED")
	mustFail(t, skipsPrepare, "interleavings of aborted read, 1 shards", "isolation check FAILED")
	mustFail(t, With(drops, "reads-wound", "true"), "random schedules", "finish too early")
	mustFail(t, With(oneRound, "reads-wound", "true"), "random schedules", "finish too early")

	occ := *txnproto.MustProtocol("occ")
	occ.Reads = txnproto.ReadsFinal
	mustFail(t, &occ, "interleavings of read skew, 1 shards", "Protocol.Reads")
}

// decorated is a controller whose Access a test can replace.
type decorated struct {
	txnproto.Wrapper
	host   txnproto.Host
	access func(c *decorated, tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer
	reads  int
}

// decorate returns the named protocol with another Access.
func decorate(name string, access func(*decorated, *txnproto.Txn, *txnproto.Op) txnproto.Answer) *txnproto.Protocol {
	sound := txnproto.MustProtocol(name)
	p := *sound
	p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
		return &decorated{Wrapper: txnproto.Wrapper{Controller: sound.New(h, params)}, host: h, access: access}
	}
	return &p
}

func (c *decorated) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	return c.access(c, tx, op)
}

// TestRareFaultIsDetected: one read in a hundred takes no lock, on one shard.
func TestRareFaultIsDetected(t *testing.T) {
	for shard, rare := range []func(*decorated, *txnproto.Txn) bool{
		func(c *decorated, _ *txnproto.Txn) bool { c.reads++; return c.reads%100 == 0 },
		func(_ *decorated, tx *txnproto.Txn) bool { return tx.ID%100 == 0 },
		func(c *decorated, _ *txnproto.Txn) bool { return c.host.(txnproto.RandHost).Rand().Uint64n(100) == 0 },
	} {
		p := decorate("2pl-waitdie", func(c *decorated, tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
			if op.Kind == txnproto.Read && int(c.host.Shard()) == shard && rare(c, tx) {
				return txnproto.Granted
			}
			return c.Controller.Access(tx, op)
		})
		x := explorerOf(p, property.DefaultSearch)
		x.terse = shard > 0 // Shrinking takes most of the time, so only the first failure is shrunk.
		if err := checkNamed(t, x, "long run on hot rows").run(); err == nil || !strings.Contains(err.Error(), "isolation check FAILED") {
			t.Errorf("shard %d: got error %v, want an isolation violation", shard, err)
		}
	}
}

// TestReadOnlyAnomalyIsDetected: SSI that does not track read-only transactions passes every
// schedule of two transactions.
func TestReadOnlyAnomalyIsDetected(t *testing.T) {
	p := decorate("ssi", func(c *decorated, tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
		if tx.ReadOnly {
			op.Snapshot = txnproto.Version(tx.TS)
			return txnproto.Granted
		}
		return c.Controller.Access(tx, op)
	})
	mustFail(t, p, "random schedules", "with declared read-only transactions")
}

// TestWrongValuesAreDetected: none of these faults changes the order of versions.
func TestWrongValuesAreDetected(t *testing.T) {
	for _, c := range []struct {
		tamper func(tx *txnproto.Txn, op *txnproto.Op)
		want   string
	}{
		{func(_ *txnproto.Txn, op *txnproto.Op) { op.Value++ }, "but installed value"},
		{func(_ *txnproto.Txn, op *txnproto.Op) { op.Skip = op.Kind == txnproto.Write }, "but installed nothing"},
		{func(tx *txnproto.Txn, op *txnproto.Op) {
			if p := tx.Put(op.Key); p != nil && op.Kind == txnproto.Read {
				p.Value++
			}
		}, "after writing"},
	} {
		mustFail(t, decorate("2pl-waitdie", func(d *decorated, tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
			c.tamper(tx, op)
			return d.Controller.Access(tx, op)
		}), "single transactions", c.want)
	}

	p := *txnproto.MustProtocol("bamboo")
	create := p.New
	p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
		c := create(h, params)
		return staleValues{c, c.(txnproto.Exposer), c.(txnproto.OpObserver), h}
	}
	mustFail(t, &p, "interleavings of read skew, 1 shards", "read value 0 from key")
}

// staleValues returns the version of an uncommitted write with the committed value.
type staleValues struct {
	txnproto.Controller
	txnproto.Exposer
	txnproto.OpObserver
	host txnproto.Host
}

func (c staleValues) See(tx *txnproto.Txn, k txnproto.Key) txnproto.Row {
	row := c.Exposer.See(tx, k)
	row.Value = c.host.Store().Get(k).Value
	return row
}

func TestListedAnomaliesMustBeExact(t *testing.T) {
	p := *txnproto.MustProtocol("si")
	p.Anomalies = []string{"phantom", "lost update"}
	mustFail(t, &p, "interleavings of write skew, 1 shards", "is not in Protocol.Anomalies")
	mustFail(t, &p, "interleavings of lost update, 1 shards", "occurs in no interleaving")
}

// commitWait delays every Prepare of a controller that has no timers of its own.
type commitWait struct {
	txnproto.Controller
	txnproto.Recoverer
	host    txnproto.Host
	waiting map[uint64]delayed
}

type delayed struct {
	tx    *txnproto.Txn
	timer event.Timer
}

func (c *commitWait) Prepare(tx *txnproto.Txn) txnproto.Answer {
	c.waiting[uint64(tx.ID)] = delayed{tx, c.host.After(2*time.Millisecond, uint64(tx.ID))}
	return txnproto.Waiting
}

func (c *commitWait) Timer(id uint64) {
	tx := c.waiting[id].tx
	if v := c.Controller.Prepare(tx); !v.IsWaiting() {
		c.host.Resolve(tx, v)
	}
}

func (c *commitWait) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	if d, ok := c.waiting[uint64(tx.ID)]; ok {
		c.host.Cancel(d.timer)
		delete(c.waiting, uint64(tx.ID))
	}
	c.Controller.Finish(tx, o)
}

// TestPrepareMayWaitForATimer: occ-version lists read skew, which occurs only if the writer's timer
// fires while the reader could still run.
func TestPrepareMayWaitForATimer(t *testing.T) {
	sound := txnproto.MustProtocol("occ-version")
	p := *sound
	p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
		c := sound.New(h, params)
		return &commitWait{c, c.(txnproto.Recoverer), h, map[uint64]delayed{}}
	}
	conforms(t, &p)
	if err := runCheck(t, &p, "interleavings of read skew, 2 shards"); err != nil {
		t.Error(err)
	}
}

// TestReadBeforeFinishIsDetected: a read that ignores a prepared writer would be correct if the host installed
// the writes in Finish. The failure shows the read between the two.
func TestReadBeforeFinishIsDetected(t *testing.T) {
	p := decorate("test-leases", func(d *decorated, tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
		if c := d.Controller.(*leases); !op.Kind.Writes() {
			locks := c.locks
			c.locks = keymap.Ordered[*txnproto.Txn]{}
			defer func() { c.locks = locks }()
		}
		return d.Controller.Access(tx, op)
	})
	err := runCheck(t, p, "random schedules")
	readInGap := regexp.MustCompile(`now readable\n.* Access\(read \d\) = granted\n(.*\n)*.* Finish\(committed\)`)
	if err == nil || !readInGap.MatchString(err.Error()) {
		t.Errorf("want a violation with a read between an installation and Finish, got %v", err)
	}
}
