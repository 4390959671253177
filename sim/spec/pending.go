package spec

import "slices"

func (a assignments) predates(version string) bool {
	return a.releaseIndex() < slices.IndexFunc(releases, func(r release) bool { return r.version == version })
}

// FixesTuningWindows reports whether the spec's version is one in which simulate tune did not plan the lengths of its runs.
func (s *Spec) FixesTuningWindows() bool { return s.given.predates("0.6.0") }
