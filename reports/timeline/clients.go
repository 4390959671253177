package timeline

import (
	"slices"
	"strings"
	"time"

	"interleave/internal/base/layout"
	"interleave/reports/draw"
	"interleave/sim/event"
	"interleave/txnproto"
)

// Clients is the picture of several runs over the same stretch of time: a line for each
// client, green where it works on what commits, red where it works on what is thrown away,
// purple where it waits for another.
type Clients struct {
	Title    string
	From, To event.Time
	Runs     []Lines // below each other
}

// Lines are one run in the picture.
type Lines struct {
	Name     string     // of the protocol
	Note     string     // what came of it, such as its commits a second
	Clients  int        // of the run
	Attempts []*Attempt // those of a Stretch
}

// Measures of the picture. A wait is thinner than work, so that they also differ in grey.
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
	mostLines  = 24

	sampleWidth = 22.0 // of a key
)

// File returns the picture as a file of its own, with its title and what its colours mean.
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
	return c.File(picWidth+2*margin, height+margin/2, p.Title+": "+p.about())
}

// SVG returns the lines alone, for a page that has Title and Keys beside them.
func (p *Clients) SVG() string {
	c := &draw.Canvas{}
	height := p.lines(c, 0, 0)
	return c.SVG(picWidth, height, p.about())
}

// Lines returns the lines of the only run without a word beside them, for a page that has
// room for its words elsewhere, and may stretch the lines. REQUIRES: there is one run.
func (p *Clients) Lines() string {
	c := &draw.Canvas{}
	axis := draw.Between(0, float64(p.To.Sub(p.From)), 5, 0, picWidth)
	return c.SVG(picWidth, p.Runs[0].lines(c, p, axis, 0), p.about())
}

// about says what there is to see to those who do not see it.
func (p *Clients) about() string {
	var runs []string
	for i := range p.Runs {
		runs = append(runs, p.Runs[i].Name+" "+p.Runs[i].Note)
	}
	return "timeline with one row per client; " + strings.Join(runs, ", ")
}

// Key is what a colour means.
type Key struct {
	Text   string
	class  string
	height float64
}

// Keys are the meanings of the picture's colours.
func Keys() []Key {
	return []Key{{"useful work", draw.Work, workHeight}, {"wasted work (aborted)", draw.Lost, workHeight}, {"blocked", draw.Wait, waitHeight}}
}

// Sample returns a piece of a line in the key's colour.
func (k *Key) Sample() string {
	c := &draw.Canvas{}
	k.draw(c, 0, sampleWidth/4)
	return c.SVG(sampleWidth, sampleWidth/2, "")
}

func (k *Key) draw(c *draw.Canvas, x, middle float64) {
	c.Begin(k.class, "")
	c.Box("fill", x, middle-k.height/2, sampleWidth, k.height)
	c.End()
}

// lines draws the runs below each other, and returns where they end.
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

// draw adds the run's lines from y on, and returns where they end.
func (l *Lines) draw(c *draw.Canvas, p *Clients, axis *draw.Scale, y float64) float64 {
	c.Text("title", axis.Start, y+headHeight-7, draw.Start, l.Name)
	c.Text("", axis.End, y+headHeight-7, draw.End, l.Note)
	return l.lines(c, p, axis, y+headHeight)
}

// Shown are the clients that have a line, from the top, of a run with so many.
func Shown(clients int) []txnproto.ClientID {
	all := make([]txnproto.ClientID, clients)
	for i := range all {
		all[i] = txnproto.ClientID(i)
	}
	return layout.Sampled(all, mostLines)
}

// lines adds the lines alone.
func (l *Lines) lines(c *draw.Canvas, p *Clients, axis *draw.Scale, y float64) float64 {
	shown := Shown(l.Clients)
	attempts := slices.Clone(l.Attempts)
	slices.SortFunc(attempts, func(a, b *Attempt) int {
		if a.Client != b.Client {
			return int(a.Client - b.Client)
		}
		return int(a.Begin - b.Begin)
	})
	for _, a := range attempts {
		if row, ok := slices.BinarySearch(shown, a.Client); ok && a.Begin < p.To && a.End > p.From {
			p.attempt(c, a, axis, y+float64(lineHeight*(float64(row)+0.5)))
		}
	}
	return y + float64(lineHeight*float64(len(shown)))
}

// attempt draws an attempt around the height y, and its waits in it.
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

// class says what became of the attempt's work.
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
