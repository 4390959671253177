package answer

import "testing"

func TestBlocks(t *testing.T) {
	for length, want := range map[float64]string{0: "", 0.04: "", 0.5: "▌", 2: "██", 2.99: "███", 3.13: "███▏"} {
		if got := blocks(length); got != want {
			t.Errorf("%v columns are %q, want %q", length, got, want)
		}
	}
}
