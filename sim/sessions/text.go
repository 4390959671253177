package sessions

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/input"
	"interleave/internal/layout"
)

// answerAt is the column in which answers stand that have room beside their statement.
const answerAt = 46

// Text tells what happened, and what is there in the end.
func (r *Result) Text(s *Script) string {
	t := &layout.Text{}
	t.Line("")
	for _, x := range r.Open {
		t.Wrap("", x+" has not ended its transaction: it is rolled back.")
	}
	for _, f := range r.Final {
		t.Wrap("In the end  ", input.Printable(f.Name+": "+f.text()))
	}
	t.Wrap("            ", r.verdict())
	for _, n := range r.Notes {
		t.Wrap("note: ", n)
	}
	return r.Story(s) + t.String()
}

// Story tells what happened, a line for each statement with its answer.
func (r *Result) Story(s *Script) string {
	t := &text{}
	for _, x := range s.Sessions {
		t.names = max(t.names, layout.Width(x.Name)+2)
	}
	for i := range r.Events {
		e := &r.Events[i]
		statement := oneLine(e.Text)
		if e.Late {
			statement = "… goes on"
		}
		t.line(e.Session, input.Printable(statement), input.Printable(e.answer()))
	}
	if r.Impossible {
		t.Line("This order ends here: the next statement is of a session that still waits.")
	}
	return t.String()
}

// oneLine is a statement without the breaks that its file has.
func oneLine(s string) string { return strings.Join(strings.Fields(s), " ") }

// text is a report under way.
type text struct {
	layout.Text
	names int // how wide the column of names is
}

// line sets an answer beside its statement or, where both are too long for that, below.
func (t *text) line(name, statement, answer string) {
	lead := layout.Pad(name, t.names)
	one := layout.Pad(lead+statement+" ", answerAt)
	if layout.Width(one) == answerAt && layout.Width(answer) <= layout.ScreenWidth-answerAt {
		t.Line(one + answer)
		return
	}
	t.Wrap(lead, statement)
	if answer != "" {
		t.Wrap(strings.Repeat(" ", t.names+2), answer)
	}
}

// answer is an answer in one line.
func (e *Event) answer() string {
	switch {
	case e.Waits && len(e.For) > 0 && e.Over == "":
		return "waits for " + strings.Join(unique(e.For), " and ")
	case e.Waits && len(e.For) > 0:
		return fmt.Sprintf("waits for %s, over %s", strings.Join(unique(e.For), " and "), e.Over)
	case e.Waits:
		return "waits"
	case e.Error != "":
		return fmt.Sprintf("ERROR %s: %s", e.Code, e.Error)
	case e.Columns != nil:
		t := Table{Columns: e.Columns, Rows: e.Rows}
		return t.text()
	case e.Tag == "ROLLBACK" && !strings.HasPrefix(strings.ToLower(strings.TrimSpace(e.Text)), "rollback"):
		return "rolled back"
	case strings.HasPrefix(e.Tag, "UPDATE "), strings.HasPrefix(e.Tag, "DELETE "), strings.HasPrefix(e.Tag, "INSERT "):
		n := e.Tag[strings.LastIndexByte(e.Tag, ' ')+1:]
		if n == "1" {
			return "1 row"
		}
		return n + " rows"
	default:
		return ""
	}
}

func unique(names []string) []string {
	names = slices.Clone(names)
	slices.Sort(names)
	return slices.Compact(names)
}

// mostRows is how many rows of a table are shown.
const mostRows = 12

// text is a table in one line: the value alone where there is one, else rows in brackets.
func (t *Table) text() string {
	switch {
	case len(t.Rows) == 0:
		return "no row"
	case len(t.Rows) == 1 && len(t.Columns) == 1:
		return t.Columns[0] + " = " + t.Rows[0][0]
	}
	var rows []string
	for i, row := range t.Rows {
		if i == mostRows {
			rows = append(rows, fmt.Sprintf("… %d rows in all", len(t.Rows)))
			break
		}
		rows = append(rows, "("+strings.Join(row, ", ")+")")
	}
	return strings.Join(rows, " ")
}

