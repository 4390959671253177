package schedule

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

const (
	captionText = 10.0 // size of the captions
	runTail     = 24.0 // room at the end, where waits without an end are seen
	waitColour  = "#8250df"
)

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
		p.names = max(p.names, textWidthOf(name(marks[i].Txn), 14)+boxGap)
	}
	for i := range marks {
		m := &marks[i]
		p.add(m.Txn, max(m.boxOf(), textWidthOf(m.Caption, captionText)+6, textWidthOf(m.Label, 11)+4))
	}
	if n := len(p.bands); n > 0 {
		p.bands[n-1].width += runTail
	}
	p.anchor, p.under, p.step = p.centre, p.waits, p.mark
	return p.svg(title, about, max(220, textWidthOf(title, 15)+2*timePad))
}

type runTimeline struct {
	lanes
	marks []RunMark
}

// boxOf is the width of a mark's box, which its caption may exceed.
func (m *RunMark) boxOf() float64 { return max(textWidthOf(m.Text, boxText)+14, 34) }

// mark draws a mark's box with its label and its caption.
func (p *runTimeline) mark(i int, y, laneMid float64) {
	m, at := &p.marks[i], p.centre(i)
	p.text(at, y+bandHead/2, 11, faint, "normal", m.Label)
	fill, stroke := boxColours(m.Style)
	colour := "#57606a"
	switch {
	case m.Waiting:
		fill, stroke, colour = "#ffffff", waitColour, waitColour
	case m.Style == Abort:
		colour = red
	}
	p.box(at-m.boxOf()/2, laneMid-boxHeight/2, m.boxOf(), boxHeight, 5, fill, stroke)
	p.text(at, laneMid, boxText, ink, "normal", m.Text)
	p.text(at, laneMid+boxHeight/2+9, captionText, colour, "normal", m.Caption)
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
			p.box(from, y-8, max(to-from, 4), 16, 3, "#e8ddfb", "none")
		}
	}
}
