package pool

import (
	"io"
	"sync"
	"time"

	"github.com/schollz/progressbar/v3"
)

const (
	meterDelay = time.Second // shorter work shows no progress
	meterSteps = 1000        // of one run
)

// Meter shows how far several runs are: as a bar on a terminal, or as a count in a Status.
type Meter struct {
	mu     sync.Mutex
	start  time.Time
	w      io.Writer
	steps  []int // by run
	sum    int   // of steps
	bar    *progressbar.ProgressBar
	status *Status // replaces the bar, unless it is nil
	off    bool
}

// NewMeter returns a meter for that many runs. It shows nothing unless w is a terminal or a Status.
func NewMeter(w io.Writer, runs int) *Meter {
	status, _ := w.(*Status)
	return &Meter{start: time.Now(), w: w, status: status, steps: make([]int, runs), off: status == nil && !isTerminal(w)}
}

// Progress notes that run i has done so much of total.
func (m *Meter) Progress(i int, done, total int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.off || total <= 0 {
		return
	}
	added := max(0, int(float64(min(done, total))/float64(total)*meterSteps)-m.steps[i])
	m.steps[i], m.sum = m.steps[i]+added, m.sum+added
	if m.status != nil {
		ended := 0
		if added > 0 && m.steps[i] == meterSteps {
			ended = 1
		}
		m.status.addRuns(ended)
		return
	}
	if time.Since(m.start) < meterDelay {
		return
	}
	if m.bar == nil {
		m.bar = progressbar.NewOptions(len(m.steps)*meterSteps,
			progressbar.OptionSetWriter(m.w), progressbar.OptionSetDescription("simulating"),
			progressbar.OptionSetWidth(40), progressbar.OptionThrottle(100*time.Millisecond),
			progressbar.OptionClearOnFinish(), progressbar.OptionSetPredictTime(true))
	}
	_ = m.bar.Set(m.sum)
}

// Stop removes the bar.
func (m *Meter) Stop() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.bar != nil {
		_ = m.bar.Clear()
	}
	m.off = true
}
