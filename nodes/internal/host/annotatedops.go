package host

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// annotatedOps is the layer for a commit protocol that attaches payloads to operations and their replies; see
// commit.OpHandler.
type annotatedOps struct {
	mode
	h       *Host
	handler commit.OpHandler
}

func (a *annotatedOps) access(b *branch, m *wire.Message) {
	if m.Annotated {
		a.handler.Request(&b.handle, m.Payload)
		m.SetPayload(nil)
	}
	a.mode.access(b, m)
}

// complete attaches the handler's response. If the handler has called Branch.HoldReply, the reply waits like a
// blocked operation.
func (a *annotatedOps) complete(b *branch, m *wire.Message) {
	m.SetPayload(a.handler.Response(&b.handle))
	if b.replyHeld {
		a.h.interactive.block(b, m)
		return
	}
	a.mode.complete(b, m)
}

// onUnblocked sends a held reply, without executing its operation again.
func (a *annotatedOps) onUnblocked(b *branch, v txnproto.Answer) {
	if !b.replyHeld {
		a.mode.onUnblocked(b, v)
		return
	}
	m := a.h.interactive.unblock(b)
	b.replyHeld = false
	if v.IsGranted() {
		a.mode.complete(b, m)
	} else {
		a.h.interactive.onAnswer(b, m, v)
	}
}

// endWait counts the wait of a held reply as replication.
func (a *annotatedOps) endWait(b *branch) {
	if !b.replyHeld {
		a.mode.endWait(b)
		return
	}
	a.h.c.decided++
	b.msg.Parts[wire.PartReplication] += a.h.Now().Sub(b.waitSince)
}
