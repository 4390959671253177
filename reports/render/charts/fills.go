package charts

import (
	"math"

	"interleave/reports/render/draw"
	"interleave/txnproto/engine/wire"
)

// fill is the appearance of a segment of a stacked bar. The fills of one chart all differ in colour. The colours have
// four levels of lightness, and fills of the same level differ in texture, so that they can be told apart in greyscale.
type fill struct {
	colour  string // a class
	texture texture
}

// texture is a pattern of lines over a colour. It is drawn as paths, which look the same in SVG and PDF.
type texture uint8

const (
	solid texture = iota
	risingHatch
	fallingHatch
	horizontalHatch
	crossHatch
	dotted // only for backoff, as in a timeline
)

// The fills of blocked time and of aborted work are purple and red in every chart.
var (
	waitFill  = fill{draw.Part(draw.Wait, 0), solid}
	abortFill = fill{draw.Part(draw.Lost, 0), solid}
)

// latencyFills has the fill of each component of latency.
var latencyFills = [wire.NumParts]fill{
	wire.PartNetwork:      {draw.Part(draw.Work, 0), solid},
	wire.PartCPUQueue:     {draw.Part(draw.Work, 1), risingHatch},
	wire.PartCPUService:   {draw.Part(draw.Work, 2), solid},
	wire.PartLockWait:     waitFill,
	wire.PartDisk:         {draw.Part(draw.Work, 3), fallingHatch},
	wire.PartReplication:  {draw.Part(draw.Work, 4), fallingHatch},
	wire.PartCommit:       {draw.Part(draw.Work, 5), risingHatch},
	wire.PartBackoff:      {"backoff-part", dotted},
	wire.PartAdmission:    {draw.Part(draw.Wait, 1), fallingHatch},
	wire.PartThink:        {draw.Part(draw.Work, 6), horizontalHatch},
	wire.PartLostAttempts: abortFill,
	wire.PartTimestamp:    {draw.Part(draw.Work, 7), horizontalHatch},
	wire.PartDataDisk:     {draw.Part(draw.Work, 8), risingHatch},
}

// reasonFill returns the fill of the i-th abort reason of a chart. The colours repeat after 12 reasons, and the
// appearance in greyscale after 20.
func reasonFill(i int) fill {
	const levels = 4 // consecutive shades of draw.Lost cycle through the levels of lightness
	return fill{draw.Part(draw.Lost, i), texture(i / levels % int(dotted))}
}

// draw draws a segment, with its letter if there is room.
func (f fill) draw(c *draw.Canvas, b box, letter, tooltip string) {
	const letterWidth, letterHeight = 9.0, barHeight - 1 // the room that the texture leaves for the letter
	c.Begin(f.colour, tooltip)
	c.Box("part", b.x-b.halfWidth, b.y-b.halfHeight, 2*b.halfWidth, 2*b.halfHeight)
	f.texture.draw(c, b)
	if 2*b.halfWidth > letterWidth {
		if f.texture != solid {
			c.Box("fill", b.x-letterWidth/2, b.y-letterHeight/2, letterWidth, letterHeight)
		}
		c.Text("letter", b.x, b.y+3.5, draw.Middle, letter)
	}
	c.End()
}

// sample returns the legend entry of a segment. It is wide enough to show the texture beside the letter.
func (f fill) sample(text, letter string) Sample {
	const width = 32.0
	s := Sample{Text: text, Width: width}
	f.draw(&s.Canvas, barBox(0, width, SampleHeight/2), letter, "")
	return s
}

// barBox returns the part of a bar between two values of x. y is the middle of the bar.
func barBox(from, to, y float64) box {
	return box{position{(from + to) / 2, y}, (to - from) / 2, barHeight / 2}
}

func (t texture) draw(c *draw.Canvas, b box) {
	var lines draw.Path
	switch t {
	case solid:
	case risingHatch:
		addDiagonals(&lines, b, -1)
	case fallingHatch:
		addDiagonals(&lines, b, 1)
	case crossHatch:
		addDiagonals(&lines, b, -1)
		addDiagonals(&lines, b, 1)
	case horizontalHatch, dotted:
		const spacing = 4
		for n := -math.Floor(b.halfHeight / spacing); n*spacing < b.halfHeight; n++ {
			y := b.y + float64(n*spacing)
			lines.Move(b.x-b.halfWidth, y)
			lines.Line(b.x+b.halfWidth, y)
		}
	default:
		panic("charts: unknown texture")
	}
	if t == dotted {
		c.Path("hatch dotted", lines)
	} else if t != solid {
		c.Path("hatch", lines)
	}
}

// addDiagonals covers a box with lines of slope 1 or -1. y increases downwards.
func addDiagonals(p *draw.Path, b box, slope float64) {
	const spacing = 7.0
	left, right := b.x-b.halfWidth, b.x+b.halfWidth
	for middle := left - b.halfHeight + spacing/2; middle < right+b.halfHeight; middle += spacing {
		from, to := max(middle-b.halfHeight, left), min(middle+b.halfHeight, right)
		p.Move(from, b.y+float64(slope*(from-middle)))
		p.Line(to, b.y+float64(slope*(to-middle)))
	}
}
