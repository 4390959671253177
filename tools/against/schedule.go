package main

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"interleave/course/sessions"
)

// schedule is a schema with its rows, and one interleaving of statements.
type schedule struct {
	setup []string
	steps []step
}

// step is one statement of a session.
type step struct{ session, text string }

// String returns the schedule in the format of "simulate schedule --file".
func (s schedule) String() string {
	var out strings.Builder
	for _, text := range s.setup {
		fmt.Fprintf(&out, "%s;\n", text)
	}
	for _, x := range s.steps {
		fmt.Fprintf(&out, "%s: %s;\n", x.session, x.text)
	}
	return out.String()
}

func readSchedule(file string) (schedule, error) {
	var s schedule
	text, err := os.ReadFile(file)
	if err != nil {
		return s, err
	}
	script, err := sessions.Parse(file, string(text))
	if err != nil {
		return s, err
	}
	if len(script.Orders) != 1 {
		return s, errors.New(file + ": want a script with exactly one interleaving")
	}
	s.setup = statements(script.Setup)
	for _, x := range script.Sessions {
		for _, source := range x.Setup {
			s.steps = append(s.steps, step{x.Name, source.Text})
		}
	}
	for _, at := range script.Orders[0] {
		x := &script.Steps[at]
		for _, source := range x.Text {
			s.steps = append(s.steps, step{script.Sessions[x.Session].Name, source.Text})
		}
	}
	return s, nil
}

// sessions returns the session names in order of appearance.
func (s schedule) sessions() []string {
	var names []string
	for _, x := range s.steps {
		if !slices.Contains(names, x.session) {
			names = append(names, x.session)
		}
	}
	return names
}

// complete reports whether the schedule has steps and ends every transaction that it begins.
// Otherwise a lock wait might never end.
func (s schedule) complete() bool {
	open := map[string]bool{}
	for _, x := range s.steps {
		switch verb(x.text) {
		case "begin", "start", "savepoint": // in SQLite, a savepoint can begin a transaction
			open[x.session] = true
		case "commit", "rollback":
			if !strings.Contains(strings.ToLower(x.text), " to ") {
				delete(open, x.session)
			}
		}
	}
	return len(s.steps) > 0 && len(open) == 0
}

// verb is the first word of a statement, in lower case.
func verb(text string) string {
	for word := range strings.FieldsSeq(text) {
		return strings.ToLower(word)
	}
	return ""
}

// onlySleeps reports whether a statement just lets time pass. The server's next step follows its end;
// the simulator's does so only if it belongs to the same session.
func onlySleeps(text string) bool {
	return strings.HasPrefix(strings.ToLower(text), "select pg_sleep(")
}

// countsRows reports whether a statement's only result is the number of rows affected.
func countsRows(text string) bool {
	v := verb(text)
	return (v == "insert" || v == "replace" || v == "update" || v == "delete") && !strings.Contains(strings.ToLower(text), "returning")
}
