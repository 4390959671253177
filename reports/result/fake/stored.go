package fake

import (
	"encoding/json"

	"interleave/reports/result"
	"interleave/reports/result/note"
)

// StoreAs replaces r by what is read from its JSON, as if the given release had written that.
func StoreAs(r *result.Result, version string) {
	r.Version = version
	text, err := json.Marshal(r)
	if err == nil {
		err = json.Unmarshal(text, r)
	}
	if err != nil {
		panic(err)
	}
}

// SetNotes replaces the notes of r by those that are read from a result which has only their texts.
func SetNotes(r *result.Result, texts ...string) {
	r.Notes, r.NoteDetails = texts, note.Match(texts, nil, r.Settings().ProtocolLabel)
}
