package dimension

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/runset"
)

// Value is the value that a dimension has in some runs.
type Value struct {
	Setting, Within string // see Dimension
	Text            string
	Keys            runset.Distribution // set for the dimension Keys, whose Text includes theta
	noLimit         bool                // the value is the 0 that removes the limit of a protocol's parameter
}

// Dimension returns the dimension of the value.
func (v Value) Dimension() Dimension { return Dimension{v.Setting, v.Within} }

// Zipfian reports whether the value is a Zipfian distribution, which its theta identifies.
func (v Value) Zipfian() bool { return v.Keys.Name == "zipfian" && v.Keys.Theta != "" }

// Position is the place of a value on a numeric scale. The value is split into a prefix and a trailing
// number or duration, such as "zipfian " and "0.8". Values with the same prefix lie on the same scale. Number is
// "" if the value does not end in a number or duration.
type Position struct {
	Prefix, Number string
	Magnitude      float64 // in nanoseconds for a duration; infinite if the value removes a limit
	Duration       bool
}

// Position returns the position of the value on its scale.
func (v Value) Position() Position {
	p := Position{Prefix: v.Keys.Name + " ", Number: v.Keys.Theta}
	if p.Number == "" {
		at := strings.LastIndexAny(v.Text, " :=") + 1
		p.Prefix, p.Number = v.Text[:at], v.Text[at:]
	}
	if v.Unlimited() || v.ClosedLoop() {
		p.Magnitude = math.Inf(1)
		return p
	}
	digits := p.Number
	if v.inBytes() {
		digits = input.Number(strings.TrimSuffix(digits, "B"))
	}
	if x, err := strconv.ParseFloat(digits, 64); err == nil && !math.IsInf(x, 0) && !math.IsNaN(x) {
		p.Magnitude = x
		return p
	}
	if d, err := time.ParseDuration(p.Number); err == nil {
		p.Magnitude, p.Duration = float64(d), true
		return p
	}
	return Position{Prefix: v.Text}
}

func (v Value) inBytes() bool { return v.Within == "" && strings.HasSuffix(v.Setting, "bandwidth") }

// Numeric reports whether the value lies on a scale.
func (v Value) Numeric() bool { return v.Position().Number != "" }

// Unlimited reports whether the value removes the limit that its setting imposes.
func (v Value) Unlimited() bool {
	noDeadline := v.Text == "none" && v.Dimension() == Dimension{Setting: "deadline"}
	return v.noLimit || noDeadline || (v.Text == "0" || v.Text == "0s") && v.Within == "" && settingtable.Named(v.Setting).UnlimitedAtZero()
}

// ClosedLoop reports whether the value is the arrival rate 0, which selects a closed loop.
func (v Value) ClosedLoop() bool { return v.Text == "0" && v.Dimension() == Dimension{Setting: "rate"} }

// Label returns the value for display.
func (v Value) Label() string {
	if v.Unlimited() && v.Text != "none" {
		return "unlimited"
	}
	return v.Text
}

// Tick returns the label of the value on an axis of its scale.
func (v Value) Tick() string {
	switch {
	case v.ClosedLoop():
		return "closed loop"
	case v.Unlimited():
		return v.Label()
	default:
		return v.Position().Number
	}
}

// Scales puts the distinct values of one dimension in order. Numeric values that can be compared, such as the
// Zipfian distributions, form one scale, in ascending order. Every other value is a scale of its own. The scales are in
// order of appearance.
func Scales(values []Value) (all [][]Value) {
	at, seen := map[Position]int{}, map[Value]bool{}
	for _, v := range values {
		if seen[v] {
			continue
		}
		seen[v] = true
		scale := Position{Prefix: v.Position().Prefix}
		if !v.Numeric() || v.ClosedLoop() {
			scale.Number = "=" + v.Text
		}
		if _, ok := at[scale]; !ok {
			at[scale], all = len(all), append(all, nil)
		}
		all[at[scale]] = append(all[at[scale]], v)
	}
	for _, scale := range all {
		slices.SortStableFunc(scale, byMagnitude)
	}
	return all
}

func byMagnitude(a, b Value) int { return cmp.Compare(a.Position().Magnitude, b.Position().Magnitude) }
