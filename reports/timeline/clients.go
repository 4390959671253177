package timeline

import (
	"slices"
	"strings"
	"time"

	"interleave/internal/base/layout"
	"interleave/internal/kernel/event"
	"interleave/reports/render/draw"
	"interleave/txnproto"
)

// Clients is the timeline of several runs over the same interval, with a line for each client: green
// for useful work, red for wasted work, purple for blocked time, and dots for backoff.
type Clients struct {
	Title    string
	From, To event.Time
	Runs     []Lines // from top to bottom
}

// Lines is one run of a timeline.
type Lines struct {
	Name     string     // the name of the protocol
	Note     string     // a short result, such as the throughput
	Clients  int        // the number of clients in the run
	Attempts []*Attempt // the attempts that a Stretch kept

	backoffs []backoff
}

// The dimensions of the timeline. A wait is drawn thinner than work, so that the two differ in greyscale too.
const (
	picWidth   = 720.0
	headHeight = 24.0
	lineHeight = 6.0
	workHeight = 5.0
	waitHeight = 3.0
	panelGap   = 8.0
	footHeight = 20.0
	legendRow  = 24.0
	margin     = 16.0
	maxLines   = 24

	sampleWidth = 22.0 // the width of a legend's sample
)

// The classes of a backoff's group and line.
const backoffColour, backoffLine = "faint", "spread dotted"

// File returns the timeline as a stand-alone SVG file, with its title and legend.
func (p *Clients) File() string {
	c := &draw.Canvas{}
	c.Text("title", margin, 22, draw.Start, p.Title)
	x := margin
	for _, k := range Keys() {
		k.draw(c, x, 2*legendRow-9)
		c.Text("", x+sampleWidth+6, 2*legendRow-5, draw.Start, k.Text)
		x += sampleWidth + 26 + draw.TextWidth(k.Text)
	}
	height := p.lines(c, margin, 2*legendRow)
	return c.File(picWidth+2*margin, height+margin/2, p.Title+": "+p.altText())
}

// SVG returns the timeline without its title and legend, for a page that shows Title and Keys itself.
func (p *Clients) SVG() string {
	c := &draw.Canvas{}
	height := p.lines(c, 0, 0)
	return c.SVG(picWidth, height, p.altText())
}

// altText returns the alternative text of the timeline.
func (p *Clients) altText() string {
	var runs []string
	for i := range p.Runs {
		runs = append(runs, p.Runs[i].Name+" "+p.Runs[i].Note)
	}
	return "timeline with one row per client; " + strings.Join(runs, ", ")
}

// Key is an entry of the legend.
type Key struct {
	Text   string
	class  string
	height float64 // 0 for a dotted line
}

// Keys returns the legend of a timeline.
func Keys() []Key {
	return []Key{
		{"useful work", draw.Work, workHeight},
		{"wasted work (aborted)", draw.Lost, workHeight},
		{"blocked", draw.Wait, waitHeight},
		{"backoff", backoffColour, 0},
	}
}

// Sample returns a short line in the entry's colour, as inline SVG.
func (k *Key) Sample() string {
	c := &draw.Canvas{}
	k.draw(c, 0, sampleWidth/4)
	return c.SVG(sampleWidth, sampleWidth/2, "")
}

func (k *Key) draw(c *draw.Canvas, x, middle float64) {
	c.Begin(k.class, "")
	if k.height == 0 {
		c.Line(backoffLine, x, middle, x+sampleWidth, middle)
	} else {
		c.Box("fill", x, middle-k.height/2, sampleWidth, k.height)
	}
	c.End()
}

