package snapshot

import (
	"interleave/txnproto"

	_ "interleave/txnproto/internal/builtin/locking" // registers 2pl
)

// twoPhaseLocking returns the protocol whose controller manages the row locks.
func twoPhaseLocking() *txnproto.Protocol { return txnproto.BuiltinProtocol("2pl") }

// deadlockParams returns the parameters of 2pl that apply to a protocol without read locks.
func deadlockParams() []txnproto.Param {
	var defs []txnproto.Param
	for _, d := range twoPhaseLocking().Params {
		switch d.Name {
		case "detect", "detect-interval", "detect-after", "lock-timeout", "victim", "queue":
			defs = append(defs, d)
		}
	}
	return defs
}

// rowLocks returns a constructor of 2pl's controller. The parameters in defs take their values from p,
// and the others keep their defaults.
func rowLocks(p txnproto.Params, defs []txnproto.Param) func(txnproto.Host) txnproto.Controller {
	protocol := twoPhaseLocking()
	params := p.For(defs).For(protocol.Params)
	return func(h txnproto.Host) txnproto.Controller { return protocol.New(h, params) }
}
