package page

import (
	"html/template"

	"interleave/internal/render/sequence"
)

// sequences is the section of the page that shows sequence charts of a single uncontended transaction.
type sequences struct {
	Heads    []string
	Rows     [][]string
	Note     string
	Omitted  int
	Pictures []template.HTML
}

// newSequences prepares the section for the examples. It returns nil if they have no chart.
func newSequences(e sequence.Examples) *sequences {
	if len(e.Charts) == 0 {
		return nil
	}
	s := &sequences{Note: sequence.TableNote, Omitted: e.Omitted}
	s.Heads, s.Rows = sequence.Table(e.Charts)
	for _, c := range e.Charts {
		s.Pictures = append(s.Pictures, template.HTML(c.SVG()))
	}
	return s
}
