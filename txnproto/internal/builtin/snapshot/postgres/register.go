package postgres

import (
	"time"

	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
	"interleave/txnproto/internal/builtin/snapshot/ssi"
)

const (
	isolationParam = "default_transaction_isolation"
	wakeupParam    = "wakeup-time"
)

// levelNames are the values of default_transaction_isolation, and levels their meanings.
var (
	levelNames = []string{"read committed", "repeatable read", "serializable"}
	levels     = map[string]txnproto.Level{
		"read committed": txnproto.ReadCommitted, "repeatable read": txnproto.RepeatableRead, "serializable": txnproto.Serializable,
	}
)

// guarantees maps each SQL isolation level to the level that is checked for it.
var guarantees = [txnproto.NumLevels]string{
	txnproto.ReadUncommitted: "read-committed", txnproto.ReadCommitted: "read-committed",
	txnproto.RepeatableRead: "snapshot", txnproto.Serializable: "serializable",
}

func newController(h txnproto.Host, p txnproto.Params) txnproto.Controller {
	c := &controller{txns: txnTable{defaultLevel: levels[p.Choice(isolationParam)]}}
	config := locking.RowLocks{
		DeadlockTimeout: p.Duration("deadlock_timeout"), LockTimeout: p.Duration("lock_timeout"), WakeupTime: p.Duration(wakeupParam),
	}
	c.Init(h, c, func(h txnproto.Host) txnproto.Controller { return locking.NewRowLocks(h, config) })
	c.rows = rowVersions{engine: &c.Engine, txns: &c.txns}
	c.waits = writerWaits{engine: &c.Engine, txns: &c.txns, rows: &c.rows}
	c.serializable.init(&c.Engine)
	return c
}

func init() {
	mvcc.Register(txnproto.Protocol{
		Name:      "postgres",
		Draws:     txnproto.DrawsBegin | txnproto.DrawsStatement | txnproto.DrawsCommit,
		Promise:   "read-committed",
		Anomalies: []string{"read skew", "lost update", "write skew", "phantom"},
		PromiseWith: func(p txnproto.Params) string {
			return guarantees[levels[p.Choice(isolationParam)]]
		},
		Levels:   func(l txnproto.Level, _ txnproto.Params) string { return guarantees[l] },
		Help:     "PostgreSQL: MVCC with per-transaction isolation levels (SSI for serializable) and four row-level lock modes",
		Source:   "PostgreSQL 17 manual, ch. 13; Ports, Grittner 2012",
		Defaults: map[string]string{"log-writes": "async"},
		Params: []txnproto.Param{
			{
				Name: isolationParam, Kind: txnproto.ParamChoice, Default: levelNames[0], Choices: levelNames,
				Help: "default isolation level",
			},
			{
				Name: "enable_indexscan", Kind: txnproto.ParamChoice, Default: "on", Choices: []string{"on", "off"},
				Help:  "SQL only: off scans every table sequentially, as PostgreSQL does with small tables after ANALYZE",
				Needs: []*txnproto.ParamNeed{param.Doing(param.SQL, "workload sql")},
			},
			{
				Name: "plan", Kind: txnproto.ParamChoice, Default: "assumed", Choices: []string{"assumed", "adverse"}, Assumption: true,
				Help:  "SQL only: adverse locks unordered rows in random order, and scans tables at serializable where PostgreSQL may",
				Needs: []*txnproto.ParamNeed{param.Doing(param.SQL, "workload sql")},
			},
			{
				Name: "deadlock_timeout", Kind: txnproto.ParamDuration, Default: "1s",
				Help:  "lock wait time before a deadlock check; SET overrides it for a session",
				Needs: []*txnproto.ParamNeed{param.Conflicts},
			},
			{
				Name: "lock_timeout", Kind: txnproto.ParamDuration, Default: "0s", UnlimitedAtZero: true,
				Help:  "fail a statement after it waits this long for one lock; 0s = no timeout; SET overrides it for a session",
				Needs: []*txnproto.ParamNeed{param.Conflicts},
			},
			{
				Name: wakeupParam, Kind: txnproto.ParamDuration, Default: "200µs", Max: float64(time.Second), Assumption: true,
				Help:  "median time in which each waiter moves to the new version of an updated row, while others can overtake it; 0s = waiters keep their order",
				Needs: []*txnproto.ParamNeed{param.Conflicts},
			},
		},
		Departures: []txnproto.Departure{{
			Text: "keeps the order of the waiters for an updated row if wakeup-time is 0s; real ones race, which lengthens the tail",
			Applies: func(run *txnproto.RunSummary) bool {
				return run.Params.Duration(wakeupParam) == 0 && run.LockWaits > 0 && run.WriteCommits > 0
			},
		}},
		TellReadOnly: true,
		Reads:        txnproto.ReadsFinal,
		Agree:        ssi.Agree,
		New:          newController,
	})
}
