package spec

import (
	"errors"
	"testing"

	"interleave/internal/base/parts"
)

func TestBufferedWritesAreRefused(t *testing.T) {
	for _, c := range []struct{ protocol, workload, reason string }{
		{"occ", "ycsb", ""},
		{"2pl-woundwait", "bank", ""},
		{"2pl-ordered", "ycsb", "locks its write set before execution"},
		{"calvin", "ycsb", "locks its write set before execution"},
		{"2pl-basic", "ycsb", "exposes uncommitted writes"},
		{"sqlite", "ycsb", "takes the database's write lock at the first write"},
		{"postgres", "ycsb", "must see each write when it is issued"},
		{"occ", "sql", "needs the locks and constraint checks of each statement at once"},
	} {
		s := New()
		if err := errors.Join(s.Set("protocol", c.protocol), s.Set("workload", c.workload), s.Set("write-path", "buffered")); err != nil {
			t.Fatal(err)
		}
		_, err := s.Expand()
		var e *parts.IncompatibleError
		if c.reason == "" && err != nil || c.reason != "" && (!errors.As(err, &e) || e.Reason != c.reason) {
			t.Errorf("%s on %s: error %v, want the reason %q", c.protocol, c.workload, err, c.reason)
		}
	}
}
