package deterministic

import (
	"time"

	"interleave/txnproto"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "calvin", Family: "deterministic", Promise: "strict-serializable",
		Help:         "agrees on the order of transactions before they run, and grants locks in that order: no deadlocks, and no aborts unless rows come or go where a transaction scans",
		Source:       "Thomson, Diamond, Weng, Ren, Shao, Abadi 2012; its commit, as logic runs at clients: Stamos, Cristian 1990, 1993 (coordinator log)",
		DropReadOnly: true, Sequenced: true, CoordinatorLog: true, Reads: txnproto.ReadsLocked,
		Params: []txnproto.Param{{
			Name: "epoch", Kind: txnproto.ParamDuration, Default: "10ms",
			Min: float64(100 * time.Microsecond), Max: float64(10 * time.Second),
			Help: "for how long a sequencer collects transactions into one batch",
		}, {
			Name: "commit", Kind: txnproto.ParamChoice, Default: "default", Choices: []string{"default", "coordinator-log", "two-phase"},
			Help: "deprecated: --commit, for calvin's runs only",
		}},
		New: func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
			return newController(h, p.Duration("epoch"))
		},
	})
}
