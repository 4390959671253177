package pool

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestProgress(t *testing.T) {
	for want, got := range map[string]string{
		"46 of 68 runs, about 7 min left": Progress(46, 68, TimeLeft(15*time.Minute, 46.0/68)),
		"0 of 1 run, about 5 s left":      Progress(0, 1, time.Millisecond),
		"1 of 9 runs, about 8 h left":     Progress(1, 9, TimeLeft(time.Hour, 1.0/9)),
		"0 of 9 runs":                     Progress(0, 9, TimeLeft(time.Hour, 0)),
		"3 runs, about 40 s left":         Progress(3, 0, 41*time.Second),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestStatus(t *testing.T) {
	const first, last = "ranking: 0 of 2 runs, about 30 s left in this step", "screening: 3 of 4 runs, about 2 min left in this step"
	for terminal, want := range map[bool]string{
		false: "simulate: " + first + "\nnote\nsimulate: screening: 2 of 4 runs\nsimulate: " + last + "\n",
		true:  "|" + first + "|ranking: 0 of 2 runs, about 20 s left in this step|note\n|screening: 2 of 4 runs|" + last + "|",
	} {
		var out strings.Builder
		var now time.Time
		at := func(second time.Duration) { now = time.Time{}.Add(second * time.Second) }
		s := newStatus(&out, terminal, func() time.Time { return now })
		s.ShowStage("ranking", "")
		meter := NewMeter(s, 2)
		meter.Progress(0, 1, 10) // Short work shows nothing.
		at(10)
		meter.Progress(0, 5, 10)
		at(20)
		meter.Progress(0, 10, 10) // The run may still extend itself.
		meter.Done(0)
		meter.Done(1)
		meter.Stop()
		fmt.Fprintln(s, "note")
		s.ShowStage("screening", "")
		meter = NewMeter(s, 2)
		meter.Progress(0, 0, 10) // during the warm-up
		at(140)
		meter.Done(0)
		s.Stop()
		at(999)
		meter.Done(1)
		if got := strings.ReplaceAll(out.String(), eraseLine, "|"); got != want {
			t.Errorf("terminal %t:\ngot  %q\nwant %q", terminal, got, want)
		}
	}
}
