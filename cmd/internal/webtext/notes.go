package webtext

import (
	"slices"

	"interleave/internal/base/message"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/findings"
	"interleave/reports/render/label"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// NoteList is the list of notes under a comparison or an experiment. The zero value is empty.
type NoteList struct {
	Notes []string `json:"notes,omitempty"`
	// MoreNotes has the remarks on single runs whose kind already occurs in Notes. The page shows them on request.
	MoreNotes []string `json:"more_notes,omitempty"`
	// NamesSettings reports that a note refers to a setting, so that the page says where the settings are.
	NamesSettings bool `json:"names_settings,omitempty"`

	background []string // those of Notes that describe the model, and warn of nothing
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

// AddBackground is AddText for a note that describes the model, and warns of nothing.
func (l *NoteList) AddBackground(text string) {
	l.AddText(text)
	l.background = append(l.background, text)
}

// FoldBackground moves the notes that warn of nothing to MoreNotes.
func (l *NoteList) FoldBackground() {
	for _, text := range l.background {
		if i := slices.Index(l.Notes, text); i >= 0 {
			l.Notes, l.MoreNotes = slices.Delete(l.Notes, i, i+1), append(l.MoreNotes, text)
		}
	}
}

// AddResults appends the notes of the results, merged as on the command line.
func (l *NoteList) AddResults(results []*result.Result) {
	found := findings.Writer{Wording: l.render}.OfRuns(runset.New(results), nil)
	seen := map[note.Kind]bool{}
	for _, n := range found.Notes() {
		switch text := l.textOf(n); {
		case n.Category == note.Remark && seen[n.Kind]:
			l.MoreNotes = append(l.MoreNotes, text)
		case slices.Contains([]note.Category{note.Departure, note.Placement, note.Replication, note.Server}, n.Category):
			l.AddBackground(text)
		default:
			l.AddText(text)
		}
		seen[n.Kind] = true
	}
}

// textOf returns the text of a note. A departure from a published design begins with the protocol's
// full name, instead of the command line's label.
func (l *NoteList) textOf(n result.Note) string {
	if n.Kind != finding.DesignDeparture || n.Args.Protocol == "" {
		return n.Text
	}
	return label.ProtocolTitle(n.Args.Protocol) + " " + message.Renderer(l.render).Render(n.Detail())
}

// render is Browser, and also sets NamesSettings.
func (l *NoteList) render(p message.Part) string {
	l.NamesSettings = l.NamesSettings || p.Kind == message.KindSetting && p.ShownBy(message.Browser)
	return Browser(p)
}
