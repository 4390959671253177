package external

import (
	"fmt"

	"interleave/txnproto"
	"interleave/txnproto/conformance/draws"
)

// undeclaredTimestamps returns the timestamps that the protocol uses beyond its declaration. No library can notice that in
// every language, so a few conflicts show it. They have a child of their own, whose prints are discarded.
// It needs the workspace, without which a submission would not be confined.
func (p *program) undeclaredTimestamps(protocol txnproto.Protocol) txnproto.Draws {
	probe := &program{
		description: p.description, language: p.language, text: p.text, declared: p.declared, polls: p.polls,
		workspace: p.workspace,
	}
	defer probe.stop()
	protocol.New = probe.newController
	return draws.Undeclared(&protocol)
}

func undeclaredNote(path string, undeclared txnproto.Draws) string {
	timestamp, value := "first_ts", "per-request"
	if undeclared == txnproto.DrawsBegin {
		timestamp, value = "ts or id", "per-attempt"
	}
	return fmt.Sprintf("%s decides conflicts by %s, so it runs as if it declared timestamps=%q", path, timestamp, value)
}
