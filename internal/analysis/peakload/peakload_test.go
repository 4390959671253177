package peakload

import "testing"

func TestConditionHasAbsoluteBounds(t *testing.T) {
	for text, want := range map[string]bool{"": true, "p99 < 50ms": true, "throughput > 90% of best": false, "starved < 2": false} {
		if c, err := ParseCondition(text); (err == nil) != want || want && c.String() != text {
			t.Errorf("%q: %v, %v", text, c, err)
		}
	}
}
