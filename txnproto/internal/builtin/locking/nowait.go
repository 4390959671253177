package locking

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

func init() {
	registerStrict(txnproto.Protocol{
		Name:   "2pl-nowait",
		Help:   "no-wait 2PL: a transaction aborts on any lock conflict",
		Source: "Tay, Suri, Goodman 1985 (the no-waiting case)",
	}, func(*lockmgr.Manager, txnproto.Params) lockmgr.Policy { return noWait{} })
}

// noWait aborts the requester on every conflict. Nothing waits, so there are no deadlocks. A
// transaction can starve, since it gains no precedence by restarting.
type noWait struct{ alwaysWait }

func (noWait) OnConflict(*lockmgr.Request) txnproto.AbortReason { return txnproto.NoWait }
