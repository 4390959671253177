package fault

import (
	"math"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/units"
)

type unit uint8

const (
	unitProbability unit = iota
	unitFactor
	unitDuration // in nanoseconds
)

// Value describes the parameter of a kind, such as P in loss=P.
type Value struct {
	Name string

	unit        unit
	signed      bool // the bounds apply to the magnitude
	byDefault   float64
	least, most float64
	drawn       [2]float64 // range of magnitudes in random faults
}

// Default returns the value of a fault that gives none.
func (v *Value) Default() string { return v.format(v.byDefault) }

// Allowed describes the valid values.
func (v *Value) Allowed() string {
	text := [...]string{"a probability", "a factor", "a duration"}[v.unit] + " from " + v.format(v.least) + " to " + v.format(v.most)
	if v.signed {
		text += ", positive or negative"
	}
	return text
}

func (v *Value) format(x float64) string {
	if v.unit == unitDuration {
		return units.Duration(time.Duration(x))
	}
	return strconv.FormatFloat(x, 'f', -1, 64)
}

func (v *Value) parse(text string) (x float64, ok bool) {
	text, negative := strings.CutPrefix(text, "-")
	var err error
	switch v.unit {
	case unitProbability:
		x, err = strconv.ParseFloat(input.Fraction(text), 64)
	case unitFactor:
		x, err = strconv.ParseFloat(strings.TrimSuffix(text, "x"), 64)
	case unitDuration:
		var d time.Duration
		d, err = parseDuration(strings.TrimPrefix(text, "+"))
		x = float64(d)
	default:
		panic("fault: unknown unit")
	}
	ok = err == nil && x >= v.least && x <= v.most && (v.signed || !negative)
	if negative {
		x = -x
	}
	return x, ok
}

// span returns the magnitude of x if it is a duration, and otherwise 0.
func (v *Value) span(x float64) time.Duration {
	if v == nil || v.unit != unitDuration {
		return 0
	}
	return time.Duration(math.Abs(x))
}

func parseDuration(text string) (time.Duration, error) {
	return time.ParseDuration(input.Duration(strings.TrimSpace(text)))
}
