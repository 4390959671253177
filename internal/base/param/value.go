package param

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/units"
)

// Value is a parsed value. Only the field for the parameter's kind is set. For a Choice or a String, no field is
// set, because the text itself is the value.
type Value struct {
	Int      int64
	Unsigned uint64
	Float    float64
	Bool     bool
	Duration time.Duration
}

// Parse returns the value of text, or an error that says what d allows.
func Parse(d Param, text string) (Value, error) {
	var v Value
	var magnitude float64
	var err error
	if t, ok := d.asDuration(text); ok {
		return Value{Duration: t}, nil
	}
	switch d.Kind {
	case Int:
		v.Int, err = strconv.ParseInt(text, 10, 64)
		magnitude = float64(v.Int)
	case Unsigned:
		v.Unsigned, err = strconv.ParseUint(strings.ReplaceAll(text, "_", ""), 10, 64)
		magnitude = float64(v.Unsigned)
	case Float:
		v.Float, err = strconv.ParseFloat(text, 64)
		magnitude = v.Float
	case Duration:
		v.Duration, err = time.ParseDuration(text)
		magnitude = float64(v.Duration)
	case Bool:
		if v.Bool, err = strconv.ParseBool(text); err == nil {
			return v, nil
		}
	case Choice:
		if !slices.Contains(Choices(d), text) {
			return v, fmt.Errorf("%q is not %s", text, d.Allowed())
		}
		return v, nil
	case String:
		if text != "" {
			return v, nil
		}
		err = strconv.ErrSyntax
	default:
		panic("param: unknown kind")
	}
	if err != nil {
		return v, fmt.Errorf("%q: want %s", text, d.Allowed())
	}
	if bounds, bounded := Bounds(d); bounded && !bounds.Contains(magnitude) {
		return v, fmt.Errorf("%s: want %s", text, d.Allowed())
	}
	return v, nil
}

// asDuration returns the value of a Float that is given as a duration; see OrDuration.
func (d Param) asDuration(text string) (time.Duration, bool) {
	if !d.orDuration {
		return 0, false
	}
	t, err := time.ParseDuration(input.Duration(text))
	return t, err == nil && t > 0 && Check(Param{Kind: Float}, input.Number(text)) != nil
}

// Check validates text as a value of d. It returns the same error as Parse.
func Check(d Param, text string) error {
	_, err := Parse(d, text)
	return err
}

// Normalize rewrites what a user typed, such as 10k or OLDEST, in the form that Parse accepts. It
// does not validate the result. A Float whose upper bound is 1 may be given as a percentage.
func Normalize(d Param, text string) string {
	if d.UnlimitedAtZero && input.IsUnlimited(text) {
		return "0"
	}
	switch d.Kind {
	case Int, Unsigned, Float:
		if d.Kind == Float && d.Max == 1 {
			return input.Fraction(text)
		}
		return input.Number(text)
	case Bool:
		return input.Bool(text)
	case Duration:
		return input.Duration(text)
	case Choice:
		return input.Choice(text, Choices(d))
	default:
		return text
	}
}

// Accept normalizes and validates what a user typed. If the normalized form is invalid, it returns the original
// text and the result of checking that text, so that the error quotes what was typed.
func Accept(d Param, text string) (string, error) {
	if normalized := Normalize(d, text); Check(d, normalized) == nil {
		return normalized, nil
	}
	return text, Check(d, text)
}

// Canonical returns the canonical spelling of a value, such as 1ms for 1000us. An invalid value is
// returned unchanged.
func (d Param) Canonical(text string) string {
	text, err := Accept(d, text)
	if err != nil || d.Kind == Choice || d.Kind == String {
		return text
	}
	v, _ := Parse(d, text) // Accept has validated it
	if d.orDuration && v.Duration > 0 {
		return v.Format(Duration)
	}
	return v.Format(d.Kind)
}

// Format returns the canonical spelling of a number, a Bool or a Duration.
func (v Value) Format(kind Kind) string {
	switch kind {
	case Int:
		return strconv.FormatInt(v.Int, 10)
	case Unsigned:
		return strconv.FormatUint(v.Unsigned, 10)
	case Float:
		return strconv.FormatFloat(v.Float, 'g', -1, 64)
	case Bool:
		return strconv.FormatBool(v.Bool)
	case Duration:
		return units.Duration(v.Duration)
	default:
		panic("param: a value of this kind is its own text")
	}
}
