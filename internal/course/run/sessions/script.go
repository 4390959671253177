package sessions

import (
	"fmt"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/workloads/sql"
)

// Script is sessions with their statements, and the orders in which these come.
type Script struct {
	File     string       // as messages call it
	Setup    []sql.Source // what there is before
	Sessions []Session
	Steps    []Step
	// Orders are those that the script names, as places in Steps; none: all that there are.
	Orders      [][]int
	typed       bool     // as lines, one after another: who cannot type yet does so later
	source      string   // the file
	sourceLines []string // for the columns of errors

	// FinalQuery, if set, is run on the final state. See Result.QueryResult.
	FinalQuery string
	// StartTime is the date and time at which each order starts; zero: sql.DefaultStart.
	StartTime time.Time
	// AssumePlans omits the replays that show whether a result depends on the server's query plans.
	AssumePlans bool
}

// Session is somebody who types.
type Session struct {
	Name  string
	Setup []sql.Source // at the begin of each order
}

// Step is what a session types at once.
type Step struct {
	Name    string // "" where the script gives none
	Session int
	Text    []sql.Source
}

// Limits of a script. Every order loads the setup again and reads all tables at its end.
const (
	maxBytes    = 1 << 20   // bytes of a session script
	maxSessions = 1000      // sessions
	maxSteps    = 10_000    // steps
	maxRows     = 1_000_000 // rows and index entries in the setup
)

func (s *Script) checkSize() error {
	switch {
	case len(s.Sessions) > maxSessions:
		return fmt.Errorf("more than the limit of %d sessions", maxSessions)
	case len(s.Steps) > maxSteps:
		return fmt.Errorf("more than the limit of %d steps", maxSteps)
	case len(s.Orders) > MaxOrders:
		return fmt.Errorf("more than the limit of %d permutations", MaxOrders)
	}
	return nil
}

// Parse reads a script.
func Parse(file, text string) (*Script, error) {
	s := &Script{File: file}
	decoded, err := input.Decode(file, []byte(text), maxBytes)
	if err != nil {
		return s, err
	}
	text = string(decoded)
	if s.source, s.sourceLines = text, strings.Split(text, "\n"); isSpecification(text) {
		err = s.specification(text)
	} else {
		err = s.lines(text)
	}
	if err == nil && len(s.Steps) == 0 {
		err = fmt.Errorf("%s: no session statements: want lines such as 'A: begin', or an isolation tester spec with steps", file)
	}
	return s, err
}
