package external

import (
	"fmt"

	"interleave/txnproto"
	"interleave/txnproto/conformance/suite"
)

// undeclaredTimestamps returns the timestamps that the protocol uses beyond its declaration. No library can notice that in
// every language, so a few conflicts show it. They have a child of their own, whose prints are discarded.
func (p *program) undeclaredTimestamps(protocol txnproto.Protocol) txnproto.Draws {
	if protocol.Draws&txnproto.DrawsBegin != 0 {
		return 0
	}
	probe := &program{description: p.description, language: p.language, text: p.text, declared: p.declared, polls: p.polls}
	defer probe.stop()
	protocol.New = probe.newController
	return suite.UsedTimestamps(&protocol) &^ protocol.Draws
}

func undeclaredNote(path string, undeclared txnproto.Draws) string {
	timestamp, value := "first_ts", "per-request"
	if undeclared == txnproto.DrawsBegin {
		timestamp, value = "ts or id", "per-attempt"
	}
	return fmt.Sprintf("%s decides conflicts by %s, so it runs as if it declared timestamps=%q", path, timestamp, value)
}
