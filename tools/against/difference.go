package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/course/sessions"
)

// difference is the first point at which the simulator departs from the server.
type difference struct {
	symptom           string // without values, so that it groups differences and survives shrinking
	where             string
	server, simulated string
}

// comment describes the difference in SQL comments.
func (d *difference) comment() string {
	text := fmt.Sprintf("At %s\n  server:    %s\n  simulator: %s", d.where, d.server, d.simulated)
	return "-- " + strings.ReplaceAll(text, "\n", "\n-- ") + "\n"
}

// observation is what a session sees of a statement at one moment.
type observation struct {
	kind string // "ok", "waits" or "error CODE"
	rows string
}

func (o observation) String() string { return cmp.Or(o.rows, o.kind) }

var blocked = observation{kind: "waits"}

func observe(e *sessions.Event) observation {
	switch {
	case e.Waits:
		return blocked
	case e.Error != "":
		return observation{kind: "error " + e.Code}
	case countsRows(e.Text):
		return observation{"ok", "rows affected: " + e.Tag[strings.LastIndex(e.Tag, " ")+1:]}
	case len(e.Columns) == 0:
		return observation{kind: "ok"}
	default:
		return observation{"ok", rowsText(e.Rows, strings.Contains(strings.ToLower(e.Text), "order by"))}
	}
}

func rowsText(rows [][]string, ordered bool) string {
	all := bracketed(rows)
	if !ordered {
		slices.Sort(all)
	}
	return cmp.Or(strings.Join(all, " "), "no rows")
}

// rounds splits events into one group per statement: its own event, then those of the waits that
// end before the next statement.
func rounds(events []sessions.Event) [][]sessions.Event {
	var all [][]sessions.Event
	for i := range events {
		if !events[i].Late {
			all = append(all, nil)
		}
		all[len(all)-1] = append(all[len(all)-1], events[i])
	}
	return all
}

// find returns a round's counterpart to an event. Without one, the session is still blocked.
func find(round []sessions.Event, e *sessions.Event) observation {
	for i := range round {
		if round[i].Session == e.Session && round[i].Late == e.Late {
			return observe(&round[i])
		}
	}
	return blocked
}

// firstDifference compares rows, row counts, error codes, the start and end of each wait, and the
// final tables. It returns nil if all are identical.
func firstDifference(server, simulated *sessions.Result) *difference {
	a, b := rounds(server.Events), rounds(simulated.Events)
	for i := range min(len(a), len(b)) {
		for _, e := range slices.Concat(a[i], b[i]) {
			if x, y := find(a[i], &e), find(b[i], &e); x != y && !onlySleeps(e.Text) {
				return statementDifference(i+1, &e, x, y)
			}
		}
	}
	if len(a) != len(b) {
		return &difference{"number of statements run", "the end", count(len(a), "statement"), count(len(b), "statement")}
	}
	for _, t := range server.Final {
		x, y := rowsText(t.Rows, false), "no such table"
		if i := slices.IndexFunc(simulated.Final, func(u sessions.Table) bool { return strings.EqualFold(u.Name, t.Name) }); i >= 0 {
			y = rowsText(simulated.Final[i].Rows, false)
		}
		if x != y {
			return &difference{"final tables", "the end, table " + t.Name, x, y}
		}
	}
	return nil
}

func statementDifference(n int, e *sessions.Event, server, simulated observation) *difference {
	symptom := fmt.Sprintf("server %s, simulator %s", server.kind, simulated.kind)
	if server.kind == simulated.kind {
		symptom = "rows"
	}
	where := fmt.Sprintf("step %d", n)
	if e.Late {
		symptom, where = "after a wait: "+symptom, where+", after a wait"
	}
	return &difference{symptom, fmt.Sprintf("%s, %s: %s", where, e.Session, e.Text), server.String(), simulated.String()}
}
