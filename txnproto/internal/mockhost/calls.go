package mockhost

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
)

// callKind is the type of an entry in the log of calls.
type callKind uint8

const (
	// The host calls the controller.
	callAccess callKind = iota
	callPrepare
	callFinish
	callRecover
	callShrink
	callRollbackTo
	callTimer
	callReceive
	callReset
	// The controller calls the host.
	callResolve
	callKill
	callKillRefused
	callWound
	callBlocked
	// The host acts without telling the controller.
	callInstall
	callNewLeader
)

// loggedCall is a call between a controller and its host. It has no pointers, because every call is logged
// and only those of a failure are formatted.
type loggedCall struct {
	kind     callKind
	op       txnproto.OpKind
	outcome  txnproto.Outcome
	returned bool // the controller has answered an Access or a Prepare, and has not panicked
	shard    txnproto.ShardID
	txn      txnproto.TxnID
	key, end txnproto.Key
	arg      uint64 // the commit timestamp, the savepoint, the blocker or the other shard
	answer   txnproto.Answer
}

// logCall appends c, which concerns txn at this shard, and returns its index.
func (s *Shard) logCall(txn txnproto.TxnID, c loggedCall) int {
	c.shard, c.txn = s.id, txn
	s.seen.add(uint64(c.kind), uint64(txn), uint64(c.op), uint64(c.outcome), uint64(c.key), uint64(c.end), c.arg)
	s.d.callLog = append(s.d.callLog, c)
	switch c.kind {
	case callTimer, callBlocked, callKillRefused, callResolve, callKill: // The last two count in Shard.answered.
	default:
		s.d.changedAt = s.Now()
	}
	return len(s.d.callLog) - 1
}

// logEvent logs a call that concerns no transaction. Outside a schedule, there would be too many.
func (s *Shard) logEvent(kind callKind, other txnproto.ShardID) {
	if s.d.stepped {
		s.logCall(0, loggedCall{kind: kind, arg: uint64(other)})
	}
}

func (c *loggedCall) String() string {
	stamp := ""
	if c.arg != 0 {
		stamp = fmt.Sprintf(" with CommitTS %d", c.arg)
	}
	answer := " does not return"
	if c.returned {
		answer = fmt.Sprintf(" = %v", c.answer)
	}
	switch c.kind {
	case callAccess:
		return fmt.Sprintf("Access(%s)%s", describeOp(c.op, c.key, c.end), answer)
	case callPrepare:
		return "Prepare" + stamp + answer
	case callFinish:
		return fmt.Sprintf("Finish(%v)%s", c.outcome, stamp)
	case callRecover:
		return "Recover"
	case callShrink:
		return "Shrink"
	case callRollbackTo:
		return fmt.Sprintf("RollbackTo(%d)", c.arg)
	case callTimer:
		return "Timer"
	case callReceive:
		return fmt.Sprintf("Receive(from %v)", txnproto.ShardID(c.arg))
	case callReset:
		return fmt.Sprintf("PeerReset(%v)", txnproto.ShardID(c.arg))
	case callResolve:
		return fmt.Sprintf("  Host.Resolve(%v)", c.answer)
	case callKill:
		return fmt.Sprintf("  Host.Kill(%v)", c.answer)
	case callKillRefused:
		return fmt.Sprintf("  Host.Kill(%v) = false: it has prepared or ended", c.answer)
	case callWound:
		return fmt.Sprintf("  Host.Wound(%v)", c.answer)
	case callBlocked:
		return fmt.Sprintf("  Host.Blocked(key %d, by %v)", c.key, txnproto.TxnID(c.arg))
	case callInstall:
		return "the host installs the writes, which are now readable"
	case callNewLeader:
		return "a new leader creates a new controller"
	default:
		panic("controltest: unknown kind of call")
	}
}

func describeOp(kind txnproto.OpKind, key, end txnproto.Key) string {
	if end > key {
		return fmt.Sprintf("%v %d-%d", kind, key, end)
	}
	return fmt.Sprintf("%v %d", kind, key)
}

