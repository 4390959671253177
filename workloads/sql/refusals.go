package sql

import (
	"errors"
	"fmt"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/txnproto"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/frontend"
	"interleave/workloads/sql/sqltext"
)

// Refusals collects the unsupported features of a schema and its scripts, so that one error reports them all. A
// refusal is the error for one such feature. After the first refusal, other kinds of errors are dropped, because they
// may be mere consequences of the refused statement. The zero value is empty.
type Refusals struct {
	// Indent, if set, returns how many characters precede a statement on its first line.
	Indent func(Source) int

	all     []locatedRefusal
	skipped bool // Exec has left statements unchecked.
}

// enoughRefusals is the number of refusals after which Exec skips the rest of a file, since an error lists far fewer.
const enoughRefusals = 1000

type locatedRefusal struct {
	file         string
	line, column int
	err          *Error
	explained    error
}

// Len returns the number of refusals so far.
func (r *Refusals) Len() int { return len(r.all) }

// add records the refusals of the statement that d has last prepared, including err if err is a refusal. It reports
// whether there were any.
func (r *Refusals) add(d *frontend.Database, file string, t Source, err *Error) bool {
	found := d.Refusals(err)
	for _, e := range found {
		r.Add(file, t, e)
	}
	return len(found) > 0
}

// Add records a refusal of a statement or command.
func (r *Refusals) Add(file string, t Source, e *Error) {
	indent := 0
	if r.Indent != nil {
		indent = r.Indent(t)
	}
	t.Text = strings.Repeat(" ", indent) + t.Text
	moved := *e
	if e.At >= 0 || r.Indent != nil && e.Code == NotSupported {
		moved.At = max(e.At, 0) + indent
	}
	line, column := diag.Position(&t, max(moved.At, indent))
	r.all = append(r.all, locatedRefusal{file, line, column, &moved, t.Explain(file, &moved)})
}

// Exec is like Database.Exec, but records each refusal in r and continues. It returns the results of the statements
// up to the first refusal. It returns an error only if that error occurs before any refusal.
func (r *Refusals) Exec(d *Database, file string, t Source, variable func(string) (Value, bool)) ([]Answer, error) {
	db := d.engine()
	setup := db.BeginSetup(t.Text)
	defer setup.End()
	parts, err := sqltext.Split(t.Text, max(t.Line, 1), nil)
	if err != nil {
		return nil, r.Unless(fmt.Errorf("%s:%w", file, err))
	}
	var all []Answer
	for _, p := range sqltext.Expand(parts) {
		if r.Len() >= enoughRefusals {
			r.skipped = true
			break
		}
		part := Source(p)
		a, ran := setup.Run(part, variable)
		if ran && r.Len() == 0 {
			all = append(all, a)
		}
		switch failure := a.Err; {
		case failure != nil && (failure.Code == LimitExceeded || len(db.Refusals(failure)) == 0 && r.Len() == 0):
			return all, r.Unless(part.Explain(file, failure))
		case r.add(db, file, part, failure):
			db.NoteRefused(part)
		case failure != nil && diag.CauseOf(failure) == diag.Unparsed: // an earlier refusal cannot cause a syntax error
			r.Add(file, part, failure)
		}
	}
	if setup.InTransaction() {
		return all, r.Unless(errors.New(file + ": the last transaction is not committed"))
	}
	return all, nil
}

// Prepare compiles a statement for a session of the given dialect, and records its unsupported features in r. s is
// nil if the statement could not be prepared. In that case err is set, unless the cause was an unsupported feature.
func (r *Refusals) Prepare(d *Database, dialect *Dialect, file string, t Source) (s *Statement, err *Error) {
	s, err = d.engine().PrepareFor(dialect.implementation(), t)
	if r.add(d.engine(), file, t, err) {
		err = nil
	}
	return s, err
}

// Check records the unsupported features that Session.Ask would report for a statement, but does not run it. It
// returns the prepared statement, or nil if it cannot be prepared. Errors that a real server would also raise are not
// recorded; they appear when the statement runs.
func (r *Refusals) Check(d *Database, p *txnproto.Protocol, dialect *Dialect, file string, t Source) *Statement {
	s, err := r.Prepare(d, dialect, file, t)
	if err := d.engine().SessionError(t, s, err, dialect.implementation(), p, serverOf(p)); err != nil && diag.IsRefusal(err) {
		r.Add(file, t, err)
	}
	return s
}

// Unless returns err if nothing has been refused, and otherwise nil.
func (r *Refusals) Unless(err error) error {
	if r.Len() > 0 {
		return nil
	}
	return err
}

// Err returns nil if nothing was refused. For a single refusal, it returns that error with its position. For several,
// it returns r, which lists them all.
func (r *Refusals) Err() error {
	switch len(r.all) {
	case 0:
		return nil
	case 1:
		return r.all[0].explained
	default:
		return r
	}
}

// Unwrap returns the first refusal with its position.
func (r *Refusals) Unwrap() error {
	if len(r.all) == 0 {
		return nil
	}
	return r.all[0].explained
}

// Error lists each feature once, with its positions, in lines that fit a terminal.
func (r *Refusals) Error() string {
	const maxFeatures, maxPlaces = 100, 12
	var features []string
	places := map[string][]locatedRefusal{}
	for _, p := range r.all {
		feature := strings.TrimSuffix(strings.TrimSuffix(p.err.Text, diag.RefusalSuffix), ",")
		if places[feature] == nil {
			features = append(features, feature)
		}
		places[feature] = append(places[feature], p)
	}
	text := fmt.Sprintf("%d unsupported features (see docs/reference/sql.md):", len(features))
	if len(features) == 1 {
		text = "1 unsupported feature (see docs/reference/sql.md):"
	}
	for _, feature := range features[:min(len(features), maxFeatures)] {
		var words []string
		all := places[feature]
		for i, p := range all[:min(len(all), maxPlaces)] {
			word := fmt.Sprintf("%d:%d,", p.line, p.column)
			if i == 0 || p.file != all[i-1].file {
				word = input.Printable(p.file) + ":" + word
			}
			words = append(words, word)
		}
		if len(all) > maxPlaces {
			words = append(words, fmt.Sprintf("and %d more", len(all)-maxPlaces))
		}
		text += wrapWords("  ", strings.Fields(input.Printable(feature))) + strings.TrimSuffix(wrapWords("      ", words), ",")
	}
	if len(features) > maxFeatures {
		text += fmt.Sprintf("\n  and %d more", len(features)-maxFeatures)
	}
	if r.skipped {
		text += "\n  The remaining statements were not checked."
	}
	return text
}

// wrapWords starts a new line, and wraps words at 80 columns.
func wrapWords(indent string, words []string) string {
	return "\n" + strings.Join(layout.Fill(indent, indent, words, layout.ScreenWidth), "\n")
}
