//go:build unix

package browser

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"testing"

	"github.com/coder/websocket"
	"github.com/coder/websocket/wsjson"
)

// An object is one of JSON.
type object = map[string]any

// A wire is the connection to one browser. Commands are sent one at a time, each with
// a number that its answer repeats; events come in between.
type wire struct {
	t       testing.TB
	conn    *websocket.Conn
	last    int
	answers chan message

	mu     sync.Mutex
	faults []string // exceptions that the page did not catch
}

// A message is what a browser sends.
type message struct {
	Type    string // success, error or event
	ID      int
	Result  json.RawMessage
	Error   string
	Message string
	Method  string
	Params  struct{ Type, Level, Text string }
}

func dial(t testing.TB, address string) *wire {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	conn, answer, err := websocket.Dial(ctx, address, nil)
	if err != nil {
		t.Fatal(err)
	}
	if answer.Body != nil {
		answer.Body.Close()
	}
	conn.SetReadLimit(-1) // screenshots are large
	w := &wire{t: t, conn: conn, answers: make(chan message)}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		w.read()
	}()
	t.Cleanup(func() {
		conn.CloseNow()
		<-ended
	})
	return w
}

// read sorts what comes until the connection ends.
func (w *wire) read() {
	defer close(w.answers)
	for {
		var m message
		if err := wsjson.Read(context.Background(), w.conn, &m); err != nil {
			return
		}
		switch {
		case m.Type != "event":
			w.answers <- m
		case m.Method == "log.entryAdded" && m.Params.Type == "javascript" && m.Params.Level == "error":
			w.mu.Lock()
			w.faults = append(w.faults, m.Params.Text)
			w.mu.Unlock()
		}
	}
}

// call sends a command, waits for its answer, and reads the result into into, unless
// that is nil. An error ends the test.
func (w *wire) call(method string, params object, into any) {
	w.t.Helper()
	if err := w.try(method, params, into); err != nil {
		w.t.Fatalf("%s: %v", method, err)
	}
}

func (w *wire) try(method string, params object, into any) error {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	w.last++
	if err := wsjson.Write(ctx, w.conn, object{"id": w.last, "method": method, "params": params}); err != nil {
		return err
	}
	for {
		select {
		case m, open := <-w.answers:
			switch {
			case !open:
				return fmt.Errorf("the browser has ended")
			case m.ID != w.last:
				continue // the answer to a command that was given up
			case m.Type == "error":
				return fmt.Errorf("%s: %s", m.Error, m.Message)
			case into == nil:
				return nil
			}
			return json.Unmarshal(m.Result, into)
		case <-ctx.Done():
			return fmt.Errorf("no answer within %s", patience)
		}
	}
}