const (
	// maxCallLines bounds the length of Calls.
	maxCallLines = 60
	// A schedule of up to wholeTraceTxns transactions is shown whole. If it is shrunk, each of them matters.
	wholeTraceTxns = 6
)

// Calls lists, in order, the calls between the controllers and their hosts that concern the given
// transactions, with the controllers' answers. It also shows the leader changes in between, and when their
// writes were installed, unless that was directly before Finish. Of more than 60 lines, it omits those in the middle.
// The heading gives the attempt number and the timestamps of each transaction.
func (d *Driver) Calls(txns ...txnproto.TxnID) string {
	if d.fileCalls != nil {
		return "" // Execution.FileCalls has a fuller account.
	}
	whole := d.stepped && len(d.all) <= wholeTraceTxns
	if whole {
		txns = d.allTxns()
	}
	var lines []string
	last := 0 // the number of lines up to the last call
	for i := range d.callLog {
		c := &d.callLog[i]
		involved := slices.Contains(txns, c.txn)
		if involved || c.kind == callNewLeader && last > 0 || c.txn == 0 && whole {
			for _, line := range d.describeLogged(i) {
				lines = append(lines, "  "+line)
			}
		}
		if involved || whole {
			last = len(lines)
		}
	}
	lines = slices.Compact(lines[:last]) // A timer can repeat thousands of times.
	if omitted := len(lines) - maxCallLines; omitted > 0 {
		lines = slices.Replace(lines, maxCallLines/2, maxCallLines/2+omitted, fmt.Sprintf("  (%d lines omitted)", omitted))
	}
	return fmt.Sprintf("calls of %s:\n%s", d.describeAttempts(txns), strings.Join(lines, "\n"))
}

func (d *Driver) allTxns() (all []txnproto.TxnID) {
	for _, a := range d.all {
		all = append(all, a.ID)
	}
	return all
}

// describeLogged returns the lines for the i-th entry of the log.
func (d *Driver) describeLogged(i int) []string {
	switch c := &d.callLog[i]; {
	case c.kind == callInstall && d.finishFollows(i), c.kind == callReset && !d.sendsMessages():
		return nil
	case d.blamed.why != "" && d.blamed.call == i:
		return []string{d.describeCall(c), "^^ wrong: " + d.blamed.why}
	default:
		return []string{d.describeCall(c)}
	}
}

func (d *Driver) sendsMessages() bool {
	return len(d.held) > 0 || slices.ContainsFunc(d.callLog, func(c loggedCall) bool { return c.kind == callReceive })
}

func (d *Driver) describeCall(c *loggedCall) string {
	text := Term(d.Protocol, c.String(), c.inFile())
	if c.txn == 0 {
		return fmt.Sprint(c.shard, " ", text)
	}
	return fmt.Sprintf("%v %v %s", c.shard, c.txn, text)
}

// describeAttempts names the given transactions, with the fields of txnproto.Info by which controllers order them.
func (d *Driver) describeAttempts(txns []txnproto.TxnID) string {
	var names []string
	for _, a := range d.all {
		if slices.Contains(txns, a.ID) {
			names = append(names, fmt.Sprintf(Term(d.Protocol, "%v (Attempt=%d TS=%d FirstTS=%d)", "%v (attempt=%d ts=%d first_ts=%d)"), a.ID, a.Number, a.TS, a.First))
		}
	}
	return strings.Join(names, ", ")
}

// finishFollows reports whether the entry after the i-th of the log is the Finish of the same branch.
func (d *Driver) finishFollows(i int) bool {
	if i+1 == len(d.callLog) {
		return false
	}
	c, next := &d.callLog[i], &d.callLog[i+1]
	return next.kind == callFinish && next.txn == c.txn && next.shard == c.shard
}

// withCalls appends the calls of txns to err.
func (d *Driver) withCalls(err error, txns ...txnproto.TxnID) error {
	return fmt.Errorf("%w\n%s", err, d.Calls(txns...))
}
