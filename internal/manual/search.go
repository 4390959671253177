package manual

import (
	"cmp"
	"slices"

	"interleave/internal/base/textindex"
)

// Entry is what a search finds: a section, or one of its definitions.
type Entry struct {
	Part    string `json:"part"`
	Page    string `json:"page"`
	Heading string `json:"heading"`
	URL     string `json:"url"`
	Text    string `json:"text"`
}

// Search is the index of the manual. Its documents are the entries.
type Search struct {
	Entries []Entry `json:"entries"`
	*textindex.Index
}

// partWeights put the explanation of a concept before the tables that mention it. Other parts have the weight 1.
var partWeights = map[string]float64{"Concepts": 1.2, "Evidence": 0.85, "Appendix": 0.7, "Project": 0.5}

// NewSearch indexes the manual.
func (m *Manual) NewSearch() *Search {
	var entries []Entry
	var documents []textindex.Document
	for _, part := range m.Parts {
		for _, group := range part.Groups {
			for _, page := range group.Pages {
				for _, s := range page.Sections {
					entries = append(entries, Entry{part.Title, page.Label, s.Heading, s.URL, s.Text})
					section := textindex.Document{Title: s.Heading, Text: s.Text, Weight: part.weight()}
					if s.Level > 1 { // The title of a page would count twice.
						section.Context = page.Label
					}
					documents = append(documents, section)
					for _, d := range s.Definitions {
						entries = append(entries, Entry{part.Title, page.Label, d.Term, s.URL, d.Text})
						documents = append(documents, textindex.Document{Title: d.Term, Context: s.Heading, Text: d.Text, Weight: d.weight(part)})
					}
				}
			}
		}
	}
	return &Search{entries, textindex.New(documents)}
}

func (p Part) weight() float64 { return cmp.Or(partWeights[p.Title], 1) }

// weight makes up for the advantage that a short text has in BM25. A row of the appendix defines its name, whereas one
// of another table only says something about it.
func (d Definition) weight(part Part) float64 {
	switch {
	case !d.IsRow:
		return 0.85 * part.weight()
	case part.Title == "Appendix":
		return 0.6
	default:
		return 0.45 * part.weight()
	}
}

// Find returns up to limit entries that match a query, best first, and at most one of each section.
func (s *Search) Find(query string, limit int) (found []Entry) {
	for _, hit := range s.Search(query) {
		entry := s.Entries[hit.Document]
		if len(found) < limit && !slices.ContainsFunc(found, func(e Entry) bool { return e.URL == entry.URL }) {
			found = append(found, entry)
		}
	}
	return found
}
