// Package semver orders the versions of Interleave by their numbers. As text, 0.10.0 would come before 0.9.0.
package semver

import (
	"fmt"
	"slices"
)

// Compare returns -1, 0 or +1 if a is older than, the same as or newer than b. A missing patch number counts as 0, and
// text after the numbers is ignored. All invalid versions are equal, and come before the valid ones.
func Compare(a, b string) int { return slices.Compare(numbers(a), numbers(b)) }

// IsValid reports whether version begins with a major and a minor number.
func IsValid(version string) bool { return numbers(version) != nil }

// numbers returns the major, minor and patch number, or nil if the version is invalid.
func numbers(version string) []uint {
	var major, minor, patch uint
	if n, _ := fmt.Sscanf(version, "%d.%d.%d", &major, &minor, &patch); n < 2 {
		return nil
	}
	return []uint{major, minor, patch}
}
