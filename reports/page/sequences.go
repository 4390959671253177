package page

import (
	"html/template"

	"interleave/internal/render/sequence"
)

// sequences is the section on one uncontended transaction.
type sequences struct {
	Heads    []string
	Rows     [][]string
	Note     string
	Omitted  int
	Pictures []template.HTML
}

// newSequences returns nil if there is no chart.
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
