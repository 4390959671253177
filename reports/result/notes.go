package result

import (
	"interleave/internal/base/message"
	"interleave/reports/result/note"
)

// Note is a finding about a run, with the fields Kind, Category, Args and Text. docs/reference/result-json.md
// lists the kinds and their arguments.
type Note = note.Note

// These are the kinds of note that this package reads. The table that defines them imports this package.
const (
	noteUnsteady    note.Kind = "unsteady"
	noteShortWindow note.Kind = "short-window"
	noteErrors      note.Kind = "errors"
)

// AddNotes appends to both Notes and NoteDetails.
func (r *Result) AddNotes(notes ...Note) {
	r.Notes, r.NoteDetails = append(r.Notes, note.Texts(notes)...), append(r.NoteDetails, notes...)
}

// Messages has the references to settings in the texts of a result, which the web UI needs to name those settings as its
// page does.
type Messages struct {
	Why           message.Message
	IsolationNote message.Message
}

// Messages returns Why and Isolation.Note with their references. JSON has only the text, so a result that was read has
// none.
func (r *Result) Messages() Messages {
	return Messages{message.Restore(r.Why, r.messages.Why), message.Restore(r.Isolation.Note, r.messages.IsolationNote)}
}

// SetWhy sets Why, and keeps its references.
func (r *Result) SetWhy(m message.Message) { r.Why, r.messages.Why = m.String(), m }

// SetIsolationNote is like SetWhy for Isolation.Note.
func (r *Result) SetIsolationNote(m message.Message) {
	r.Isolation.Note, r.messages.IsolationNote = m.String(), m
}
