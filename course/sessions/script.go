package sessions

import (
	"fmt"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/workloads/sql"
)

// A Script is a database, the sessions that use it, and the interleavings of their steps.
//
// Parse creates it, and running it does not change it. Every run loads Setup into a new database, so the runs of
// different interleavings and protocols are independent.
type Script struct {
	File     string       // its name in messages
	Setup    []sql.Source // the statements that create and fill the tables
	Sessions []Session
	Steps    []Step
	// Orders are the interleavings that the script specifies, as indexes into Steps. If there are none, all
	// interleavings are meant.
	Orders [][]int

	// FinalQuery, if set, is run on the final state. See Result.QueryResult.
	FinalQuery string
	// StartTime is the date and time at which each interleaving starts. If it is zero, sql.DefaultStart applies.
	StartTime time.Time
	// AssumePlans omits the replays that show whether a result depends on the server's query plans.
	AssumePlans bool

	// labelled is set unless the script is an isolation tester spec. Orders then has the order of its lines.
	labelled    bool
	source      string   // the text of the file
	sourceLines []string // for the columns of errors
}

// A Session is one client connection of a script.
type Session struct {
	Name  string
	Setup []sql.Source // executed at the start of each interleaving
}

// A Step is a sequence of statements that one session sends without a pause.
type Step struct {
	Name    string // empty unless the script is an isolation tester spec
	Session int    // an index into Script.Sessions
	Text    []sql.Source
}

// Limits of a script. Every interleaving loads the setup again and reads all tables at its end.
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

// Parse reads a script. file is its name in messages.
func Parse(file, text string) (*Script, error) {
	s := &Script{File: file}
	decoded, err := input.Decode(file, []byte(text), maxBytes)
	if err != nil {
		return s, err
	}
	text = string(decoded)
	s.source, s.sourceLines = text, strings.Split(text, "\n")
	if isSpecification(text) {
		err = s.parseSpecification(text)
	} else {
		err = s.parseLabelled(text)
	}
	if err == nil && len(s.Steps) == 0 {
		err = fmt.Errorf("%s: no session statements: want lines such as 'A: begin', or an isolation tester spec with steps", file)
	}
	return s, err
}