// verdict says which isolation was kept, and what no serial order would have allowed.
func (r *Result) verdict() string {
	found := unique(r.Anomalies)
	switch {
	case !r.Kept:
		return fmt.Sprintf("NOT KEPT: %s promises %s, and there is %s\n", r.Protocol, r.Promised, strings.Join(found, ", "))
	case len(found) == 0:
		return "as if they had come one after another"
	}
	text := fmt.Sprintf("%s, which %s allows at this level", strings.Join(found, ", "), r.Protocol)
	if len(r.Lost) > 0 {
		text += ": what " + strings.Join(unique(r.Lost), " and ") + " wrote is overwritten by somebody who had not seen it"
	}
	return text
}

// Outcome is what several orders have in common: how they end.
type Outcome struct {
	Orders int     `json:"orders"`
	First  *Result `json:"first"` // of them
}

// Outcomes groups results by what is there in the end, the errors and the anomalies, the most
// frequent first. impossible is how many orders nobody can type.
func Outcomes(all []*Result) (outcomes []Outcome, impossible int) {
	places := map[string]int{}
	for _, r := range all {
		if r.Impossible {
			impossible++
			continue
		}
		k := r.Summary()
		at, ok := places[k]
		if !ok {
			at = len(outcomes)
			places[k] = at
			outcomes = append(outcomes, Outcome{First: r})
		}
		outcomes[at].Orders++
	}
	slices.SortStableFunc(outcomes, func(a, b Outcome) int { return b.Orders - a.Orders })
	return outcomes, impossible
}

// Summary is how an order ends, in a line.
func (r *Result) Summary() string {
	var parts []string
	for _, t := range r.Final {
		parts = append(parts, t.Name+" "+t.text())
	}
	parts = append(parts, r.failures()...)
	parts = append(parts, unique(r.Anomalies)...)
	return input.Printable(strings.Join(parts, "; "))
}

// Brief says whether a mistake happens, is prevented, or ends in an error.
func (r *Result) Brief() string {
	for i := range r.Events {
		if e := &r.Events[i]; e.Error != "" {
			return "error " + e.Code
		}
	}
	if len(r.Anomalies) > 0 {
		return "happens"
	}
	return "prevented"
}

// mistakes are the codes of statements that no state of the tables would make right.
var mistakes = []string{"42601", "42703", "42P01", "1064", "1054", "1146"}

// Mistake is the first statement that is wrong in itself, by its words or names; nil: there is none.
func (r *Result) Mistake() *Event {
	for i := range r.Events {
		if e := &r.Events[i]; slices.Contains(mistakes, e.Code) {
			return e
		}
	}
	return nil
}

// Waited says who had to wait for whom: "B waits for A".
func (r *Result) Waited() []string {
	var all []string
	for i := range r.Events {
		if e := &r.Events[i]; e.Waits && len(e.For) > 0 {
			all = append(all, e.Session+" waits for "+strings.Join(unique(e.For), " and "))
		}
	}
	return unique(all)
}

// Saw lists what the queries of a session have found, in their order.
func (r *Result) Saw(session string) string {
	var all []string
	for i := range r.Events {
		if e := &r.Events[i]; e.Session == session && e.Columns != nil && !e.Waits && e.Error == "" {
			t := Table{Columns: e.Columns, Rows: e.Rows}
			text := t.text()
			if len(e.Rows) == 1 && len(e.Columns) == 1 {
				text = e.Rows[0][0]
			}
			all = append(all, text)
		}
	}
	return session + " sees " + input.Printable(strings.Join(all, ", then "))
}

// failures are the first errors of the sessions' transactions, in order of their codes.
func (r *Result) failures() []string {
	var codes []string
	for i := range r.Events {
		if e := &r.Events[i]; e.Error != "" && e.Code != "25P02" {
			codes = append(codes, fmt.Sprintf("error %s for %s", e.Code, e.Session))
		}
	}
	slices.Sort(codes)
	return codes
}

// OutcomesText is a table of how the orders end.
func OutcomesText(all []*Result) string {
	t := &layout.Text{}
	outcomes, impossible := Outcomes(all)
	for _, o := range outcomes {
		t.Wrap(fmt.Sprintf("%6d  ", o.Orders), o.First.Summary())
	}
	if impossible > 0 {
		t.Wrap(fmt.Sprintf("%6d  ", impossible), "cannot happen: a session would have to type while it waits")
	}
	return t.String()
}

// OrderText is an order in words: the steps' names or, where they have none, who types.
func (s *Script) OrderText(order []int) string {
	var names []string
	for _, at := range order {
		name := s.Steps[at].Name
		if name == "" {
			name = s.Sessions[s.Steps[at].Session].Name
		}
		names = append(names, name)
	}
	return strings.Join(names, " ")
}
