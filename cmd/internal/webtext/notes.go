package webtext

import (
	"slices"

	"interleave/internal/analysis/runset"
	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/internal/render/prose"
	"interleave/internal/render/runtext"
	"interleave/reports/result"
)

// NoteList is the list of notes under a comparison or an experiment. The zero value is empty.
type NoteList struct {
	Notes []string `json:"notes,omitempty"`
	// MoreNotes has the remarks on single runs whose kind already occurs in Notes. The page shows them on request.
	MoreNotes []string `json:"more_notes,omitempty"`
	// NamesSettings reports that a note refers to a setting, so that the page says where the settings are.
	NamesSettings bool `json:"names_settings,omitempty"`
}

// Add appends the messages that are not yet in the list.
func (l *NoteList) Add(messages ...message.Message) {
	l.AddText(message.Renderer(l.render).RenderAll(messages)...)
}

// AddText is Add for notes without references to settings.
func (l *NoteList) AddText(texts ...string) {
	for _, text := range texts {
		if !slices.Contains(l.Notes, text) {
			l.Notes = append(l.Notes, text)
		}
	}
}

// AddResults appends the notes of the results, merged as on the command line.
func (l *NoteList) AddResults(results []*result.Result) {
	w := runtext.Writer{Set: runset.New(results), Printer: prose.Printer{Wording: l.render}}
	seen := map[note.Kind]bool{}
	for _, n := range w.Notes() {
		if n.Category == note.Remark && seen[n.Kind] {
			l.MoreNotes = append(l.MoreNotes, n.Text)
		} else {
			l.AddText(n.Text)
		}
		seen[n.Kind] = true
	}
}

// render is Browser, and also sets NamesSettings.
func (l *NoteList) render(p message.Part) string {
	l.NamesSettings = l.NamesSettings || p.Kind == message.KindSetting && p.ShownBy(message.Browser)
	return Browser(p)
}
