package external

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"interleave/internal/base/param"
	"interleave/internal/base/protofile"
	"interleave/txnproto"
)

const (
	// maxEffects limits the lines of one reply.
	maxEffects = 1_000_000
	// maxWork keeps the cost of one call far from overflowing.
	maxWork = 1_000_000_000
)

// words reads a line of the child. After the first error, it returns zeros.
type words struct {
	line, rest []byte
	err        error
}

func (w *words) more() bool { return len(w.rest) > 0 && w.err == nil }

func (w *words) next() (word []byte) {
	word, w.rest, _ = bytes.Cut(w.rest, []byte{' '})
	return word
}

// text returns the rest of the line.
func (w *words) text() string {
	rest := w.rest
	w.rest = nil
	return string(rest)
}

func (w *words) number() uint64 {
	n, err := strconv.ParseUint(string(w.next()), 10, 64)
	if err != nil {
		w.fail("%.60q is not allowed: want integers from 0 to 2^64-1", w.line)
	}
	return n
}

func (w *words) fail(format string, args ...any) {
	if w.err == nil {
		w.err = fmt.Errorf(format, args...)
	}
}

// end returns the first error, or one for words that are left.
func (w *words) end() error {
	if w.more() {
		w.fail("%.60q has too many words", w.line)
	}
	return w.err
}

// readReply applies the effects of a call, answers its questions and charges its cost.
func (c *controller) readReply(m *call) (txnproto.Answer, error) {
	counted, before := false, c.host.Stats().Checks
	for range maxEffects {
		text, err := c.child.readLine()
		if err != nil {
			return txnproto.Answer{}, err
		}
		w := words{line: text, rest: text}
		switch word := w.next(); string(word) {
		case "ok", "granted", "wait", "abort":
			answer := c.readAnswer(m, word, &w)
			if !counted {
				c.chargeDefault(m, answer)
			} else if stats := c.host.Stats(); m.method != methodPrepare { // No count makes an operation free.
				stats.Checks = max(stats.Checks, before+m.checks)
			}
			return answer, w.end()
		case "work":
			counted = true
			c.charge(&w)
		default:
			c.apply(word, &w)
		}
		if err := w.end(); err != nil {
			return txnproto.Answer{}, err
		}
	}
	return txnproto.Answer{}, errors.New("its reply has more than a million lines")
}

func (c *controller) readAnswer(m *call, word []byte, w *words) txnproto.Answer {
	switch decides := m.b != nil && m.b == c.asked; {
	case decides && string(word) == "ok":
		w.fail("it replied ok: want granted, wait or abort")
	case !decides && string(word) != "ok":
		w.fail("it replied %.60q, but this call has no answer: want ok", w.line)
	case string(word) == "wait":
		c.readBlockers(m.b, w)
		return txnproto.Waiting
	case string(word) == "abort":
		if reason := c.readReason(w); w.err == nil && !m.b.aborted() {
			return c.abort(reason)
		}
	}
	return txnproto.Granted
}

func (c *controller) readBlockers(b *branch, w *words) {
	for b.blockers = b.blockers[:0]; w.more(); {
		switch id := txnproto.TxnID(w.number()); {
		case id == b.tx.ID:
			w.fail("%v waits for itself: leave it out of its own blockers", id)
		case c.open[id] == nil:
			w.fail("%v waits for %v, which has finished: does finish release everything, after an abort too?", b.tx.ID, id)
		case !slices.Contains(b.blockers, id):
			b.blockers = append(b.blockers, id)
		}
	}
}

func (c *controller) readReason(w *words) txnproto.AbortReason {
	name := w.rest
	w.rest = nil
	reason, ok := c.program.declared.reasons[string(name)]
	if !ok {
		_, err := choose(c.program.declared.reasons, fmt.Sprintf("%.60s", name))
		w.fail("the abort reason %w, or one that you declare", err)
	}
	return reason
}

func (c *controller) charge(w *words) {
	checks, steps := w.number(), w.number()
	if max(checks, steps) > maxWork {
		w.fail("%d checks and %d steps are not allowed: want at most %d of each", checks, steps, maxWork)
	}
	work := &c.host.Stats().Work
	work.Checks, work.Steps = work.Checks+checks, work.Steps+steps
}

func (c *controller) chargeDefault(m *call, answer txnproto.Answer) {
	work := &c.host.Stats().Work
	if work.Checks += m.checks; answer.IsWaiting() {
		work.Steps += uint64(len(m.b.blockers))
	}
}

// apply carries out an effect, or answers a question.
func (c *controller) apply(word []byte, w *words) {
	switch string(word) {
	case "wake":
		if b := c.open[txnproto.TxnID(w.number())]; b != nil && b != c.asked {
			b.woken = true
			c.tracer.noteWake(b)
		}
	case "after":
		c.setTimer(w)
	case "cancel":
		id := w.number()
		if timer, ok := c.timers[id]; ok {
			c.host.Cancel(timer)
			c.forgetTimer(id)
		}
	case "send":
		c.send(w)
	case "data":
		if path := w.text(); !slices.Contains(c.program.declared.data, path) {
			protofile.Named(c.program.Name).MarkUnhashed(path)
		}
	case "kill":
		b, killed := c.open[txnproto.TxnID(w.number())], uint64(0)
		if reason := c.readReason(w); w.err == nil && c.kill(b, reason) {
			killed = 1
		}
		c.tracer.noteKill(b, killed == 1)
		c.answerQuestion(killed)
	case "version":
		c.answerQuestion(uint64(c.host.Store().Get(txnproto.Key(w.number())).Version))
	case "oldest":
		c.answerQuestion(uint64(c.oldestTS()))
	default:
		if !c.tracer.isActive() || !c.tracer.read(string(word), w) {
			w.err = cmp.Or(w.err, strayOutput(w.line))
		}
	}
}

func (c *controller) answerQuestion(n uint64) {
	c.child.pending = append(strconv.AppendUint(c.child.pending, n, 10), '\n')
	c.child.flush()
}

func (c *controller) setTimer(w *words) {
	id, delay := w.number(), w.number()
	if _, pending := c.timers[id]; pending {
		w.fail("timer %d is set already", id)
	}
	if delay > uint64(param.MaxDuration) {
		w.fail("a timer of %d ns is not allowed: want a delay from 0 to 1000 hours", delay)
	}
	if w.err = cmp.Or(w.err, c.child.hold(sizeOfEvent(0))); w.err == nil {
		c.timers[id] = c.host.After(time.Duration(delay), id)
		c.tracer.noteTimer(time.Duration(delay))
	}
}

func (c *controller) forgetTimer(id uint64) {
	delete(c.timers, id)
	c.child.held -= sizeOfEvent(0)
}

func (c *controller) send(w *words) {
	to := w.number()
	var message txnproto.PeerMessage
	for w.more() {
		message.Txns = append(message.Txns, txnproto.TxnID(w.number()))
	}
	if to >= uint64(c.host.Shards()) || to == uint64(c.host.Shard()) {
		w.fail("shard %d sends to shard %d: want another of the %d shards, which are numbered from 0", c.host.Shard(), to, c.host.Shards())
	}
	if !c.program.declared.has(methodReceive) {
		w.fail("it sends a message, but has no method receive")
	}
	if w.err = cmp.Or(w.err, c.child.hold(sizeOfEvent(len(message.Txns)))); w.err == nil {
		c.host.Send(txnproto.ShardID(to), &message)
		c.tracer.noteSend(txnproto.ShardID(to), message.Txns)
	}
}
