package charts

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"testing"

	"interleave/reports/render/draw"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// printed is what a fill's sample puts on paper.
type printed struct {
	colour, letter lab
	texture        string // the SVG of the hatching, without its colour
}

var (
	fillAttribute = regexp.MustCompile(`fill="(#\w+)"`)
	hatching      = regexp.MustCompile(`<path (d="[^"]*") fill="none" stroke="#\w+"(.*)/>`)
)

func printOf(f fill) (p printed) {
	s := f.sample("", "a")
	svg := s.Canvas.PrintSVG(s.Width, SampleHeight, 10, "")
	fills := fillAttribute.FindAllStringSubmatch(svg, -1)
	p.colour, p.letter = labOf(fills[0][1]), labOf(fills[len(fills)-1][1])
	if m := hatching.FindStringSubmatch(svg); m != nil {
		p.texture = m[1] + m[2]
	}
	return p
}

// lab is a colour in CIELAB, with its relative luminance.
type lab struct{ l, a, b, luminance float64 }

// labOf converts an sRGB colour, under illuminant D65.
func labOf(hex string) lab {
	var rgb [3]uint8
	if _, err := fmt.Sscanf(hex, "#%02x%02x%02x", &rgb[0], &rgb[1], &rgb[2]); err != nil {
		panic(err)
	}
	linear := func(c uint8) float64 {
		if v := float64(c) / 255; v > 0.04045 {
			return math.Pow((v+0.055)/1.055, 2.4)
		}
		return float64(c) / 255 / 12.92
	}
	f := func(t float64) float64 {
		if t > 0.008856 {
			return math.Cbrt(t)
		}
		return 7.787*t + 16.0/116
	}
	r, g, b := linear(rgb[0]), linear(rgb[1]), linear(rgb[2])
	x, y, z := (0.4124*r+0.3576*g+0.1805*b)/0.95047, 0.2126*r+0.7152*g+0.0722*b, (0.0193*r+0.1192*g+0.9505*b)/1.08883
	return lab{116*f(y) - 16, 500 * (f(x) - f(y)), 200 * (f(y) - f(z)), y}
}

// distance is the colour difference CIE76.
func (c lab) distance(o lab) float64 { return math.Hypot(c.l-o.l, math.Hypot(c.a-o.a, c.b-o.b)) }

// contrast is the contrast ratio of WCAG.
func (c lab) contrast(o lab) float64 {
	return (max(c.luminance, o.luminance) + 0.05) / (min(c.luminance, o.luminance) + 0.05)
}

func TestPartsCanBeToldApart(t *testing.T) {
	const minDistance, minLightness, minContrast = 25, 15, 4.5
	var reasons []fill
	for i := range 20 {
		reasons = append(reasons, reasonFill(i))
	}
	if len(reasons) < int(txnproto.NumReasons) {
		t.Errorf("%d fills do not cover the predefined abort reasons", len(reasons))
	}
	for chart, c := range map[string]struct {
		fills   []fill
		colours int // the number of fills that must differ in colour alone
	}{"time": {latencyFills[:], int(wire.NumParts)}, "reasons": {reasons, 12}, "keys": {[]fill{waitFill, abortFill}, 2}} {
		for i, f := range c.fills {
			p := printOf(f)
			if contrast := p.colour.contrast(p.letter); contrast < minContrast {
				t.Errorf("%s: the letter on %v has a contrast of %.1f", chart, f, contrast)
			}
			for _, other := range c.fills[:i] {
				o := printOf(other)
				if d := p.colour.distance(o.colour); d < minDistance && i < c.colours {
					t.Errorf("%s: the colours of %v and %v differ by %.0f", chart, f, other, d)
				}
				if d := math.Abs(p.colour.l - o.colour.l); d < minLightness && p.texture == o.texture {
					t.Errorf("%s: %v and %v have the same texture, and differ by %.0f in lightness", chart, f, other, d)
				}
			}
		}
	}
}

func TestHatchingStaysInsideItsSegment(t *testing.T) {
	points := regexp.MustCompile(`[ML](\S+) ([^ML]+)`)
	for _, width := range []float64{0.3, 5, 100} {
		var p draw.Path
		addDiagonals(&p, barBox(10, 10+width, 20), -1)
		if p.Empty() {
			t.Errorf("a segment of width %v has no hatching", width)
		}
		for _, m := range points.FindAllStringSubmatch(p.Data(), -1) {
			x, _ := strconv.ParseFloat(m[1], 64)
			y, _ := strconv.ParseFloat(m[2], 64)
			if x < 10 || x > 10+width || math.Abs(y-20) > barHeight/2 {
				t.Errorf("a segment of width %v has hatching at %v, %v", width, x, y)
			}
		}
	}
}
