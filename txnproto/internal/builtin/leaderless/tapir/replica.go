package tapir

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// controller serves a replica's reads, which return its newest versions and leave nothing behind.
type controller struct {
	host      txnproto.Host
	validator validator
}

func newController(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
	return &controller{host: h}
}

func (*controller) Access(*txnproto.Txn, *txnproto.Op) txnproto.Answer { return txnproto.Granted }

func (*controller) Prepare(*txnproto.Txn) txnproto.Answer {
	panic("tapir: a replica validates footprints, not branches")
}

func (*controller) Finish(*txnproto.Txn, txnproto.Outcome) {}

// HoldsLocks implements txnproto.LockReporter. A prepared transaction makes others abstain or retry.
func (c *controller) HoldsLocks() bool {
	return c.validator.rows.Len() > 0 || len(c.validator.scanners) > 0
}

// replica answers the requests of the clients.
type replica struct {
	commit.Role // nil: the engine calls no other method
	*validator
	env     commit.ReplicaEnv
	records map[txnproto.TxnID]*record
}

func newReplica(env commit.Env) commit.Role {
	c := txnproto.MustAs[*controller](env.Controller())
	r := &replica{validator: &c.validator, env: env.(commit.ReplicaEnv), records: map[txnproto.TxnID]*record{}}
	c.validator = validator{
		version: func(k txnproto.Key) txnproto.Version { return c.host.Store().Get(k).Version },
		scan:    r.env.Scan, work: &env.Stats().Work, lastRead: map[txnproto.Key]txnproto.Timestamp{},
	}
	return r
}

func (*replica) TakeOver([]commit.Pending) {}

func (r *replica) Receive(m *commit.Message) {
	answer, t := m.Reply(m.Kind+1), r.records[m.Tx.ID]
	switch m.Kind {
	case prepare:
		if t == nil {
			t = &record{Footprint: m.Payload.(footprint).Footprint}
			r.records[m.Tx.ID] = t
		}
		r.setPrepared(t, false)
		t.ts = m.Tx.TS
		v := r.validate(t)
		r.setPrepared(t, v.verdict == yes)
		answer.Payload = v
	case finalize: // The shard's result replaces this replica's vote.
		r.setPrepared(t, m.Payload.(vote).verdict == yes)
	case apply:
		r.setPrepared(t, false)
		delete(r.records, m.Tx.ID)
		if m.Outcome == txnproto.Committed {
			r.rememberReads(t)
		}
		r.env.Finish(&m.Tx, m.Outcome, t.Puts)
	default: // A decision is recorded only for recovery, which is not modelled.
	}
	r.env.Send(answer)
}
