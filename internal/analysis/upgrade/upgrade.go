// Package upgrade records how the searches of earlier releases differ from the current ones.
package upgrade

import "interleave/internal/base/semver"

// isAfter reports whether the change was made after the given version of a result. The first release recorded no
// version. A malformed one counts as current.
func (c change) isAfter(version string) bool {
	return version == "" || semver.IsValid(version) && semver.Compare(version, c.release) < 0
}
