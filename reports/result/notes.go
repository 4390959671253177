package result

import (
	"slices"

	"interleave/internal/base/message"
	"interleave/internal/base/note"
)

// Note is a remark on a run, with the fields Kind, Category, Args and Text. docs/reference/result-json.md
// lists the kinds and their arguments.
type Note = note.Note

// AddNotes appends to both Notes and NoteDetails.
func (r *Result) AddNotes(notes ...Note) {
	r.Notes, r.NoteDetails = append(r.Notes, note.Texts(notes)...), append(r.NoteDetails, notes...)
}

// Messages returns the references to settings in Why, Isolation.Note and the details of the notes, which the web UI
// needs to name those settings as its page does. JSON has only the text, so a result that was read has none.
// It is part of the simulator's implementation.
func (r *Result) Messages() *message.Catalog { return &r.messages }

// NoteOf returns the first note that has one of the kinds. It is part of the simulator's implementation.
func (r *Result) NoteOf(kinds ...note.Kind) (n Note, found bool) {
	if at := slices.IndexFunc(r.NoteDetails, func(n Note) bool { return slices.Contains(kinds, n.Kind) }); at >= 0 {
		return r.NoteDetails[at], true
	}
	return n, false
}
