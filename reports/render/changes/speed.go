package changes

import (
	"interleave/internal/base/units"
	"interleave/reports/analysis/regress"
)

// Speed describes the change in CPU time between two programs.
func Speed(s *regress.Speed) string {
	text := units.Digits(s.Factor) + "× the CPU time, " + units.Time(int64(s.Old)) + " → " + units.Time(int64(s.New))
	between := " (99% CI "
	if !s.HasInterval() {
		between = " (range "
	}
	text += between + units.Digits(s.Low) + "–" + units.Digits(s.High) + "; " + units.Quantity(uint64(s.Pairs), "paired run", "paired runs") + ")"
	switch {
	case s.Slower() && s.Same:
		return text + ". Digests are identical, so the simulator itself is slower."
	case s.Slower() && s.Events > 0:
		return text + ". The runs differ, with " + units.Digits(s.Events) + "× as many events."
	case s.Slower():
		return text + ": slower"
	case !s.HasInterval():
		return text + ": too few pairs to test"
	case s.Low <= 1 && s.High >= 1:
		return text + ": not significant"
	case s.Factor < 1:
		return text + ": faster"
	default:
		return text + ": within tolerance"
	}
}
