package innodb

import (
	"time"

	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
)

const (
	isolationParam = "transaction_isolation"
	snapshotParam  = "innodb_snapshot_isolation"
	serverParam    = "server"
)

// levelNames are the values of transaction_isolation, and levels their meanings.
var (
	levelNames = []string{"repeatable-read", "read-committed", "serializable", "read-uncommitted"}
	levels     = map[string]txnproto.Level{
		"read-uncommitted": txnproto.ReadUncommitted, "read-committed": txnproto.ReadCommitted,
		"repeatable-read": txnproto.RepeatableRead, "serializable": txnproto.Serializable,
	}
)

// needsSnapshots holds if a transaction may keep one snapshot. A script can choose its own level.
var needsSnapshots = &param.Need{On: isolationParam, Want: "repeatable-read or serializable", Met: func(c *param.Context) bool {
	return levels[c.Value(isolationParam)] >= txnproto.RepeatableRead || c.Actions()&param.SQL != 0
}}

func isMySQL(p txnproto.Params) bool { return p.Choice(serverParam) != "mariadb" }

func checksSnapshot(p txnproto.Params) bool { return p.Bool(snapshotParam) && !isMySQL(p) }

// guarantee returns the isolation level that is checked for a transaction that requests l.
func guarantee(l txnproto.Level, p txnproto.Params) string {
	if l == txnproto.DefaultLevel {
		l = levels[p.Choice(isolationParam)]
	}
	switch {
	case l == txnproto.Serializable:
		return "serializable"
	case l == txnproto.RepeatableRead && checksSnapshot(p):
		return "snapshot"
	case l == txnproto.ReadUncommitted:
		return "read-uncommitted"
	default:
		return "read-committed"
	}
}

func newController(h txnproto.Host, p txnproto.Params) txnproto.Controller {
	c := &controller{defaultLevel: levels[p.Choice(isolationParam)], checksSnapshot: checksSnapshot(p), views: readViews{host: h}}
	config := locking.NextKeys{
		LockTimeout: p.Duration("innodb_lock_wait_timeout"), RollsBack: p.Bool("innodb_rollback_on_timeout"),
		Gaps:  func(tx *txnproto.Txn) bool { return c.level(tx) >= txnproto.RepeatableRead },
		MySQL: isMySQL(p), OldestSnapshot: c.views.oldest, PurgeDelay: p.Duration("purge-delay"),
	}
	if c.checksSnapshot {
		config.Changed = c.changedSinceView
	}
	c.Init(h, c, func(h txnproto.Host) txnproto.Controller { return locking.NewNextKeys(h, config) })
	return c
}

func init() {
	mvcc.Register(txnproto.Protocol{
		Name:        "innodb",
		Draws:       txnproto.DrawsBegin | txnproto.DrawsStatement | txnproto.DrawsCommit,
		Promise:     "read-committed",
		Anomalies:   []string{"lost update", "write skew", "phantom"},
		PromiseWith: func(p txnproto.Params) string { return guarantee(txnproto.DefaultLevel, p) },
		Levels:      guarantee,
		Help:        "InnoDB (MySQL, MariaDB): MVCC consistent reads and next-key locking, with per-transaction isolation levels",
		Source:      "MySQL 8.4 manual, ch. 17.7; MariaDB manual, InnoDB system variables",
		Defaults:    map[string]string{"log-writes": "async"},
		Params: []txnproto.Param{
			{
				Name: isolationParam, Kind: txnproto.ParamChoice, Default: levelNames[0], Choices: levelNames,
				Help: "default isolation level",
			},
			{
				Name: "innodb_lock_wait_timeout", Kind: txnproto.ParamDuration, Default: "50s",
				Help:  "fail a statement after a lock wait this long",
				Needs: []*txnproto.ParamNeed{param.Conflicts},
			},
			{
				Name: "innodb_rollback_on_timeout", Kind: txnproto.ParamBool, Default: "false",
				Help:  "roll back the whole transaction on a lock wait timeout",
				Needs: []*txnproto.ParamNeed{param.Doing(param.SQL, "workload sql")},
			},
			{
				Name: snapshotParam, Kind: txnproto.ParamBool, Default: "false",
				Help:  "roll back a transaction that locks a row modified since its snapshot, as MariaDB does by default since 11.6.2; MySQL lacks it",
				Needs: []*txnproto.ParamNeed{param.Not(serverParam, "mysql"), param.Not(serverParam, "mysql8"), needsSnapshots, param.Conflicts},
			},
			{
				Name: serverParam, Kind: txnproto.ParamChoice, Default: "mariadb", Choices: []string{"mariadb", "mysql", "mysql8"},
				Alternatives: []string{}, // another server is another product
				Help:         "whose rules apply where the servers differ: those of MariaDB 10.11, MySQL 9.6 or MySQL 8.4; if not given, SQL that only MySQL accepts selects MySQL",
			},
			{
				Name: "purge-delay", Kind: txnproto.ParamDuration, Default: "500µs", Min: 1, Max: float64(time.Hour), Assumption: true,
				Help:  "minimum time from the commit of a delete until its record is purged, and can no longer be locked",
				Needs: []*txnproto.ParamNeed{param.Doing(param.InsertsOrDeletes, "a workload with inserts or deletes")},
			},
		},
		Reads: txnproto.ReadsLocked,
		New:   newController,
	})
}
