package sqlite

import (
	"time"

	"interleave/internal/base/param"
	"interleave/txnproto"
)

// begins are how a transaction may begin, in the order of txnproto.DatabaseLock.
var begins = []string{"deferred", "immediate", "exclusive"}

// needsRetries holds if a busy lock may be tried again. With a rollback journal, a commit waits for readers even without
// a timeout, and a script can set a timeout of its own.
var needsRetries = &param.Need{On: "busy_timeout", Want: "busy_timeout above 0s, or journal_mode=delete", Met: func(c *param.Context) bool {
	return c.Value("busy_timeout") != "0s" || c.Value("journal_mode") != "wal" || c.Actions()&param.SQL != 0
}}

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "sqlite", Family: txnproto.FamilyLocking, Promise: "serializable",
		Help:     "SQLite: database-level locking with a single writer; in WAL mode, readers use snapshots",
		Source:   "SQLite documentation: lockingv3.html, wal.html, lang_transaction.html",
		Avoids:   map[txnproto.Cost]string{txnproto.CostCheckCPU: "locks the whole database instead of each row"},
		Defaults: map[string]string{"log-writes": "async"},
		Latches:  &txnproto.Latches{Access: true, Install: true, Release: true},
		Params: []txnproto.Param{
			{
				Name: "journal_mode", Kind: txnproto.ParamChoice, Default: "delete", Choices: []string{"delete", "wal"},
				Help: "journal mode: delete (rollback journal: readers block a commit) or wal (write-ahead log: readers do not block the writer)",
			},
			{
				Name: "busy_timeout", Kind: txnproto.ParamDuration, Default: "0s",
				Help: "how long to retry a busy lock before the statement fails",
			},
			{
				Name: "foreign_keys", Kind: txnproto.ParamBool, Default: "false",
				Help:  "SQL only: enforce foreign keys and run their actions; PRAGMA foreign_keys overrides it for a session",
				Needs: []*txnproto.ParamNeed{param.Doing(param.SQL, "workload sql")},
			},
			{
				Name: "transaction", Kind: txnproto.ParamChoice, Default: begins[0], Choices: begins,
				Help: "default BEGIN mode of transactions that may write; deferred acquires locks at the first read and the first write",
			},
			{
				Name: "busy-sleep", Kind: txnproto.ParamDuration, Default: "1ms", Min: float64(time.Microsecond), Max: float64(time.Minute), Assumption: true,
				Needs: []*txnproto.ParamNeed{needsRetries},
				Help:  "first sleep before a busy lock is retried; later ones grow to 100 times this, as in SQLite's default busy handler",
			},
		},
		Versioning:    txnproto.VersionByCommit,
		Draws:         txnproto.DrawsCommit,
		Reads:         txnproto.ReadsLocked,
		TellReadOnly:  true,
		LocksDatabase: true,
		Polls:         true,
		Coarse:        func(txnproto.Params) int { return 1 },
		New:           newController,
	})
}

// settings are the parameters.
type settings struct {
	wal         bool
	busyTimeout time.Duration
	busySleep   time.Duration
	begin       txnproto.DatabaseLock
}

func settingsOf(p txnproto.Params) settings {
	s := settings{wal: p.Choice("journal_mode") == "wal", busyTimeout: p.Duration("busy_timeout"), busySleep: p.Duration("busy-sleep")}
	for i, name := range begins {
		if name == p.Choice("transaction") {
			s.begin = txnproto.DatabaseLock(i)
		}
	}
	return s
}
