package machine

import (
	"slices"
	"testing"
	"time"
)

func TestTimersKeepOrderAndAreNeverEarly(t *testing.T) {
	timers, err := NewTimers(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	scheduled, calls := make(chan struct{}), make(chan int, 4)
	timers.At(time.Now(), func() { <-scheduled })
	began := time.Now()
	for i, ms := range []time.Duration{30, 10, 10, 1} {
		due := began.Add(ms * time.Millisecond)
		timers.At(due, func() {
			if time.Now().Before(due) {
				t.Errorf("timer %d is early", i)
			}
			calls <- i
		})
	}
	close(scheduled)
	if got := []int{<-calls, <-calls, <-calls, <-calls}; !slices.Equal(got, []int{3, 1, 2, 0}) {
		t.Errorf("order %v", got)
	}
	timers.Lateness.Take()
	timers.At(began.Add(-time.Hour), func() { calls <- 0 })
	<-calls
	if late := timers.Lateness.Take(); late.Count != 1 || late.Mean() < time.Hour {
		t.Errorf("lateness %+v, want one timer of an hour", late)
	}
	timers.Stop()
	timers.Sleep(time.Hour)
}
