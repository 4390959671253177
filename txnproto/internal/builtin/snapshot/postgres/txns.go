package postgres

import "interleave/txnproto"

// txnTable holds the state of the transactions on one shard.
type txnTable struct {
	defaultLevel txnproto.Level
	bySlot       []txnState // cleared at Finish
}

type txnState struct {
	mustVote bool      // it has requested a lock, or SSI tracks it
	hasRead  bool      // the current operation read its row before it requested the lock
	listed   bool      // the transaction is registered in writerWaits.slots
	sql      *sqlState // allocated on first use
}

type sqlState struct {
	deleted   []savedKey // rows that it has deleted
	forUpdate []savedKey // rows that it has locked FOR UPDATE
	probe     probe
}

// savedKey is a key, with the latest savepoint at the time of the operation.
type savedKey struct {
	key  txnproto.Key
	save int
}

// level returns the effective isolation level of tx: read committed, repeatable read or serializable.
func (t *txnTable) level(tx *txnproto.Txn) txnproto.Level {
	if tx.Level == txnproto.DefaultLevel {
		return t.defaultLevel
	}
	return max(tx.Level, txnproto.ReadCommitted)
}

func (t *txnTable) readCommitted(tx *txnproto.Txn) bool { return t.level(tx) == txnproto.ReadCommitted }

func (t *txnTable) serializable(tx *txnproto.Txn) bool { return t.level(tx) == txnproto.Serializable }

func (t *txnTable) of(tx *txnproto.Txn) *txnState { return txnproto.BySlot(&t.bySlot, tx) }

// sql returns the sqlState of tx, and creates it if necessary.
func (t *txnTable) sql(tx *txnproto.Txn) *sqlState {
	s := t.of(tx)
	if s.sql == nil {
		s.sql = &sqlState{}
	}
	return s.sql
}
