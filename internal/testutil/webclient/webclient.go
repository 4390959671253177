// Package webclient calls a native worker of the web UI as the page does.
package webclient

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/coder/websocket"
	"github.com/coder/websocket/wsjson"
)

// Worker is the connection to one worker.
type Worker struct {
	t    testing.TB
	conn *websocket.Conn
}

// Message is what a worker sends.
type Message struct{ Kind, JSON, Reason string }

// Connect asks the server at a URL for a worker, which ends with the test.
func Connect(t testing.TB, url string) *Worker {
	t.Helper()
	return ConnectWith(t, url, "")
}

// ConnectWith is Connect with a query, such as "?tests".
func ConnectWith(t testing.TB, url, query string) *Worker {
	t.Helper()
	origin := strings.TrimSuffix(url, "/")
	conn, _, err := websocket.Dial(t.Context(), origin+"/worker"+query, &websocket.DialOptions{HTTPHeader: http.Header{"Origin": {origin}}})
	if err != nil {
		t.Fatal(err)
	}
	conn.SetReadLimit(-1)
	w := &Worker{t, conn}
	t.Cleanup(w.Close)
	return w
}

// Close drops the connection, as closing a tab does.
func (w *Worker) Close() { _ = w.conn.CloseNow() }

// Send sends a request.
func (w *Worker) Send(method string, params any) {
	w.t.Helper()
	if err := wsjson.Write(w.t.Context(), w.conn, map[string]any{"method": method, "params": params}); err != nil {
		w.t.Fatal(err)
	}
}

// Await returns the next message of a kind, or the failure of the worker.
func (w *Worker) Await(kind string) Message {
	w.t.Helper()
	for {
		var m Message
		if err := wsjson.Read(w.t.Context(), w.conn, &m); err != nil {
			w.t.Fatalf("waiting for %s: %v", kind, err)
		}
		if m.Kind == kind || m.Kind == "failure" {
			return m
		}
	}
}

// Call returns the result of a method, or the error that the page would show.
func (w *Worker) Call(method string, params any) (result json.RawMessage, problem string) {
	w.t.Helper()
	w.Send(method, params)
	m := w.Await("response")
	if m.Kind == "failure" {
		return nil, m.Reason
	}
	var response struct {
		Result json.RawMessage
		Error  string
	}
	if err := json.Unmarshal([]byte(m.JSON), &response); err != nil {
		w.t.Fatal(err)
	}
	return response.Result, response.Error
}
