package sql

import (
	"strings"

	"interleave/internal/sql/innodbserver"
)

// Whether /*!80000 … */ is executed depends on the server. A session prepares its statements when that
// is known. A schema and a workload's scripts come first, since they can select the server.

// blankComments removes from s the executable comments that the server ignores. It reports whether
// they were the whole statement, which then does nothing.
func (d *frontDatabase) blankComments(s *execStatement) (empty bool) {
	if !d.rules.ServerVariants {
		return false
	}
	written := s.Text
	s.Text, s.assumed = innodbserver.BlankComments(written, d.protocol, d.params)
	if s.Text == written || strings.Trim(s.Text, "; \t\r\n") != "" {
		return false
	}
	s.Verb, s.tag, s.do = Sets, "SET", func(*executor) {}
	return true
}

// commentRefusal refuses a statement that was prepared with a comment that the server ignores.
func (d *execDatabase) commentRefusal(s *execStatement) *Error {
	if comment := s.assumed.IgnoredBy(d.protocol, d.params); comment != "" {
		return refusal(-1, "in a workload, "+comment+",")
	}
	return nil
}
