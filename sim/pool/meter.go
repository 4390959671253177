package pool

import (
	"fmt"
	"io"
	"time"

	"interleave/internal/base/units"
)

// Progress returns a text such as "46 of 68 runs, about 7 min left". total and left are 0 if they are unknown.
func Progress(done, total int, left time.Duration) string {
	text := units.Plural(done, "run")
	if total > 0 {
		text = fmt.Sprintf("%d of %s", done, units.Plural(total, "run"))
	}
	switch {
	case left <= 0:
		return text
	case left < 90*time.Second:
		return fmt.Sprintf("%s, about %.0f s left", text, max(left.Round(5*time.Second).Seconds(), 5))
	case left < 2*time.Hour:
		return fmt.Sprintf("%s, about %.0f min left", text, left.Minutes())
	default:
		return fmt.Sprintf("%s, about %.0f h left", text, left.Hours())
	}
}

// TimeLeft extrapolates from the time that a share of the work took. It returns 0 if it is too early to tell.
func TimeLeft(elapsed time.Duration, share float64) time.Duration {
	if elapsed < statusDelay || share < 1e-4 {
		return 0
	}
	return time.Duration(float64(elapsed) * (1 - share) / share)
}

// Meter shows how far a list of runs is. It is safe for concurrent use.
type Meter struct {
	status *Status // its mutex guards shares and sum
	isStep bool    // The status is that of a search, in which further lists may follow.
	start  time.Time
	total  int       // including the runs of earlier lists
	shares []float64 // how much of each run is done
	sum    float64   // of shares
}

// NewMeter returns a meter for that many runs. It shows nothing unless w is a terminal or a Status.
func NewMeter(w io.Writer, runs int) *Meter {
	s, isStep := w.(*Status)
	if !isStep {
		s = NewStatus(w)
		s.stopped = !s.terminal
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.meter = &Meter{status: s, isStep: isStep, start: s.now(), total: s.runs + runs, shares: make([]float64, runs)}
	return s.meter
}

// Progress notes that run i has done so much of total. That does not end the run, which may extend itself.
func (m *Meter) Progress(i int, done, total int64) {
	m.update(i, float64(min(done, total))/float64(max(total, 1)), 0)
}

// Done notes that run i has ended.
func (m *Meter) Done(i int) { m.update(i, 1, 1) }

func (m *Meter) update(i int, share float64, ended int) {
	m.status.mu.Lock()
	defer m.status.mu.Unlock()
	m.sum += share - m.shares[i]
	m.shares[i] = share
	m.status.runs += ended
	m.status.refresh()
}

// text returns the progress. REQUIRES: the mutex of the status is held.
func (m *Meter) text(now time.Time) string {
	left := TimeLeft(now.Sub(m.start), m.sum/float64(max(len(m.shares), 1)))
	text := Progress(m.status.runs, m.total, left)
	if m.isStep && left > 0 {
		text += " in this step"
	}
	return text
}

// Stop erases the progress, unless a search continues.
func (m *Meter) Stop() {
	if !m.isStep {
		m.status.Stop()
	}
}
