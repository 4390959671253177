package mockhost

import (
	"fmt"

	"interleave/internal/base/protofile"
	"interleave/txnproto"
)

// Term returns a text in the terms of the protocol's author: those of package txnproto, or those of the libraries for
// protocols in files.
func Term(p *txnproto.Protocol, inGo, inFile string) string {
	if protofile.Named(p.Name) != nil {
		return inFile
	}
	return inGo
}

// inFile is String for a protocol in a file.
func (c *loggedCall) inFile() string {
	answer := " fails" // It has crashed, hung or given an invalid answer.
	if c.returned {
		answer = fmt.Sprintf(" = %v", c.answer)
	}
	switch c.kind {
	case callAccess:
		if c.op == txnproto.Scan {
			return fmt.Sprintf("scan(%d..%d)%s", c.key, c.end-1, answer)
		}
		return fmt.Sprintf("access(%s)%s", describeOp(c.op, c.key, c.end), answer)
	case callPrepare:
		return "prepare" + answer
	case callFinish:
		return fmt.Sprintf("finish(%v)", c.outcome)
	case callRecover:
		return "recover"
	case callTimer:
		return "a timer's callback"
	case callReceive:
		return fmt.Sprintf("receive(from %v)", txnproto.ShardID(c.arg))
	case callReset:
		return fmt.Sprintf("reset(%v)", txnproto.ShardID(c.arg))
	case callResolve:
		return fmt.Sprintf("  asked again = %v", c.answer)
	case callKill, callWound:
		return fmt.Sprintf("  is killed (%v)", c.answer)
	case callKillRefused:
		return "  cannot be killed: it has prepared"
	case callBlocked:
		return fmt.Sprintf("  waits for %v", txnproto.TxnID(c.arg))
	default:
		return c.String()
	}
}
