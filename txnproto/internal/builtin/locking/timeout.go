package locking

import (
	"time"

	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

func init() {
	registerStrict(txnproto.Protocol{
		Name:   "2pl-timeout",
		Help:   "strict 2PL with lock timeouts instead of deadlock detection",
		Source: "Gray, Reuter 1993 ch. 7",
		Params: []txnproto.Param{{
			Name: lockTimeoutName, Kind: txnproto.ParamDuration, Default: "50ms",
			Help:  "abort a transaction after a lock wait this long; 0s = abort as soon as it waits",
			Needs: []*txnproto.ParamNeed{param.Conflicts},
		}},
	}, func(_ *lockmgr.Manager, p txnproto.Params) lockmgr.Policy {
		return timeout{limit: p.Duration("lock-timeout")}
	}, param.Granting())
}

// timeout presumes that a transaction that has waited for limit is deadlocked, and fails its operation.
// It needs no graph and no messages. A short limit aborts transactions that are not deadlocked, and a
// long one leaves the locks of a deadlock held for that long.
type timeout struct {
	alwaysWait
	limit time.Duration
}

// Timeout returns the limit, or the operation's own timeout if that is shorter.
func (p timeout) Timeout(op *txnproto.Op) (time.Duration, bool) {
	if op.Timeout > 0 {
		return min(op.Timeout, p.limit), true
	}
	return p.limit, true
}
