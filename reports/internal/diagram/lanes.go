package diagram

import (
	"fmt"
	"slices"

	"interleave/reports/render/draw"
)

// Measures of timelines, in pixels.
const (
	boxHeight = 28.0
	boxGap    = 8.0
	laneName  = 56.0 // width of the column of names, where they are those of transactions
	bandWidth = 1100 // a longer schedule goes on in a band below
	bandHead  = 26.0 // the row of step numbers
	bandGap   = 18.0
	timePad   = 20.0
)

// lanes is a timeline: one lane a transaction, and a column for each step, in the
// transaction's lane. A long one goes on in further bands. Who draws one sets the
// measures and functions, adds the steps, and calls svg.
type lanes struct {
	canvas draw.Canvas
	head   float64                         // height of what stands above a band's lanes
	height float64                         // of a lane
	raise  float64                         // how far above a lane's middle its steps are
	names  float64                         // width of the column of names
	margin float64                         // between a band's end and the lines that go on in the next
	name   func(t Lane) string             // of a lane
	under  func(b band, t Lane, y float64) // draws what lies under a lane's steps, or nil
	step   func(i int, y, laneMid float64) // draws step i of a band that begins at y

	of    []Lane    // whose each step is
	x, w  []float64 // of each step's column
	bands []band
	txns  []Lane // in the order of their lanes
}

// band is a run of steps that stand in one row of lanes.
type band struct {
	from, to int
	width    float64
}

// add gives a step of t a column of width w, in a new band when the last is full.
func (p *lanes) add(t Lane, w float64) {
	last := len(p.bands) - 1
	if last < 0 || p.bands[last].width+w > bandWidth {
		p.bands = append(p.bands, band{from: len(p.x), width: timePad + p.names})
		last++
	}
	b := &p.bands[last]
	p.of, p.x, p.w = append(p.of, t), append(p.x, b.width), append(p.w, w)
	b.to = len(p.x)
	b.width += w + boxGap
}

// centre is the middle of step i's column.
func (p *lanes) centre(i int) float64 { return p.x[i] + p.w[i]/2 }

// svg returns the picture, at least width wide, with title above the bands; about says
// for a screen reader what it shows.
func (p *lanes) svg(title, about string, width float64) string {
	p.txns = slices.Compact(slices.Sorted(slices.Values(p.of)))
	for _, b := range p.bands {
		width = max(width, b.width+timePad)
	}
	y := timePad + 24
	for i, b := range p.bands {
		if i > 0 {
			y += bandGap
		}
		p.band(b, y, width)
		y += p.head + float64(p.height*float64(len(p.txns)))
	}
	HeadingFont.Centre(&p.canvas, Ink, width/2, timePad+2, title)
	return p.canvas.PlainSVG(width, y+timePad, title+": "+about)
}

func (p *lanes) band(b band, y, width float64) {
	middle := func(lane int) float64 {
		return y + p.head + float64(p.height*(float64(lane)+0.5)) - p.raise
	}
	for i, t := range p.txns {
		if i%2 == 0 {
			p.box("rule", "fill pale", timePad/2, y+p.head+float64(p.height*float64(i)), width-timePad, p.height)
		}
		nameFont.Centre(&p.canvas, Ink, timePad+p.names/2-8, middle(i), p.name(t))
		first, last := slices.Index(p.of, t), len(p.of)-1
		for p.of[last] != t {
			last--
		}
		if from, to, ok := p.within(b, first, last); ok {
			p.canvas.Line("axis", from, middle(i), to, middle(i))
		}
		if p.under != nil {
			p.under(b, t, middle(i))
		}
	}
	for i := b.from; i < b.to; i++ {
		p.step(i, y, middle(slices.Index(p.txns, p.of[i])))
	}
}

// within is the part of the way from step i to step j that lies in the band.
func (p *lanes) within(b band, i, j int) (from, to float64, ok bool) {
	if i >= b.to || j < b.from {
		return 0, 0, false
	}
	from, to = timePad+p.names-boxGap, b.width-p.margin
	if i >= b.from {
		from = p.centre(i)
	}
	if j < b.to {
		to = p.centre(j)
	}
	return from, to, true
}

func (p *lanes) box(colour, class string, x, y, width, height float64) {
	p.canvas.Begin(colour, "")
	p.canvas.Box(class, x, y, width, height)
	p.canvas.End()
}

// operation draws a box with text, centred on (x, y).
func (p *lanes) operation(colour, class string, x, y float64, text string) {
	w := boxWidth(text)
	p.canvas.Box("hollow", x-w/2, y-boxHeight/2, w, boxHeight) // hides the line under a translucent fill
	p.box(colour, class, x-w/2, y-boxHeight/2, w, boxHeight)
	nameFont.Centre(&p.canvas, Ink, x, y, text)
}

func boxWidth(text string) float64 { return max(nameFont.Width(text)+16, 34) }

// A Lane identifies one row of a timeline. Lanes are drawn in ascending order.
type Lane int

// A Style is the colour and shape of a step's box.
type Style uint8

// The styles.
const (
	Neutral Style = iota
	Read
	Write
	Commit
	Abort
)

// classes returns the colour and shape classes of package draw.
func (s Style) classes() (colour, shape string) {
	const blue, orange = "c0", "c1"
	switch s {
	case Neutral:
		return faint, "bar hollow"
	case Read:
		return blue, "bar pale"
	case Write:
		return orange, "bar pale"
	case Commit:
		return draw.Work, "bar pale"
	case Abort:
		return draw.Lost, "bar pale"
	default:
		panic(fmt.Sprintf("diagram: unknown style %d", s))
	}
}