// lines draws the runs from top to bottom, and returns the y at which they end.
func (p *Clients) lines(c *draw.Canvas, x, y float64) float64 {
	axis := draw.Between(0, float64(p.To.Sub(p.From)), 5, x, x+picWidth)
	top := y
	lines := &draw.Canvas{}
	for i := range p.Runs {
		if i > 0 {
			y += panelGap
		}
		y = p.Runs[i].draw(lines, p, axis, y)
	}
	for i, m := range axis.Marks {
		place, at := axis.At(m), draw.Middle
		switch {
		case i == 0:
			at = draw.Start
		case place > axis.End-30:
			at = draw.End
		}
		c.Line("grid", place, top+headHeight, place, y+4)
		c.Text("mark", place, y+footHeight-4, at, plain(time.Duration(m)))
	}
	c.Add(lines)
	return y + footHeight
}

// draw draws the run's heading and lines from y downwards, and returns the y at which they end.
func (l *Lines) draw(c *draw.Canvas, p *Clients, axis *draw.Scale, y float64) float64 {
	c.Text("title", axis.Start, y+headHeight-7, draw.Start, l.Name)
	c.Text("", axis.End, y+headHeight-7, draw.End, l.Note)
	return l.lines(c, p, axis, y+headHeight)
}

// Shown returns the clients that have a line, from top to bottom, in a run with the given number of
// clients.
func Shown(clients int) []txnproto.ClientID {
	all := make([]txnproto.ClientID, clients)
	for i := range all {
		all[i] = txnproto.ClientID(i)
	}
	return layout.Sampled(all, maxLines)
}

// lines draws the lines without the heading.
func (l *Lines) lines(c *draw.Canvas, p *Clients, axis *draw.Scale, y float64) float64 {
	shown := Shown(l.Clients)
	middle := func(row int) float64 { return y + float64(lineHeight*(float64(row)+0.5)) }
	var dots draw.Path
	for _, b := range l.backoffs {
		if row, ok := slices.BinarySearch(shown, b.client); ok {
			dots.Move(axis.At(float64(max(b.begin, p.From).Sub(p.From))), middle(row))
			dots.Line(axis.At(float64(min(b.end, p.To).Sub(p.From))), middle(row))
		}
	}
	if !dots.Empty() {
		c.Begin(backoffColour, "")
		c.Path(backoffLine, dots)
		c.End()
	}
	attempts := slices.Clone(l.Attempts)
	slices.SortFunc(attempts, func(a, b *Attempt) int {
		if a.Client != b.Client {
			return int(a.Client - b.Client)
		}
		return int(a.Begin - b.Begin)
	})
	for _, a := range attempts {
		if row, ok := slices.BinarySearch(shown, a.Client); ok && a.Begin < p.To && a.End > p.From {
			p.attempt(c, a, axis, middle(row))
		}
	}
	return y + float64(lineHeight*float64(len(shown)))
}

// attempt draws an attempt and its waits, centred on y.
func (p *Clients) attempt(c *draw.Canvas, a *Attempt, axis *draw.Scale, y float64) {
	box := func(to *draw.Path, from, until event.Time, height float64) {
		if from, until = max(from, p.From), min(until, p.To); from < until {
			x := axis.At(float64(from.Sub(p.From)))
			to.Box(x, y-height/2, axis.At(float64(until.Sub(p.From)))-x, height)
		}
	}
	var work draw.Path
	waits := make([]draw.Path, len(a.Waits))
	from := a.Begin
	for i := range a.Waits {
		w := &a.Waits[i]
		box(&work, from, w.Begin, workHeight)
		box(&waits[i], max(from, w.Begin), w.End, waitHeight)
		from = max(from, w.End)
	}
	box(&work, from, a.End, workHeight)
	c.Begin(a.class(), a.String())
	if !work.Empty() {
		c.Path("fill", work)
	}
	for i := range waits {
		if !waits[i].Empty() {
			c.Begin(draw.Wait, a.Who.String()+" "+a.Waits[i].String())
			c.Path("fill", waits[i])
			c.End()
		}
	}
	c.End()
}

// class returns the colour class for the attempt's outcome.
func (a *Attempt) class() string {
	switch a.Ending {
	case Committed, RolledBack:
		return draw.Work
	case Aborted:
		return draw.Lost
	case Unfinished:
		return "faint"
	default:
		panic("timeline: unknown ending")
	}
}
