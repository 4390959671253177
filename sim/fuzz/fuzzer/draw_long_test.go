//go:build long

package fuzzer

import "testing"

// TestEveryRangeIsReached finds ranges whose values validation always refuses.
func TestEveryRangeIsReached(t *testing.T) {
	seen := checkCases(t, 800)
	for key, r := range allRules() {
		if r.excluded == "" && !seen[key] {
			t.Errorf("no case sets %s", key)
		}
	}
}
