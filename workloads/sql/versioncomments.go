package sql

import (
	"strings"

	"interleave/internal/sql/innodbserver"
)

// Whether /*!80000 … */ is executed depends on the server. A session prepares its statements when that
// is known. A schema and a workload's scripts come first, since they can select the server.

// blankComments removes from s the executable comments that the server ignores. It reports whether
// they were the whole statement, which then does nothing.
func (d *Database) blankComments(s *Statement) (empty bool) {
	if d.dialect != InnoDB {
		return false
	}
	written := s.Text
	s.Text, s.assumed = innodbserver.BlankComments(written, d.system.protocol, d.system.params)
	if s.Text == written || strings.Trim(s.Text, "; \t\r\n") != "" {
		return false
	}
	s.Verb, s.tag, s.do = Sets, "SET", func(*running) {}
	return true
}

// commentRefusal refuses a statement that was prepared with a comment that the server ignores.
func (d *Database) commentRefusal(s *Statement) *Error {
	if comment := s.assumed.IgnoredBy(d.system.protocol, d.system.params); comment != "" {
		return refusal(-1, "in a workload, "+comment+",")
	}
	return nil
}
