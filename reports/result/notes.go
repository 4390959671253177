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

// TypedNotes returns a Note for each element of Notes. A note that is missing from NoteDetails is reconstructed
// from its text, which recovers at least its category.
func (r *Result) TypedNotes() []Note {
	if len(r.Notes) == 0 {
		return nil
	}
	notes := note.Match(r.Notes, r.NoteDetails, r.Settings().ProtocolLabel)
	for i := range notes {
		if notes[i].Text == r.Unsteady {
			notes[i].Kind = note.Unsteady
		}
	}
	return notes
}

// NoteOf returns the first note that has one of the kinds. It is part of the simulator's implementation.
func (r *Result) NoteOf(kinds ...note.Kind) (n Note, found bool) {
	notes := r.NoteDetails
	if len(notes) < len(r.Notes) { // Early releases stored only the text, which is slow to decode.
		notes = r.TypedNotes()
	}
	if at := slices.IndexFunc(notes, func(n Note) bool { return slices.Contains(kinds, n.Kind) }); at >= 0 {
		return notes[at], true
	}
	return n, false
}
