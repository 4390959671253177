package pool

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestStatus(t *testing.T) {
	for terminal, want := range map[bool]string{
		false: "simulate: 2s: ranking: runs 1 to 2\nnote\nsimulate: 4s: screening: runs 3 to 4 (1 run done)\n" +
			"simulate: 35s: screening: runs 5 to 6 (1 run done)\n",
		true: "|2s  ranking: runs 1 to 2|3s  ranking: runs 1 to 2 (1 run done)|note\n" +
			"|4s  screening: runs 3 to 4 (1 run done)|5s  screening: runs 5 to 6 (1 run done)|35s  screening: runs 5 to 6 (1 run done)|",
	} {
		var out strings.Builder
		var now time.Time
		at := func(second time.Duration) { now = time.Time{}.Add(second * time.Second) }
		s := newStatus(&out, terminal, func() time.Time { return now })
		s.ShowStage("ranking", "runs 1 to 2")
		meter := NewMeter(s, 2)
		meter.Progress(0, 1, 10) // Short work shows nothing.
		at(2)
		meter.Progress(0, 5, 10)
		at(3)
		meter.Progress(1, 1, 1)
		fmt.Fprintln(s, "note")
		at(4)
		s.ShowStage("screening", "runs 3 to 4")
		at(5)
		s.ShowStage("screening", "runs 5 to 6")
		at(35)
		meter = NewMeter(s, 2)
		meter.Progress(0, 0, 10) // during the warm-up
		s.Stop()
		at(99)
		meter.Progress(0, 5, 10)
		if got := strings.ReplaceAll(out.String(), eraseLine, "|"); got != want {
			t.Errorf("terminal %t:\ngot  %q\nwant %q", terminal, got, want)
		}
	}
}

func TestProgressOfASearchNeverGoesBack(t *testing.T) {
	var out strings.Builder
	var now time.Time
	s := newStatus(&out, true, func() time.Time { now = now.Add(time.Second); return now })
	for range 2 {
		round := NewMeter(s, 1)
		round.Progress(0, 32, 100)
		round.Progress(0, 100, 100)
		round.Progress(0, 1, 1) // The pool reports the end again.
	}
	const want = "|1s  |2s   (1 run done)|3s   (1 run done)|4s   (1 run done)|5s   (2 runs done)|6s   (2 runs done)"
	if got := strings.ReplaceAll(out.String(), eraseLine, "|"); got != want {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}
