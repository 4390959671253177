package diagram

import "interleave/reports/render/draw"

// A Mark is one step of a timeline.
type Mark struct {
	Lane  Lane
	Text  string // in the box
	Style Style
	// Waiting is set if the operation waits until the next mark of its lane, or for ever if there is none.
	Waiting bool
	Label   string // above the box: the operation's position, or its time
	Caption string // below the box: whom it waits for, what it read, or why it was aborted
}

// runTail is extra width at the end, which shows waits that never finish.
const runTail = 24.0

// Run returns the timeline of an execution, with a column for each mark and a shaded bar for each wait.
// about describes the picture to a screen reader.
func Run(title, about string, name func(Lane) string, marks []Mark) string {
	p := &runTimeline{lanes{head: bandHead, height: 58, names: laneName, name: name, raise: 5, margin: boxGap / 2}, marks}
	for i := range marks {
		p.names = max(p.names, nameFont.Width(name(marks[i].Lane))+boxGap)
	}
	for i := range marks {
		m := &marks[i]
		p.add(m.Lane, max(boxWidth(m.Text), smallFont.Width(m.Caption), smallFont.Width(m.Label)+4))
	}
	if n := len(p.bands); n > 0 {
		p.bands[n-1].width += runTail
	}
	p.under, p.step = p.waits, p.mark
	return p.svg(title, about, max(220, HeadingFont.Width(title)+2*timePad))
}

type runTimeline struct {
	lanes
	marks []Mark
}

// mark draws a mark's box with its label and its caption.
func (p *runTimeline) mark(i int, y, laneMid float64) {
	m, at := &p.marks[i], p.centre(i)
	smallFont.Centre(&p.canvas, faint, at, y+bandHead/2, m.Label)
	colour, class := m.Style.classes()
	captionColour := faint
	switch {
	case m.Waiting:
		colour, class, captionColour = draw.Wait, "bar hollow", draw.Wait
	case m.Style == Abort:
		captionColour = Red
	}
	p.operation(colour, class, at, laneMid, m.Text)
	smallFont.Centre(&p.canvas, captionColour, at, laneMid+boxHeight/2+9, m.Caption)
}

// waits shades the time from each mark that waits to the transaction's next.
func (p *runTimeline) waits(b band, t Lane, y float64) {
	for i := range p.marks {
		if p.marks[i].Lane != t || !p.marks[i].Waiting {
			continue
		}
		end := i + 1
		for end < len(p.marks) && p.marks[end].Lane != t {
			end++
		}
		if from, to, ok := p.within(b, i, end); ok {
			p.box(draw.Wait, "fill pale", from, y-8, max(to-from, 4), 16)
		}
	}
}
