package sql

import (
	"strings"

	"github.com/pgplex/pgparser/nodes"
)

// toggle is a session's value of a Boolean setting.
type toggle uint8

const (
	byDefault toggle = iota
	turnedOn
	turnedOff
)

// scanSettings are a session's values of enable_indexscan and enable_seqscan.
type scanSettings struct{ index, sequential toggle }

// setPlanner compiles PostgreSQL's settings for scan methods. Bitmap and index-only scans are not
// modelled, so theirs have no effect.
func (c *commandCompiler) setPlanner(s *execStatement, n *nodes.VariableSetStmt, name, value string) {
	c.refuseOn(onInnoDB|onSQLite, name, "SET "+name)
	var to toggle
	switch strings.ToLower(value) {
	case "on", "true", "yes", "1":
		to = turnedOn
	case "off", "false", "no", "0":
		to = turnedOff
	default:
		if n.Kind != nodes.VAR_SET_DEFAULT && n.Kind != nodes.VAR_RESET {
			c.fail(InvalidParameter, name, "parameter %q requires a Boolean value, not %q", name, value)
		}
	}
	set := func(scans *scanSettings) {
		switch name {
		case "enable_indexscan":
			scans.index = to
		case "enable_seqscan":
			scans.sequential = to
		}
	}
	s.do = func(r *executor) {
		if !n.IsLocal {
			set(&r.run.session.settings.usualScans)
		}
		if !n.IsLocal || r.run.session.Open() {
			set(&r.run.session.settings.scans)
		}
	}
}
