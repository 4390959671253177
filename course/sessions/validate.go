package sessions

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"interleave/internal/base/message"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqltext"
)

// load runs the setup and checks the sessions' statements. Its error lists all unsupported features.
func (r *run) load() error {
	refused := &sql.Refusals{Indent: r.script.indent}
	r.db.SetDialect(r.dialect)
	r.db.SetStart(r.script.StartTime)
	for _, x := range r.script.Setup {
		if _, err := refused.Exec(&r.db, r.script.File, x, nil); err != nil {
			return err
		}
		if r.db.InitialRows() > maxRows {
			return cmp.Or(refused.Err(), fmt.Errorf("%s:%d: the setup exceeds the limit of %d rows and index entries", r.script.File, x.Line, maxRows))
		}
	}
	if err := r.db.FinishSchema(r.dialect); err != nil && refused.Len() == 0 {
		return fmt.Errorf("%s: %w", r.script.File, err)
	}
	r.db.ReadDumpHeader(r.script.source)
	return r.validate(refused)
}

// validate refuses the unsupported statements, even if no interleaving reaches them, and collects
// the caveats of the others.
func (r *run) validate(refused *sql.Refusals) error {
	var all []sql.Source
	for _, x := range r.script.Sessions {
		all = append(all, x.Setup...)
	}
	for _, step := range r.script.Steps {
		all = append(all, step.Text...)
	}
	slices.SortStableFunc(all, func(a, b sql.Source) int { return cmp.Compare(a.Line, b.Line) })
	for _, text := range all {
		s := refused.Check(&r.db, r.protocol, r.dialect, r.script.File, withoutGset(text))
		if s == nil {
			continue
		}
		for _, note := range message.Strings(r.dialect.Lacks(s)) {
			if !slices.Contains(r.result.Notes, note) {
				r.result.Notes = append(r.result.Notes, note)
			}
		}
	}
	return refused.Err()
}

// isRefusal reports whether an error is the simulator's own, and not one that a server would raise.
func isRefusal(e *sql.Error) bool {
	return e != nil && (e.Code == sql.LimitExceeded || e.Code == sql.TooLarge ||
		e.Code == sql.NotSupported && !sqltext.IsServerMessage(e.Text))
}

// indent returns how many characters precede a statement on its first line, such as a label.
func (s *Script) indent(statement sql.Source) int {
	if statement.Line >= 1 && statement.Line <= len(s.sourceLines) {
		first, _, _ := strings.Cut(sqltext.Plain(statement.Text), "\n")
		if before, _, ok := strings.Cut(sqltext.Plain(s.sourceLines[statement.Line-1]), first); ok {
			return utf8.RuneCountInString(before)
		}
	}
	return 0
}

// locate adds the file, line and column to an error.
func (s *Script) locate(statement sql.Source, e *sql.Error) error {
	if e.At < 0 && e.Code != sql.NotSupported {
		return statement.Explain(s.File, e)
	}
	indent := s.indent(statement)
	moved := *e
	moved.At = max(e.At, 0) + indent
	statement.Text = strings.Repeat(" ", indent) + statement.Text
	return statement.Explain(s.File, &moved)
}
