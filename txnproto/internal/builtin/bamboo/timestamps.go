package bamboo

import (
	"slices"

	"interleave/txnproto"
)

var timestampParam = txnproto.Param{
	Name: "timestamp", Kind: txnproto.ParamChoice, Default: "request", Choices: []string{"request", "attempt", "conflict"},
	Help: "when a transaction gets its timestamp: request (retries keep it), attempt (a retry gets a new one, as in the authors' code) " +
		"or conflict (at each attempt's first conflict, as with their BB_DYNAMIC_TS; needs one shard)",
}

// assignment says when a transaction gets the timestamp that determines its age.
type assignment uint8

const (
	perRequest assignment = iota
	perAttempt
	atConflict
)

// assignmentOf returns the assignment in effect. Shards that assigned timestamps independently could order two
// transactions differently and deadlock, so several shards use the attempt's timestamp instead.
func assignmentOf(p txnproto.Params, shards int) assignment {
	switch choice := p.Choice(timestampParam.Name); {
	case choice == "request":
		return perRequest
	case choice == "conflict" && shards == 1:
		return atConflict
	default:
		return perAttempt
	}
}

// adaptToTimestamps makes each attempt draw a timestamp, unless retries keep the first one.
func adaptToTimestamps(p *txnproto.Protocol, params txnproto.Params) {
	if params.Choice(timestampParam.Name) != "request" {
		p.Draws |= txnproto.DrawsBegin
	}
}

// initial returns the timestamp with which tx starts, or 0 for none.
func (a assignment) initial(tx *txnproto.Txn) txnproto.Timestamp {
	switch a {
	case perRequest:
		return tx.FirstTS
	case perAttempt:
		return tx.TS
	case atConflict:
		return 0
	default:
		panic("bamboo: unknown timestamp assignment")
	}
}

// assignOnConflict is dynamic timestamp assignment. If the new lock l meets a conflicting holder or a waiter, the
// conflicting holders that have no timestamp get one in the order of their locks, and then the requester does. At
// equal priorities, a transaction's first conflict therefore wounds no other. Waiters already have timestamps.
func (c *controller) assignOnConflict(l *lock) {
	e := l.entry
	if len(e.waiters) == 0 && !slices.ContainsFunc(e.holders, l.conflicts) {
		return
	}
	for _, held := range e.holders {
		if l.conflicts(held) {
			c.assign(held.txn)
		}
	}
	c.assign(l.txn)
}

func (c *controller) assign(t *txn) {
	if t.ts == 0 {
		c.lastTS++
		t.ts = c.lastTS
	}
}
