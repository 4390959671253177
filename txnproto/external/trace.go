package external

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/txnproto"
	"interleave/txnproto/engine/calltrace"
)

// The limits of what is kept of one call. The rest of a long line, and further lines, are replaced by an ellipsis.
const maxTraceLines, maxTraceRunes = 40, 2000

// A tracer records the calls of one controller, if its host wants that. A nil tracer records nothing.
type tracer struct {
	log     *calltrace.Log
	shard   txnproto.ShardID
	program *program
	keys    map[txnproto.Key]bool // those that the controller has seen
	call    *calltrace.Call       // the one in progress, or nil
}

func newTracer(p *program, h txnproto.Host) *tracer {
	if host, ok := h.(calltrace.Host); ok && host.CallLog() != nil {
		return &tracer{log: host.CallLog(), shard: h.Shard(), program: p, keys: map[txnproto.Key]bool{}}
	}
	return nil
}

// begin starts the record of a call. It appends the request that has the child trace it, with the names that are new in it.
func (t *tracer) begin(l line, controller uint64, m *call) line {
	if t.log.IsFull() {
		return l
	}
	t.call = &calltrace.Call{Shard: t.shard, Method: string(m.method), Argument: m.argument(&t.log.Names)}
	request := line("trace").numbers(controller)
	if m.b != nil {
		t.call.Txn, t.call.TxnName = m.b.tx.ID, t.log.Names.Txn(m.b.tx.ID)
		t.call.Timestamp = m.b.tx.TS
		t.call.Repeated = m.method != methodFinish && m.b.answer.IsWaiting()
		request = request.word("tx").numbers(uint64(t.call.Txn)).word(t.call.TxnName)
		for _, key := range m.keys() {
			t.keys[key] = true
			request = request.word("key").numbers(uint64(key)).word(t.log.Names.Key(key))
		}
	}
	if !t.program.declared.has(methodTrace) {
		return l
	}
	return append(append(l, request...), '\n')
}

// isActive reports whether a call is being recorded.
func (t *tracer) isActive() bool { return t != nil && t.call != nil }

// read takes a line that the child writes only in a traced call, and reports whether it was one.
func (t *tracer) read(word string, w *words) bool {
	switch c := t.call; word {
	case "print":
		c.Prints = appendBounded(c.Prints, w.text())
	case "state":
		c.State = appendBounded(c.State, w.text())
	case "at":
		c.Line, c.File = int(w.number()), bounded(w.text())
	case "executed":
		for w.more() {
			c.Executed = append(c.Executed, int(w.number()))
		}
	default:
		return false
	}
	return true
}

func bounded(text string) string {
	if runes := []rune(text); len(runes) > maxTraceRunes {
		text = string(runes[:maxTraceRunes]) + "…"
	}
	return input.Printable(strings.ReplaceAll(text, "\t", "    "))
}

func appendBounded(lines []string, text string) []string {
	if len(lines) >= maxTraceLines {
		return append(lines[:maxTraceLines], "…")
	}
	return append(lines, bounded(text))
}

func (t *tracer) noteKill(victim *branch, killed bool) {
	if t.isActive() && victim != nil && killed {
		t.call.Killed = append(t.call.Killed, t.log.Names.Txn(victim.tx.ID))
		t.note("kills %s", t.log.Names.Txn(victim.tx.ID))
	} else if t.isActive() && victim != nil {
		t.note("cannot kill %s, which has prepared", t.log.Names.Txn(victim.tx.ID))
	}
}

func (t *tracer) noteWake(b *branch) {
	if t.isActive() {
		t.note("wakes %s", t.log.Names.Txn(b.tx.ID))
	}
}

func (t *tracer) noteTimer(delay time.Duration) {
	if t.isActive() {
		t.note("sets a timer of %v", delay)
	}
}

func (t *tracer) noteSend(to txnproto.ShardID, numbers []txnproto.TxnID) {
	if t.isActive() {
		t.note("sends %d to %v", numbers, to)
	}
}

func (t *tracer) note(format string, args ...any) {
	t.call.Effects = appendBounded(t.call.Effects, fmt.Sprintf(format, args...))
}

// end completes the record of a call.
func (t *tracer) end(m *call, answer txnproto.Answer, failed bool) {
	c := t.call
	t.call, c.Failed = nil, failed
	if !failed && m.method.decides() {
		if m.b.aborted() { // It has killed itself.
			answer = m.b.answer
		}
		c.Answer = &answer
		for _, id := range m.b.blockers {
			if answer.IsWaiting() {
				c.Blockers = append(c.Blockers, t.log.Names.Txn(id))
			}
		}
	}
	if legend := t.legend(); legend != "" && c.State != nil {
		c.State = append(c.State, legend)
	}
	t.log.Add(c)
}

// legend gives the numbers of the keys, which only Python can replace by their names. Those of k1 and k2 need none.
func (t *tracer) legend() string {
	var items []string
	for _, key := range slices.Sorted(maps.Keys(t.keys)) {
		if name := t.log.Names.Key(key); t.program.language != python && name != fmt.Sprintf("k%d", key) {
			items = append(items, fmt.Sprintf("%s is key %d", name, key))
		}
	}
	if items == nil {
		return ""
	}
	return "(" + strings.Join(items, ", ") + ")"
}
