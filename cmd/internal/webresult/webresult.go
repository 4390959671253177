// Package webresult passes the result of a run from one of the web UI's workers to another. The result travels as a
// string that the page does not read, because JavaScript would round its 64-bit integers.
package webresult

import (
	"encoding/json"
	"errors"

	"interleave/internal/base/message"
	"interleave/reports/result"
)

// The JSON of a result has only the command line's text, so its references to settings travel beside it.
type envelope struct {
	Result   *result.Result    `json:"result"`
	Messages result.Messages   `json:"messages"`
	Details  []message.Message `json:"details"` // the DetailMessage of each note
}

// Encode returns the text that Decode reads.
func Encode(r *result.Result) (string, error) {
	e := envelope{Result: r, Messages: r.Messages()}
	for _, n := range r.NoteDetails {
		e.Details = append(e.Details, n.Args.DetailMessage)
	}
	text, err := json.Marshal(e)
	return string(text), err
}

// Decode returns the result that was passed to Encode.
func Decode(text string) (*result.Result, error) {
	var e envelope
	if err := json.Unmarshal([]byte(text), &e); err != nil {
		return nil, err
	}
	if e.Result == nil {
		return nil, errors.New("results: one is empty: want the result of a run")
	}
	e.Result.SetWhy(message.Restore(e.Result.Why, e.Messages.Why))
	e.Result.SetIsolationNote(message.Restore(e.Result.Isolation.Note, e.Messages.IsolationNote))
	for i := range min(len(e.Details), len(e.Result.NoteDetails)) {
		e.Result.NoteDetails[i].Args.DetailMessage = e.Details[i]
	}
	return e.Result, nil
}
