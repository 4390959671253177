package external

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"interleave/internal/base/userbug"
	"interleave/txnproto"
)

// call is one request to the child.
type call struct {
	method  method
	b       *branch          // nil unless it concerns a transaction
	outcome txnproto.Outcome // of finish
	number  uint64           // the timer, or the other shard
	message []txnproto.TxnID // the numbers of receive
	params  txnproto.Params  // of new
	checks  uint64           // its cost, unless the child counts its work
}

// String returns the call as the author of the protocol sees it.
func (m call) String() string {
	switch m.method {
	case methodNew:
		return "creating a controller"
	case methodTimer:
		return "a timer"
	case methodReceive, methodReset:
		return fmt.Sprintf("%s(shard %d)", m.method, m.number)
	case methodAccess:
		return fmt.Sprintf("access(%v, %v %d)", m.b.tx.ID, m.b.op.Kind, m.b.op.Key)
	case methodScan:
		return fmt.Sprintf("scan(%v, %d-%d)", m.b.tx.ID, m.b.op.Key, m.b.op.End)
	case methodFinish:
		return fmt.Sprintf("finish(%v, %v)", m.b.tx.ID, m.outcome)
	default:
		return fmt.Sprintf("%s(%v)", m.method, m.b.tx.ID)
	}
}

// argument returns what follows the transaction in a trace.
func (m *call) argument(names *txnproto.Names) string {
	switch m.method {
	case methodAccess:
		return fmt.Sprint(m.b.op.Kind, " ", names.Key(m.b.op.Key))
	case methodScan:
		return names.Range(m.b.op.Key, m.b.op.End)
	case methodFinish:
		return m.outcome.String()
	case methodReceive:
		return fmt.Sprintf("%v, %d", txnproto.ShardID(m.number), m.message)
	case methodReset:
		return txnproto.ShardID(m.number).String()
	default:
		return ""
	}
}

// keys returns those in the request of a call that concerns a transaction, apart from the bounds of a scan.
func (m *call) keys() (keys []txnproto.Key) {
	switch m.method {
	case methodAccess:
		return append(keys, m.b.op.Key)
	case methodScan:
		return nil
	default:
		m.eachWrite(func(key txnproto.Key) { keys = append(keys, key) })
		return keys
	}
}

// eachWrite visits the write set of a call.
func (m *call) eachWrite(visit func(txnproto.Key)) {
	for i := range m.b.tx.Puts {
		visit(m.b.tx.Puts[i].Key)
	}
	if m.outcome == txnproto.Aborted { // The child must also release an insert that has found a duplicate.
		for i, key := range m.b.written {
			if m.b.tx.Put(key) == nil && !slices.Contains(m.b.written[:i], key) {
				visit(key)
			}
		}
	}
}

// line is a line under construction.
type line []byte

func (l line) word(w string) line { return append(append(l, ' '), w...) }

func (l line) numbers(all ...uint64) line {
	for _, n := range all {
		l = strconv.AppendUint(append(l, ' '), n, 10)
	}
	return l
}

// branchOf returns the branch of tx, and introduces it to the child if it is new.
func (c *controller) branchOf(tx *txnproto.Txn) *branch {
	b := c.open[tx.ID]
	if b == nil {
		b = &branch{tx: tx}
		c.open[tx.ID] = b
		begin := line(append(c.child.pending, "begin"...))
		c.child.pending = append(begin.numbers(c.id, uint64(tx.ID), uint64(tx.TS), uint64(tx.FirstTS), uint64(tx.Attempt)), '\n')
	}
	return b
}

func (c *controller) construct(params txnproto.Params) {
	c.exchange(call{method: methodNew, params: params})
}

// exchange makes a call, applies its effects and returns its answer. REQUIRES: the lock of the program is held.
func (c *controller) exchange(m call) txnproto.Answer {
	if c.child.failure != nil {
		panic(c.child.failure)
	}
	var answer txnproto.Answer
	var err error
	if (m.method == methodScan || m.method == methodRecover) && !c.program.declared.has(m.method) {
		err = fmt.Errorf("this run needs the method %s, which the protocol does not have", m.method)
	} else {
		defer c.child.await(callLimit)()
		if c.tracer != nil {
			c.child.pending = c.tracer.begin(c.child.pending, c.id, &m)
		}
		c.child.pending = append(c.appendCall(c.child.pending, &m), '\n')
		c.child.flush()
		answer, err = c.readReply(&m)
		if c.tracer.isActive() {
			c.tracer.end(&m, answer, err != nil)
		}
	}
	if err != nil {
		if errors.Is(err, errEnded) && cppSource(c.program.Path) != "" {
			err = fmt.Errorf("%w; for the line, build it with -g -fsanitize=address,undefined", err)
		}
		panic(c.child.fail(fmt.Sprintf("%s: %v failed:", c.program.Path, m), err))
	}
	return answer
}

// failEndless reports a protocol that keeps the host busy for ever.
func (c *controller) failEndless(text string) {
	panic(c.child.fail(c.program.Path+" does not come to rest:", &userbug.Error{Text: text, Hang: true}))
}

func (c *controller) appendCall(l line, m *call) line {
	l = append(l, m.method...).numbers(c.id, uint64(c.host.Now()))
	if m.b != nil {
		l = l.numbers(uint64(m.b.tx.ID))
	}
	switch m.method {
	case methodNew:
		return c.appendSetup(l, m.params)
	case methodAccess:
		return l.word(m.b.op.Kind.String()).numbers(uint64(m.b.op.Key))
	case methodScan:
		return l.numbers(uint64(m.b.op.Key), uint64(m.b.op.End))
	case methodTimer, methodReceive, methodReset:
		l = l.numbers(m.number)
		for _, n := range m.message {
			l = l.numbers(uint64(n))
		}
		return l
	case methodFinish:
		l = l.word(m.outcome.String()).numbers(uint64(m.b.tx.CommitTS))
	default:
	}
	m.eachWrite(func(key txnproto.Key) { l = l.numbers(uint64(key)) })
	return l
}

func (c *controller) appendSetup(l line, params txnproto.Params) line {
	var seed uint64
	if h, ok := c.host.(txnproto.RandHost); ok {
		seed = h.Rand().Uint64n(1 << 63)
	}
	l = l.numbers(uint64(c.host.Shard()), uint64(c.host.Shards()), uint64(c.host.NewestTS()), seed)
	for _, p := range c.program.declared.protocol.Params {
		var value any
		switch p.Kind {
		case txnproto.ParamInt:
			value = params.Int(p.Name)
		case txnproto.ParamFloat:
			value = params.Float(p.Name)
		case txnproto.ParamBool:
			value = params.Bool(p.Name)
		default:
			value = params.Choice(p.Name)
		}
		l = l.word(p.Name).word(fmt.Sprint(value))
	}
	return l
}
