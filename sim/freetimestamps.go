package sim

import (
	"runtime"

	"interleave/internal/base/message"
	"interleave/internal/base/protofile"
	"interleave/internal/base/registry"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/conformance/draws"
	"interleave/txnproto/engine/client"
)

// CheckTimestamps rejects a run whose protocol, from another module, would get its timestamps for free while its
// rivals pay for them. It has to execute the protocol to find out, so spec.Run.Validate leaves this check to it. Run
// calls it, and so does whatever must refuse a run before it starts others.
func CheckTimestamps(s *spec.Run) error {
	if runtime.GOOS == "js" { // The web page has no other modules, and so need not load the mock host.
		return nil
	}
	_, external := registry.Extended(registry.Protocol, s.Protocol)
	isFile := protofile.Named(s.Protocol) != nil // It has been given the timestamps that it uses.
	if !external || isFile || s.Timestamps == client.FromCounter {
		return nil
	}
	p := txnproto.MustProtocol(s.Protocol)
	if p.System != nil {
		return nil
	}
	if missing := draws.Undeclared(p); missing != 0 {
		return message.ErrorIn("protocol", "%s decides conflicts by timestamps that it does not declare, so it would not pay for %v: want Protocol.Draws to declare one %s",
			p.Name, message.Name("timestamps", s.Timestamps.String()), missing)
	}
	return nil
}
