package names

import (
	"time"

	"interleave/internal/base/units"
)

// ClockRange returns the name under which a result has the clients whose clock offsets are in a range.
func ClockRange(from, to time.Duration) string {
	offset := func(d time.Duration) string { return units.Signed(float64(d), units.Time(int64(d.Abs()))) }
	if from == to {
		return offset(from)
	}
	return offset(from) + " to " + offset(to)
}
