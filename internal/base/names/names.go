// Package names finds what somebody meant who wrote a name that does not exist.
package names

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
)

// Suggestion returns ` (did you mean "x"?)` for the nearest other known name, or "".
func Suggestion(name string, known []string) string {
	if n := Nearest(name, known); n != "" && n != name {
		return fmt.Sprintf(" (did you mean %q?)", n)
	}
	return ""
}

// Nearest returns the known name that name was most likely meant to be, whatever
// its case, or "" when none is near: at most a third of the longer one's letters
// differ, or one of fewer than six, and some letter is the same.
func Nearest(name string, known []string) string {
	best, bestAt := "", len(name)+1
	for _, k := range known {
		if len(name) > 2*len(k) {
			continue // too long to be near, and distance is quadratic
		}
		d, longer := distance(strings.ToLower(name), strings.ToLower(k)), max(len(name), len(k))
		if d < bestAt && d <= max(1, longer/3) && d < longer {
			best, bestAt = k, d
		}
	}
	return best
}

// Misspells reports whether name differs from known by a slip of the keyboard: by one letter, or by two if known has
// nine or more. It is stricter than Nearest, for files in which other programs' names are valid. Case does not matter.
func Misspells(name, known string) bool {
	const shortest, long = 4, 9
	if len(known) < shortest || len(name) > len(known)+2 {
		return false
	}
	d := distance(strings.ToLower(name), strings.ToLower(known))
	return d == 1 || d == 2 && len(known) >= long
}

// Respelt returns the known name of which name is a slip of the keyboard, another spelling or the former name, or "".
func Respelt(name string, known []string) string {
	if k := input.Identifier(Shown(name), known); slices.Contains(known, k) {
		return k
	}
	if k := Nearest(name, known); Misspells(name, k) {
		return k
	}
	return ""
}

// distance counts the letters to insert, delete, replace or swap with their
// neighbour to get from a to b (the restricted Damerau–Levenshtein distance).
func distance(a, b string) int {
	before, prev, cur := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range prev {
		prev[j] = j
	}
	for i := 1; i <= len(a); i++ {
		cur[0] = i
		for j := 1; j <= len(b); j++ {
			cost := 1
			if a[i-1] == b[j-1] {
				cost = 0
			}
			cur[j] = min(prev[j]+1, cur[j-1]+1, prev[j-1]+cost)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				cur[j] = min(cur[j], before[j-2]+1)
			}
		}
		before, prev, cur = prev, cur, before
	}
	return prev[len(b)]
}
