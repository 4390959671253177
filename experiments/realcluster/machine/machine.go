// Package machine has what a measurement needs from its process and its operating system: precise timers, queues
// between goroutines, meters, temporary directories, and the CPUs that processes share.
package machine

import (
	"context"
	"sync"
	"time"
)

// Queue passes values to one goroutine, and never blocks a sender. Its length is bounded by the closed loop of the
// clients, each of which has only a few messages outstanding.
type Queue[T any] struct {
	mu      sync.Mutex
	waiting []T
	ready   chan struct{}
}

// NewQueue starts a goroutine that calls serve with all waiting values, in order, until ctx is done.
func NewQueue[T any](ctx context.Context, serve func([]T)) *Queue[T] {
	q := &Queue[T]{ready: make(chan struct{}, 1)}
	go func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-q.ready:
			}
			q.mu.Lock()
			batch := q.waiting
			q.waiting = nil
			q.mu.Unlock()
			serve(batch)
		}
	}()
	return q
}

// Put appends v.
func (q *Queue[T]) Put(v T) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.waiting = append(q.waiting, v)
	if len(q.waiting) == 1 {
		q.ready <- struct{}{} // The previous signal was taken before the queue became empty.
	}
}

// Durations is a sum of durations, with their number.
type Durations struct {
	Count int64
	Sum   time.Duration
}

// Add adds other to d.
func (d *Durations) Add(other Durations) {
	d.Count += other.Count
	d.Sum += other.Sum
}

// Mean returns the mean, or 0 if there is no duration.
func (d Durations) Mean() time.Duration { return d.Sum / time.Duration(max(d.Count, 1)) }

// Meter collects Durations from several goroutines.
type Meter struct {
	mu    sync.Mutex
	total Durations
}

// Since records the time that has passed since t.
func (m *Meter) Since(t time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.total.Add(Durations{1, time.Since(t)})
}

// Take returns what was recorded since the previous call.
func (m *Meter) Take() Durations {
	m.mu.Lock()
	defer m.mu.Unlock()
	total := m.total
	m.total = Durations{}
	return total
}
