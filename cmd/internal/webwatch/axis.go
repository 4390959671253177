package webwatch

import (
	"strconv"
	"time"

	"interleave/internal/base/units"
)

// An Axis is the time axis of a timeline.
type Axis struct {
	Span   time.Duration `json:"span"`
	Length float64       `json:"length"` // the span in Unit
	Unit   string        `json:"unit"`
	Ticks  []Tick        `json:"ticks"`
}

// A Tick is a label of an Axis.
type Tick struct {
	At   float64 `json:"at"` // as a fraction of the span
	Text string  `json:"text"`
}

func axisOf(span time.Duration) Axis {
	span = max(span, 1)
	unit, name := time.Second, "s"
	if span < time.Millisecond {
		unit, name = time.Microsecond, "µs"
	} else if span < time.Second {
		unit, name = time.Millisecond, "ms"
	}
	inUnit := func(d time.Duration) float64 { return float64(units.ThreeDigits(d)) / float64(unit) }
	text := func(d time.Duration) string { return strconv.FormatFloat(inUnit(d), 'f', -1, 64) }

	a := Axis{Span: span, Length: inUnit(span), Unit: name}
	for t, step := time.Duration(0), tickStep(span); t <= span-span/5; t += step { // The last label needs room for its unit.
		a.Ticks = append(a.Ticks, Tick{float64(t) / float64(span), text(t)})
	}
	a.Ticks = append(a.Ticks, Tick{1, text(span) + " " + name})
	return a
}

// tickStep returns the smallest round step that divides a span into at most five parts.
func tickStep(span time.Duration) time.Duration {
	for power := time.Duration(1); ; power *= 10 {
		for _, n := range []time.Duration{10, 25, 50} {
			if 5*n*power >= span {
				return n * power
			}
		}
	}
}
