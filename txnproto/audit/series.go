package audit

import "interleave/internal/kernel/event"

// series counts completions over time in bounded memory. Its bins double in width whenever there
// would be more than maxBins: from 66 µs in a run of 2 s to 134 ms in one of an hour.
type series struct {
	doublings uint
	before    []uint64 // by bin: completions before it, up to the bin of the latest one
	total     uint64
}

const (
	maxBins       = 1 << 15
	firstBinShift = 16
)

func (s *series) bin(t event.Time) int { return int(t >> (firstBinShift + s.doublings)) }

func (s *series) width() event.Time { return 1 << (firstBinShift + s.doublings) }

// add counts a completion. REQUIRES: t does not decrease.
func (s *series) add(t event.Time) {
	for s.bin(t) >= maxBins {
		n := (len(s.before) + 1) / 2
		for i := range n {
			s.before[i] = s.before[2*i]
		}
		s.before, s.doublings = s.before[:n], s.doublings+1
	}
	for len(s.before) <= s.bin(t) {
		s.before = append(s.before, s.total)
	}
	s.total++
}

// count returns the completions in i, whose ends are rounded down to a bin.
func (s *series) count(i Interval) float64 { return float64(s.upTo(i.To) - s.upTo(i.From)) }

func (s *series) upTo(t event.Time) uint64 {
	if b := s.bin(t); b < len(s.before) {
		return s.before[b]
	}
	return s.total
}

// rate returns the completions per second in i, over the bins that count covers.
func (s *series) rate(i Interval) float64 {
	bins := event.Time(max(1, s.bin(i.To)-s.bin(i.From)))
	return s.count(i) / (bins * s.width()).Sub(0).Seconds()
}
