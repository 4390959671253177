package client

import (
	"reflect"
	"testing"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// foretelling is a stepProgram that predicts its remaining operations.
type foretelling struct{ *stepProgram }

func (p foretelling) Ahead(ops []txnproto.Op) []txnproto.Op {
	for _, s := range p.steps[p.at:] {
		switch s.s {
		case txnproto.StepOp:
			ops = append(ops, s.op)
		case txnproto.StepRollbackTo:
			ops = append(ops, txnproto.Op{Kind: txnproto.RollbackTo})
		case txnproto.StepThink, txnproto.StepCommit, txnproto.StepRollback, txnproto.StepSavepoint:
		default:
			panic("unknown step")
		}
	}
	return ops
}

// stepsThatForetell is a workload whose programs are of type foretelling.
type stepsThatForetell struct{ steps }

func (w stepsThatForetell) Generator(_ rng.Seed, _ string, c txnproto.ClientID) txnproto.Generator {
	return foretellingGen{&stepGen{w: w.steps, client: c}}
}

type foretellingGen struct{ *stepGen }

func (g foretellingGen) Next(p txnproto.Program) txnproto.Program {
	return foretelling{g.stepGen.Next(p).(*stepProgram)}
}

func opOf(k txnproto.OpKind, key txnproto.Key) step {
	return step{op: txnproto.Op{Kind: k, Key: key, End: key + 2, Value: 1}}
}

// TestLockPoint checks which messages of one client announce the lock point. Even keys are on shard 0, and odd
// keys on shard 1. Each expected message is a told value: the message's kind, its shard, its LockPoint flag, and
// the keys of the remaining operations in its Ahead field.
func TestLockPoint(t *testing.T) {
	type told struct {
		kind  wire.MsgKind
		shard txnproto.ShardID
		point bool
		ahead []txnproto.Key
	}
	rfu := func(k txnproto.Key) step { return opOf(txnproto.ReadForUpdate, k) }
	for _, c := range []struct {
		name string
		prog []step
		want []told
	}{
		{"the last operation", []step{readKey(0), writeKey(1), toCommit}, []told{
			{wire.MsgOp, 0, false, nil}, {wire.MsgOp, 1, true, nil}, {wire.MsgRelease, 0, true, nil}, {wire.MsgCommit, 1, false, nil},
		}},
		{"rows read for update", []step{rfu(0), rfu(1), writeKey(0), writeKey(1), toCommit}, []told{
			{wire.MsgOp, 0, false, nil}, {wire.MsgOp, 1, false, nil}, {wire.MsgOp, 0, true, nil}, {wire.MsgRelease, 1, true, []txnproto.Key{1}}, {wire.MsgOp, 1, true, nil}, {wire.MsgCommit, 0, false, nil},
		}},
		{"a row read is not one to be written", []step{readKey(0), readKey(1), writeKey(0), toCommit}, []told{
			{wire.MsgOp, 0, false, nil}, {wire.MsgOp, 1, false, nil}, {wire.MsgOp, 0, true, nil}, {wire.MsgRelease, 1, true, nil}, {wire.MsgCommit, 0, false, nil},
		}},
		{"a row written is one to be read", []step{writeKey(0), writeKey(1), readKey(0), toCommit}, []told{
			{wire.MsgOp, 0, false, nil}, {wire.MsgOp, 1, true, nil}, {wire.MsgRelease, 0, true, []txnproto.Key{0}}, {wire.MsgOp, 0, true, nil}, {wire.MsgCommit, 0, false, nil},
		}},
		{"a scan over two shards", []step{readKey(0), scanKeys(2, 4), toCommit}, []told{
			{wire.MsgOp, 0, false, nil}, {wire.MsgOp, 0, false, nil}, {wire.MsgOp, 1, true, nil}, {wire.MsgRelease, 0, true, nil}, {wire.MsgCommit, 0, false, nil}, {wire.MsgCommit, 1, false, nil},
		}},
		{"a scan to come", []step{scanKeys(0, 1), scanKeys(0, 1), toCommit}, []told{
			{wire.MsgOp, 0, false, nil}, {wire.MsgOp, 0, true, nil}, {wire.MsgCommit, 0, false, nil},
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := newFake(t, 2)
			var got []told
			f.hears = func(m *wire.Message) {
				x := told{m.Kind, m.Shard, m.LockPoint, nil}
				for _, op := range m.Ahead {
					x.ahead = append(x.ahead, op.Key)
				}
				got = append(got, x)
			}
			f.start(stepsThatForetell{always(c.prog...)}, Config{Clients: 1, PerClient: 1, Protocol: &txnproto.Protocol{Versioning: txnproto.VersionByExposure, Reads: txnproto.ReadsValidated}})
			f.run(time.Second)
			f.finish()
			if !reflect.DeepEqual(got, c.want) {
				t.Errorf("told\n%v, want\n%v", got, c.want)
			}
		})
	}
}

// TestNobodyForetells checks that a program that does not predict its remaining operations commits
// without announcing a lock point.
func TestNobodyForetells(t *testing.T) {
	f := newFake(t, 2)
	f.hears = func(m *wire.Message) {
		if m.LockPoint || m.Kind == wire.MsgRelease {
			t.Errorf("%v says that the lock point is passed", m.Kind)
		}
	}
	f.start(always(readKey(0), writeKey(1), toCommit), Config{Clients: 1, PerClient: 1, Protocol: &txnproto.Protocol{Versioning: txnproto.VersionByExposure}})
	f.run(time.Second)
	f.finish()
}

// TestForetoldWrongly checks the panic when a program needs a lock that it has not predicted.
func TestForetoldWrongly(t *testing.T) {
	f := newFake(t, 1)
	f.start(always(toCommit), Config{Clients: 1, PerClient: 1, Protocol: &txnproto.Protocol{Versioning: txnproto.VersionByExposure}})
	f.clients.sessions[0].request.gen = liars{}
	defer func() {
		if recover() == nil {
			t.Error("no panic")
		}
	}()
	f.run(time.Second)
}

type liars struct{}

func (liars) Next(txnproto.Program) txnproto.Program {
	return liar{&stepProgram{steps: []step{readKey(0), writeKey(0), toCommit}}}
}

type liar struct{ *stepProgram }

func (liar) Ahead(ops []txnproto.Op) []txnproto.Op { return ops }

// TestGrowth checks which operations each lock covers, and that Undo forgets a lock.
func TestGrowth(t *testing.T) {
	var g Growth
	op := func(k txnproto.OpKind) *txnproto.Op { return &txnproto.Op{Kind: k, Key: 7, End: 8} }
	covered := func() (ks []txnproto.OpKind) {
		for k := range txnproto.NumOpKinds {
			if g.Covers(op(k)) {
				ks = append(ks, k)
			}
		}
		return ks
	}
	reads := []txnproto.OpKind{txnproto.Read, txnproto.LockShared}
	all := []txnproto.OpKind{txnproto.Read, txnproto.ReadForUpdate, txnproto.Write, txnproto.Modify, txnproto.Insert, txnproto.Delete, txnproto.LockShared, txnproto.LockExclusive}
	for _, c := range []struct {
		kind    txnproto.OpKind
		present bool
		want    []txnproto.OpKind
	}{
		{txnproto.Read, true, reads},
		{txnproto.ReadForUpdate, true, all},
		// A read for update of an absent row covers only reads. A later write would insert the row, and an insert
		// also needs a lock on the gap.
		{txnproto.ReadForUpdate, false, reads},
		{txnproto.Write, false, all},
		{txnproto.Delete, false, all},
		{txnproto.Scan, true, nil},
	} {
		mark := g.Mark()
		g.Note(op(c.kind), c.present)
		if got := covered(); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%v, present %v: covers %v, want %v", c.kind, c.present, got, c.want)
		}
		if g.Covers(&txnproto.Op{Kind: txnproto.Read, Key: 8}) {
			t.Errorf("%v covers another row", c.kind)
		}
		g.Undo(mark)
		if got := covered(); got != nil {
			t.Errorf("%v, taken back, covers %v", c.kind, got)
		}
	}
}
