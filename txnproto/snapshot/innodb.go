package snapshot

import (
	"interleave/txnproto"
	"interleave/txnproto/locking"
)

// InnoDB
//
// The storage engine of MySQL and MariaDB, after the MySQL 8.4 manual, ch. 17.7:
//
//   - repeatable read, the default: plain reads see the snapshot of the first of them and wait for
//     nobody. Locking reads and writes see the newest committed rows, and lock them with the gaps
//     before them, so that nobody inserts there (next-key locks);
//   - read committed: each read has a snapshot of its own, and gaps are not locked;
//   - serializable: plain reads lock, too, shared;
//   - deadlocks are looked for as a wait begins, and the transaction that has changed the fewest
//     rows is rolled back (error 1213). Who waits for longer than innodb_lock_wait_timeout has its
//     statement undone (1205), and may go on.
//
// With innodb_snapshot_isolation, who would lock a row that has changed since its snapshot is
// rolled back instead (1020), at repeatable read and at serializable, where the first statement
// takes the snapshot, whatever it is. MariaDB has it, by default since 11.6.2. MySQL has
// not: what was read there may be out of date when it is written, and updates get lost.
//
// Differences: read uncommitted is read committed. A range locks the gap behind its last row and
// not the row behind that. Rows are gone with the commit that deletes them, not when they are purged.
// An insert has its key before it waits for the gap: of two that insert one row there one is in a
// deadlock, where InnoDB finds a duplicate. Nobody locks a gap past an insert that waits for it; in
// InnoDB that one can wait for ever. Statements lock all their rows before they change the first, so
// that another may be the victim of a deadlock. At read committed, select for update does not wait
// for rows that are being inserted. On several shards, which InnoDB does not have, a transaction's snapshot
// is that of its first statement, one for all shards.

const (
	isolationParam = "transaction_isolation"
	snapshotParam  = "innodb_snapshot_isolation"
)

// innodbLevels are the values of transaction_isolation, with what they are.
var innodbLevels = []string{"repeatable-read", "read-committed", "serializable"}

func innodbKinds(p txnproto.Params) levelKinds {
	k := levelKinds{
		txnproto.ReadUncommitted: readCommitted, txnproto.ReadCommitted: readCommitted,
		txnproto.RepeatableRead: repeatableRead, txnproto.Serializable: lockingUpdaters,
	}
	switch p.Choice(isolationParam) {
	case "repeatable-read":
		k[txnproto.DefaultLevel] = repeatableRead
	case "read-committed":
		k[txnproto.DefaultLevel] = readCommitted
	case "serializable":
		k[txnproto.DefaultLevel] = lockingUpdaters
	default:
		panic("snapshot: unknown isolation level")
	}
	return k
}

// innodbPromise is what a level is worth.
func innodbPromise(l txnproto.Level, p txnproto.Params) string {
	switch k := innodbKinds(p)[l]; {
	case k == lockingUpdaters:
		return "serializable"
	case k == repeatableRead && p.Bool(snapshotParam):
		return "snapshot"
	default:
		return "read-committed"
	}
}

func init() {
	register(innodb, txnproto.Protocol{
		Name:        "innodb",
		Draws:       txnproto.DrawsBegin | txnproto.DrawsStatement | txnproto.DrawsCommit,
		Promise:     "snapshot",
		Anomalies:   []string{"write skew", "phantom"},
		PromiseWith: func(p txnproto.Params) string { return innodbPromise(txnproto.DefaultLevel, p) },
		Levels:      innodbPromise,
		Help:        "InnoDB (MySQL, MariaDB): MVCC consistent reads and next-key locking, with per-transaction isolation levels",
		Source:      "MySQL 8.4 manual, ch. 17.7; MariaDB manual, InnoDB system variables",
		Params: []txnproto.Param{
			{
				Name: isolationParam, Kind: txnproto.ParamChoice, Default: innodbLevels[0], Choices: innodbLevels,
				Help: "default isolation level",
			},
			{
				Name: "innodb_lock_wait_timeout", Kind: txnproto.ParamDuration, Default: "50s",
				Help: "fail a statement after a lock wait this long",
			},
			{
				Name: "innodb_rollback_on_timeout", Kind: txnproto.ParamBool, Default: "false",
				Help: "roll back the whole transaction on a lock wait timeout",
			},
			{
				Name: snapshotParam, Kind: txnproto.ParamBool, Default: "true",
				Help: "roll back a transaction that locks a row modified since its snapshot: true as in MariaDB since 11.6.2, false as in MySQL",
			},
		},
		Reads: txnproto.ReadsLocked,
	})
}

// newInnoDBLocks makes the lock table.
func newInnoDBLocks(h txnproto.Host, p txnproto.Params, kinds *levelKinds) *rowLocks {
	l := &rowLocks{Host: h}
	l.control = locking.NewNextKeys(l, locking.NextKeys{
		LockTimeout: p.Duration("innodb_lock_wait_timeout"), RollsBack: p.Bool("innodb_rollback_on_timeout"),
		Gaps: func(tx *txnproto.Txn) bool { return kinds[tx.Level] != readCommitted },
	})
	return l
}
