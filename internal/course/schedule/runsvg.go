package schedule

import "interleave/reports/draw"

// RunMark is one step of an executed schedule, as RunTimelineSVG shows it.
type RunMark struct {
	Txn  Txn
	Text string // in the box
	// Style colours the box as an operation of that kind.
	Style Kind
	// Waiting says that the operation waits from here on, up to the next mark of its
	// transaction, or for good.
	Waiting bool
	Label   string // above the box: the operation's place, or its time
	Caption string // below it: on whom it waits, what it read, why it was aborted
}

// runTail is extra width at the end, which shows waits that never finish.
const runTail = 24.0

// RunTimelineSVG returns an executed schedule as a picture: one lane a transaction,
// a column for each step, and a shaded bar for as long as a transaction waits. A long
// one goes on in further bands.
func RunTimelineSVG(title string, marks []RunMark) string {
	return NamedTimelineSVG(title, "one lane per transaction, time from left to right, waits shaded", Txn.String, marks)
}

// NamedTimelineSVG is RunTimelineSVG with other names for the lanes; about says what it shows.
func NamedTimelineSVG(title, about string, name func(Txn) string, marks []RunMark) string {
	p := &runTimeline{lanes{head: bandHead, height: 58, names: laneName, name: name, raise: 5, margin: boxGap / 2}, marks}
	for i := range marks {
		p.names = max(p.names, nameFont.width(name(marks[i].Txn))+boxGap)
	}
	for i := range marks {
		m := &marks[i]
		p.add(m.Txn, max(boxWidth(m.Text), smallFont.width(m.Caption), smallFont.width(m.Label)+4))
	}
	if n := len(p.bands); n > 0 {
		p.bands[n-1].width += runTail
	}
	p.under, p.step = p.waits, p.mark
	return p.svg(title, about, max(220, headingFont.width(title)+2*timePad))
}

type runTimeline struct {
	lanes
	marks []RunMark
}

// mark draws a mark's box with its label and its caption.
func (p *runTimeline) mark(i int, y, laneMid float64) {
	m, at := &p.marks[i], p.centre(i)
	smallFont.centre(&p.canvas, faint, at, y+bandHead/2, m.Label)
	colour, class := boxStyle(m.Style)
	captionColour := faint
	switch {
	case m.Waiting:
		colour, class, captionColour = draw.Wait, "bar hollow", draw.Wait
	case m.Style == Abort:
		captionColour = red
	}
	p.operation(colour, class, at, laneMid, m.Text)
	smallFont.centre(&p.canvas, captionColour, at, laneMid+boxHeight/2+9, m.Caption)
}

// waits shades the time from each mark that waits to the transaction's next.
func (p *runTimeline) waits(b band, t Txn, y float64) {
	for i := range p.marks {
		if p.marks[i].Txn != t || !p.marks[i].Waiting {
			continue
		}
		end := i + 1
		for end < len(p.marks) && p.marks[end].Txn != t {
			end++
		}
		if from, to, ok := p.within(b, i, end); ok {
			p.box(draw.Wait, "fill pale", from, y-8, max(to-from, 4), 16)
		}
	}
}
