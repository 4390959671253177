package semver

import (
	"cmp"
	"testing"
)

func TestCompare(t *testing.T) {
	ascending := [][]string{
		{"", "1", "next", "-1.0"}, // invalid
		{"0.1", "0.1.0"},
		{"0.9.0"},
		{"0.9.2"},
		{"0.9.10"},
		{"0.10", "0.10.0", "0.10.0, go1.26"},
		{"1.0", "1.0.0"},
		{"2.0.0"},
		{"10.0.0"},
	}
	for i, equal := range ascending {
		for _, a := range equal {
			if got := IsValid(a); got != (i > 0) {
				t.Errorf("IsValid(%q) = %v", a, got)
			}
			for j, others := range ascending {
				if got, want := Compare(a, others[0]), cmp.Compare(i, j); got != want {
					t.Errorf("Compare(%q, %q) = %d, want %d", a, others[0], got, want)
				}
			}
		}
	}
}
