package timeline

import (
	"strconv"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// This file encodes trace events as JSON. To write an event, call begin, optionally add arguments, and call end.

// name names a process or a thread.
func (t *Trace) name(what string, process, thread int, name string) {
	t.begin("M", process, thread, 0, what, "")
	t.args()
	t.text("name", name)
	t.end()
}

// slice begins an event with a duration on the thread of a client, and opens its arguments.
func (t *Trace) slice(c txnproto.ClientID, from, to event.Time, title, category string) {
	t.begin("X", clientsProcess, threadOf(c), from, title, category)
	t.line = append(t.line, `,"dur":`...)
	t.line = appendMicroseconds(t.line, event.Time(to.Sub(from)))
	t.args()
}

// begin begins an event. Titles and categories are plain words, which need no escapes.
func (t *Trace) begin(phase string, process, thread int, at event.Time, title, category string) {
	t.line = append(t.line[:0], ",\n{\"ph\":\""...)
	t.line = append(t.line, phase...)
	t.raw(`","pid":`, uint64(process))
	t.raw(`,"tid":`, uint64(thread))
	t.line = append(t.line, `,"ts":`...)
	t.line = appendMicroseconds(t.line, at)
	t.line = append(t.line, `,"name":"`+title+`"`...)
	if category != "" {
		t.line = append(t.line, `,"cat":"`+category+`"`...)
	}
}

func (t *Trace) raw(name string, n uint64) {
	t.line = strconv.AppendUint(append(t.line, name...), n, 10)
}

// args opens the event's "args" object. The method end closes it.
func (t *Trace) args() { t.line, t.open = append(t.line, `,"args":{`...), true }

func (t *Trace) number(name string, n uint64) {
	t.comma()
	t.raw(`"`+name+`":`, n)
}

func (t *Trace) text(name, value string) {
	t.comma()
	t.line = append(t.line, `"`+name+`":"`+value+`"`...)
}

func (t *Trace) comma() {
	if t.line[len(t.line)-1] != '{' {
		t.line = append(t.line, ',')
	}
}

// end writes the event.
func (t *Trace) end() {
	if t.open {
		t.line, t.open = append(t.line, '}'), false
	}
	t.line = append(t.line, '}')
	from := 0
	if t.first {
		t.first, from = false, 1 // without the comma
	}
	_, _ = t.out.Write(t.line[from:]) // bufio.Writer errors are sticky, so Close reports them
}

// appendMicroseconds appends a time in microseconds, with nanoseconds as decimals.
func appendMicroseconds(b []byte, at event.Time) []byte {
	b = strconv.AppendInt(b, int64(at)/1000, 10)
	if ns := int64(at) % 1000; ns != 0 {
		b = append(b, '.', byte('0'+ns/100), byte('0'+ns/10%10), byte('0'+ns%10))
	}
	return b
}
