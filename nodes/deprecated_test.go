package nodes

import (
	"slices"
	"testing"

	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/wire"
)

//lint:file-ignore SA1019 These tests exercise the deprecated API.

func TestTimestampFunctionsOverrideClients(t *testing.T) {
	fixed := func(ts txnproto.Timestamp) func() txnproto.Timestamp {
		return func() txnproto.Timestamp { return ts }
	}
	all := Config{NewTS: fixed(3), NewestTS: fixed(2), OldestTS: fixed(1)}
	one := Config{NewTS: fixed(4)}
	c := one.overrideTimestamps(all.overrideTimestamps(nil))
	if c.NewTS() != 4 || c.NewestTS() != 2 || c.OldestTS() != 1 {
		t.Errorf("timestamps %d, %d, %d, want 4, 2, 1", c.NewTS(), c.NewestTS(), c.OldestTS())
	}
}

// echoing is a controller that reports 1 as the ReadsAt of each read, and records the ReadsAt of each validation.
type echoing struct {
	grantAll
	validatedAt *[]txnproto.Timestamp
}

func (echoing) Access(tx *txnproto.Txn, _ *txnproto.Op) txnproto.Answer {
	tx.ReadsAt = 1
	return txnproto.Granted
}

func (c echoing) Prepare(tx *txnproto.Txn) txnproto.Answer {
	*c.validatedAt = append(*c.validatedAt, tx.ReadsAt)
	return txnproto.Granted
}

// metWatcher is a client.Watcher that keeps the Met of the latest message of each kind.
type metWatcher map[wire.MsgKind]txnproto.Timestamp

func (w metWatcher) Sent(m *wire.Message, _, _ event.Time)  { w[m.Kind] = m.Met }
func (w metWatcher) Answered(m *wire.Message, _ event.Time) { w[m.Kind] = m.Met }

// Code between the clients and the cluster can read and change a timestamp through Met, in both directions.
func TestMetCrossesThePublicInterfaces(t *testing.T) {
	var validatedAt []txnproto.Timestamp
	watched := metWatcher{}
	w := newWorld(t, setup{
		accounts: 6, audits: 1, clients: client.Config{Clients: 1, PerClient: 1, Watcher: watched},
		protocol: &txnproto.Protocol{
			Name: "echoing", Reads: txnproto.ReadsTimed, DropReadOnly: true,
			New: func(txnproto.Host, txnproto.Params) txnproto.Controller { return echoing{validatedAt: &validatedAt} },
		},
		tap: func(m *wire.Message) { m.Met *= 10 },
	})
	w.clients.Start()
	w.loop.Run()
	if watched[wire.MsgReply] != 10 || watched[wire.MsgCommit] != 10 {
		t.Errorf("the watcher saw Met %v, want 10 in replies and commit requests", watched)
	}
	if want := []txnproto.Timestamp{100, 100, 100}; !slices.Equal(validatedAt, want) {
		t.Errorf("the shards validated at %v, want %v", validatedAt, want)
	}
}
