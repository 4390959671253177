package tracefmt

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
)

// Statement returns the result of an SQL statement's step in one printable line. It is empty if the statement has
// succeeded and has nothing to report.
func Statement(s *trace.Step, sessions trace.Names) string {
	switch {
	case s.Decision == trace.Blocked:
		return Wait(sessions.Of(s.Reason.Txns(false)), string(s.Reason.Item))
	case s.Reply != nil:
		return Reply(s.Op.Text, s.Reply)
	default:
		return ""
	}
}

// Wait describes a statement that is blocked by some sessions on a row. Either may be unknown.
func Wait(blockers []string, row string) string {
	if len(blockers) == 0 {
		return "waits"
	}
	text := "waits for " + strings.Join(slices.Compact(slices.Sorted(slices.Values(blockers))), " and ")
	if row != "" {
		text += " on " + row
	}
	return text
}

// Reply describes the reply to a statement.
func Reply(statement string, r *trace.Reply) string {
	switch {
	case r.Error != "":
		return fmt.Sprintf("ERROR %s: %s", r.Code, input.Printable(r.Error))
	case r.Columns != nil:
		return Rows(r.Columns, r.Rows)
	case r.Tag == "ROLLBACK" && !strings.HasPrefix(strings.ToLower(strings.TrimSpace(statement)), "rollback"):
		return "rolled back"
	case strings.HasPrefix(r.Tag, "UPDATE "), strings.HasPrefix(r.Tag, "DELETE "), strings.HasPrefix(r.Tag, "INSERT "):
		n := r.Tag[strings.LastIndexByte(r.Tag, ' ')+1:]
		if n == "1" {
			return "1 row"
		}
		return n + " rows"
	default:
		return ""
	}
}

// MaxRows is the number of rows that one line of text shows of a table.
const MaxRows = 12

// Rows returns the rows in one line with their column names: "id = 1, v = 2" for one row,
// "id = 1, 2" for one column, and otherwise "(id, v) = (1, 2), (2, 5)".
func Rows(columns []string, rows [][]string) string {
	if len(rows) == 0 {
		return "no rows"
	}
	const equals = layout.NoBreak + "=" + layout.NoBreak
	var parts []string
	if len(rows) == 1 && len(rows[0]) == len(columns) {
		for i, v := range rows[0] {
			parts = append(parts, input.Printable(columns[i])+equals+input.Printable(v))
		}
		return strings.Join(parts, ", ")
	}
	for _, row := range rows[:min(len(rows), MaxRows)] {
		parts = append(parts, tuple(row))
	}
	if len(rows) > MaxRows {
		parts = append(parts, fmt.Sprintf("… (%d rows)", len(rows)))
	}
	return tuple(columns) + " = " + strings.Join(parts, ", ")
}

// tuple formats a row. A short one is not broken across lines.
func tuple(values []string) string {
	const short = 24
	text := input.Printable(strings.Join(values, ", "))
	if layout.Width(text) <= short {
		text = strings.ReplaceAll(text, " ", layout.NoBreak)
	}
	if len(values) == 1 {
		return text
	}
	return "(" + text + ")"
}
