package spec

import "slices"

// ConfirmsSearches reports whether the spec's version is one in which simulate tune tries its winner's neighbours and
// lengthens runs that prove too short, and --until confirms its load on fresh seeds. A stored search of an earlier
// version lacks those runs. It is part of the simulator's implementation.
func (s *Spec) ConfirmsSearches() bool {
	return s.given.releaseIndex() >= slices.IndexFunc(releases, func(r release) bool { return r.version == "0.9.0" })
}

// StopsSearchesEarly reports whether the spec's version is one in which simulate sensitivity and simulate tune omit runs that
// cannot change their answer. A stored search of an earlier version has those runs. It is part of the simulator's
// implementation.
func (s *Spec) StopsSearchesEarly() bool { return !s.given.predates("0.11.0") }
