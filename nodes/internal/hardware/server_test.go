package hardware

import (
	"reflect"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/station"
)

func TestCrashKeepsTheQueueOfSharedCPUs(t *testing.T) {
	for shared, want := range map[bool]time.Duration{false: 0, true: time.Second} {
		var s Server
		loop := event.New()
		s.Init(loop, 1, 0, station.NewCPU(loop, 1), station.DiskConfig{}, PageConfig{}, MessageCosts{})
		s.SharesCPU = shared
		s.CPU.Submit(time.Second)
		s.Crash()
		if got := s.CPU.Backlog(); got != want {
			t.Errorf("shared %v: the backlog is %v, want %v", shared, got, want)
		}
	}
}

func TestAddCoversEveryField(t *testing.T) {
	var w, sum Work
	fields := reflect.ValueOf(&w).Elem()
	for i := range fields.NumField() {
		fields.Field(i).SetInt(int64(i + 1))
	}
	sum.Add(w)
	if sum != w {
		t.Errorf("got %+v, want %+v", sum, w)
	}
}

// A message that finds an idle CPU wakes the server at once. The next must wait for a CPU, and the last joins it.
func TestWaitingMessagesShareAWakeup(t *testing.T) {
	for cpus, received := range map[int][]event.Time{1: {11, 22, 23}, 2: {11, 11, 22, 22}} {
		var s Server
		loop := event.New()
		s.Init(loop, 1, 0, station.NewCPU(loop, cpus), station.DiskConfig{}, PageConfig{}, MessageCosts{Message: 1, Wakeup: 10})
		for i, want := range received {
			if _, done := s.Receive(Transactions); done != want {
				t.Errorf("%d CPUs: message %d is received at %d, want %d", cpus, i+1, done, want)
			}
		}
		if want := time.Duration(11*len(received) - 10); s.Work.MessageCPU != want {
			t.Errorf("%d CPUs: the messages were charged %v, want %v", cpus, s.Work.MessageCPU, want)
		}
	}
}
