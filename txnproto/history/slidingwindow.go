package history

import "fmt"

// slidingWindows bounds the memory of a Recorder that has no online check. Each window is checked
// on its own, so an anomaly is missed unless all its records lie in one window.
type slidingWindows struct {
	checked int // the number of windows before the current one
	commits int // the total number of commits in the windows already checked
	overlap int // the sum, over the windows already checked, of the commits shared with the next window
}

// slide checks the recording as one window, and discards its older half.
func (s *slidingWindows) slide(rec *recording, opt *Options, f *findings) {
	checkBatch(rec, opt, scope{partial: true}, f)
	s.checked++
	s.commits += rec.stats().commits
	rec.dropOlderHalf()
	s.overlap += rec.stats().commits
}

// caveat returns the text for Result.Note that explains why the result is not exact. Its argument holds the
// records of the last window.
//
// REQUIRES: slide has been called at least once.
func (s *slidingWindows) caveat(current *recording) string {
	windows := s.checked + 1
	return fmt.Sprintf("checked in %d windows of about %d transactions, overlapping by about %d; "+
		"anomalies that span more than the overlap may have been missed",
		windows, (s.commits+current.stats().commits)/windows, s.overlap/s.checked)
}
