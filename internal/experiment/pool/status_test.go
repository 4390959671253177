package pool

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestStatus(t *testing.T) {
	for terminal, want := range map[bool]string{
		false: "simulate: 2s: ranking: runs 1 to 2 (25%)\nnote\nsimulate: 4s: screening: runs 3 to 4\nsimulate: 35s: screening: runs 5 to 6 (0%)\n",
		true: "|2s  ranking: runs 1 to 2 (25%)|3s  ranking: runs 1 to 2 (75%)|note\n" +
			"|4s  screening: runs 3 to 4|5s  screening: runs 5 to 6|35s  screening: runs 5 to 6 (0%)|",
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
