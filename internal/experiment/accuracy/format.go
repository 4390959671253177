package accuracy

import (
	"fmt"
	"math"

	"interleave/internal/base/units"
)

// Text formats a metric with its confidence interval, if it has one: "77.3 ±1%", "51.0% ±1.2", "172 ms ±9%".
func (s *Sample) Text(m Metric) string {
	e := s[m]
	value, half := units.Time(int64(e.Mean*1e9)), fmt.Sprintf(" ±%.0f%%", math.Ceil(100*e.Half/e.Mean))
	switch m {
	case Throughput:
		value = units.Digits(e.Mean)
	case AbortRate:
		value, half = fmt.Sprintf("%.1f%%", 100*e.Mean), fmt.Sprintf(" ±%.1f", 100*e.Half)
	default:
	}
	if !e.HasInterval() || e.Mean == 0 {
		return value
	}
	return value + half
}

// ErrorText formats Error: in percentage points for the abort rate, and otherwise as a percentage.
func (c *Cell) ErrorText(m Metric) string {
	switch e := c.Error(m); {
	case math.IsInf(e, 0):
		return "undefined"
	case m == AbortRate:
		return fmt.Sprintf("%+.1f", 100*e)
	default:
		return fmt.Sprintf("%+.1f%%", 100*e)
	}
}
