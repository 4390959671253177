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

// Meter shows how far several runs are, on a terminal only.
type Meter struct {
	mu    sync.Mutex
	start time.Time
	w     io.Writer
	steps []int
	bar   *progressbar.ProgressBar
	off   bool
}

// NewMeter returns a meter for that many runs.
func NewMeter(w io.Writer, runs int) *Meter {
	return &Meter{start: time.Now(), w: w, steps: make([]int, runs), off: !isTerminal(w)}
}

// Progress notes that run i has done so much of total.
func (m *Meter) Progress(i int, done, total int64) {
	if m.off || total <= 0 {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.steps[i] = max(m.steps[i], int(float64(min(done, total))/float64(total)*meterSteps))
	if time.Since(m.start) < meterDelay {
		return
	}
	if m.bar == nil {
		m.bar = progressbar.NewOptions(len(m.steps)*meterSteps,
			progressbar.OptionSetWriter(m.w), progressbar.OptionSetDescription("simulating"),
			progressbar.OptionSetWidth(40), progressbar.OptionThrottle(100*time.Millisecond),
			progressbar.OptionClearOnFinish(), progressbar.OptionSetPredictTime(true))
	}
	sum := 0
	for _, s := range m.steps {
		sum += s
	}
	_ = m.bar.Set(sum)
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
