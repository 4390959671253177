package diagram

import "strconv"

// A Plan is the timeline of operations that have not been executed, so it has neither waits nor captions.
type Plan struct {
	Title, About string
	Name         func(Lane) string
	// LongNames are names for which the column of names is widened.
	LongNames []string
	// Marks are numbered from 1. If any has a Label, the labels get a row of their own.
	Marks []Mark
}

// SVG draws the plan.
func (plan Plan) SVG() string {
	p := &lanes{head: bandHead, height: 44, names: laneName, name: plan.Name, margin: boxGap}
	for _, m := range plan.Marks {
		w := boxWidth(m.Text)
		if m.Label != "" {
			p.head = 2 * bandHead
			w = max(w, smallFont.Width(m.Label)+4)
		}
		p.add(m.Lane, w)
	}
	for _, name := range plan.LongNames {
		p.names = max(p.names, nameFont.Width(name)+boxGap)
	}
	p.step = func(i int, y, laneMid float64) {
		m, at := &plan.Marks[i], p.centre(i)
		smallFont.Centre(&p.canvas, faint, at, y+bandHead/2, strconv.Itoa(i+1))
		smallFont.Centre(&p.canvas, Ink, at, y+bandHead*1.4, m.Label)
		colour, class := m.Style.classes()
		p.operation(colour, class, at, laneMid, m.Text)
	}
	return p.svg(plan.Title, plan.About, 220)
}
