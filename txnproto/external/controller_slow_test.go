//go:build slow

package external

import (
	"strings"
	"testing"
)

func TestEndlessChains(t *testing.T) {
	for want, rules := range map[string][]string{
		"timers and messages":   {"access 1 => after 1 0; wait", "timer => after 1 0; ok AGAIN"},
		"have woken each other": {"access 1 => wake 2; wait AGAIN", "access 2 => wake 1; wait AGAIN"},
	} {
		s := load(t, "", rules...)
		if bug := bugOf(t, func() { s.play(1, "t1 read 1", "t2 read 1", "wait 1ms") }); !bug.Hang || !strings.Contains(bug.Text, want) {
			t.Errorf("got %+v, want a hang with %q", bug, want)
		}
	}
}
