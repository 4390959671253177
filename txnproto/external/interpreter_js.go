package external

import (
	"bufio"
	"errors"
	"io"
	"strings"
	"sync"
	"syscall/js"
)

// In the sandbox of the web UI, the worker's script provides Pyodide as the global object python:
//
//	python.define(name, source)      adds a module of the library
//	python.open(ask)                 returns a Session of lib/interleave_browser.py, with the methods start, step and close
//
// Python runs on this thread, and only during such a call. A question is therefore a call back into Go, which must return its
// answer. One goroutine makes all calls, and waits in that callback, so that a controller can read and write as if it had pipes.
// It begins outside any testing/synctest bubble.
var interpreter = sync.OnceValue(func() *pyodide {
	p := &pyodide{object: js.Global().Get("python"), calls: make(chan func() string), answers: make(chan string), outputs: make(chan output)}
	if p.object.IsUndefined() {
		return nil
	}
	for _, name := range append(pythonServer, "interleave_portable", "interleave_browser") {
		p.object.Call("define", name, libraryFile(name+".py"))
	}
	p.ask = js.FuncOf(func(_ js.Value, args []js.Value) any {
		p.outputs <- output{args[0].String(), true}
		return <-p.answers
	})
	go func() {
		for call := range p.calls {
			p.outputs <- output{text: call()}
		}
	}()
	return p
})

type pyodide struct {
	object  js.Value
	ask     js.Func
	calls   chan func() string
	answers chan string // "" ends the session
	outputs chan output
}

type output struct {
	text       string
	isQuestion bool
}

// A session takes the place of a child's pipes. Each Write lets Python run until it has a reply or a question.
type session struct {
	*pyodide
	object js.Value
	unread strings.Reader
	asks   bool // Python is waiting for an answer.
	closed bool
}

func (p *program) startInterpreter() (*child, error) {
	if interpreter() == nil {
		return nil, errors.New("code: only the browser's sandbox runs it")
	}
	s := &session{pyodide: interpreter()}
	s.object = s.pyodide.object.Call("open", s.ask)
	s.calls <- func() string { return s.object.Call("start", p.Path, *p.text).String() }
	s.await()
	c := &child{channel: channel{requests: s, replies: s}}
	c.process = &processTree{kill: func() {}, wait: func() string { return "Python has stopped" }}
	c.replies = bufio.NewReaderSize(&c.channel, maxLineBytes)
	return c, nil
}

func (s *session) await() {
	o := <-s.outputs
	s.unread.Reset(o.text)
	s.asks = o.isQuestion
}

// Write implements io.Writer.
func (s *session) Write(message []byte) (int, error) {
	switch text := string(message); {
	case s.closed:
		return 0, io.ErrClosedPipe
	case s.asks:
		s.answers <- text
	default:
		s.calls <- func() string { return s.object.Call("step", text).String() }
	}
	s.await()
	return len(message), nil
}

// Read implements io.Reader. After the latest output, it returns io.EOF.
func (s *session) Read(p []byte) (int, error) { return s.unread.Read(p) }

// Close implements io.Closer.
func (s *session) Close() error {
	for s.asks {
		s.answers <- ""
		s.await()
	}
	if !s.closed {
		s.closed = true
		s.object.Call("close")
	}
	return nil
}
