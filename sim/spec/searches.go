package spec

// This file says how searches depend on the version of their spec, so that a stored search asks for the runs that it has.

// RetestsShortRuns reports whether the spec's version is one in which simulate sensitivity repeats short runs at full
// length if they prove too short. A stored analysis of an earlier version lacks those runs. It is part of the simulator's
// implementation.
func (s *Spec) RetestsShortRuns() bool { return !s.given.predates("0.8.0") }

// ConvertsEachRow reports whether the spec's version converts a testbed's configuration for each row of a sweep or of a
// measurement table. A stored search of an earlier version has the runs of one conversion. It is part of the simulator's
// implementation.
func (s *Spec) ConvertsEachRow() bool { return !s.given.predates("0.8.0") }

// AveragesIgnoredColumns reports whether the spec's version is one in which simulate calibrate averages the rows that
// differ in any ignored column. It is part of the simulator's implementation.
func (s *Spec) AveragesIgnoredColumns() bool { return s.given.predates("0.8.0") }

// ConfirmsSearches reports whether the spec's version is one in which simulate tune tries its winner's neighbours and
// lengthens runs that prove too short, and --until confirms its load on fresh seeds. A stored search of an earlier
// version lacks those runs. It is part of the simulator's implementation.
func (s *Spec) ConfirmsSearches() bool { return !s.given.predates("0.9.0") }

// StopsSearchesEarly reports whether the spec's version is one in which simulate sensitivity and simulate tune omit runs that
// cannot change their answer. A stored search of an earlier version has those runs. It is part of the simulator's
// implementation.
func (s *Spec) StopsSearchesEarly() bool { return !s.given.predates("0.11.0") }
