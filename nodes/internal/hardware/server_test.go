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

func TestWaitingMessagesShareAWakeup(t *testing.T) {
	var s Server
	loop := event.New()
	s.Init(loop, 1, 0, station.NewCPU(loop, 1), station.DiskConfig{}, PageConfig{}, MessageCosts{Message: 1, Wakeup: 10})
	// The first message finds the CPU idle, and wakes the server at once. The second must wait, and the third joins it.
	for i, want := range []event.Time{11, 22, 23} {
		if _, done := s.Receive(Transactions); done != want {
			t.Errorf("message %d is received at %d, want %d", i+1, done, want)
		}
	}
	if s.Work.MessageCPU != 23 {
		t.Errorf("the messages were charged %v, want 23ns", s.Work.MessageCPU)
	}
}
