package pgbench

import (
	"errors"
	"fmt"
	"path"
	"strings"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqltext"
)

// New makes a workload of scripts. Errors name the file and line.
//
// The protocol is not known yet, so New uses the first dialect in which the schema and the scripts
// are valid. If there is none, it reports the error of the dialect that read the most.
func New(o Options) (*Workload, error) {
	if err := o.Schema.decode(); err != nil {
		return nil, err
	}
	failed := &loadError{under: map[*sql.Dialect]error{}}
	furthest := -1
	for _, dialect := range []*sql.Dialect{sql.Postgres, sql.InnoDB, sql.SQLite} {
		w := &Workload{options: o, portable: dialect == sql.Postgres}
		read, err := w.load(dialect)
		if err == nil {
			return w, nil
		}
		if failed.under[dialect] = err; read > furthest || read == furthest && needsOtherDialect(failed.error) {
			failed.error, furthest = err, read
		}
		if e, ok := errors.AsType[*sql.Error](err); ok && e.Code == sql.LimitExceeded {
			break
		}
	}
	return nil, failed
}

// needsOtherDialect reports whether err refuses a statement that another dialect's grammar accepts.
func needsOtherDialect(err error) bool {
	e, ok := errors.AsType[*sql.Error](err)
	return ok && e.OtherDialect
}

// loadError is the error of the dialect that read the most.
type loadError struct {
	error
	under map[*sql.Dialect]error
}

func (e *loadError) Unwrap() error { return e.error }

// Under returns the error for a protocol. The dialects differ in what they refuse.
func (e *loadError) Under(protocol string) error {
	refused := func(err error) bool {
		first, ok := errors.AsType[*sql.Error](err)
		return ok && first.Code == sql.NotSupported
	}
	if own := e.under[sql.DialectOf(protocol)]; refused(own) && refused(e.error) {
		return own
	}
	return e.error
}

// RunOn says under which protocol the scripts run. One that is named after a system has its syntax
// and rules. If the scripts are not valid there, the run fails at its first request.
func (w *Workload) RunOn(protocol string) {
	dialect := sql.DialectOf(protocol)
	if dialect == w.dialect {
		return
	}
	loaded := *w
	if _, err := w.load(dialect); err != nil {
		*w = loaded // which its statements refer to
		w.oversized = invalidInDialect{err}
	}
}

// invalidInDialect is an error in scripts that another dialect accepts. Whatever its code, it is a
// refusal of the input, and says nothing about the protocol.
type invalidInDialect struct{ error }

func (e invalidInDialect) Unwrap() []error {
	return []error{&sql.Error{Code: sql.NotSupported, Text: e.Error()}, e.error}
}

// load runs the schema and prepares the scripts, replacing any loaded before. It returns how many
// statements it has read before an error, which lists all unsupported features.
func (w *Workload) load(dialect *sql.Dialect) (read int, err error) {
	o := w.options
	*w = Workload{
		options: o, portable: w.portable, schema: o.Schema, names: &names{}, scale: sql.IntValue(int64(o.Scale)), dialect: dialect,
		builtinStatements: prepareBuiltins(), clients: map[*workloads.Tx]*request{}, sharing: map[txnproto.ClientID]int{},
	}
	for _, name := range given {
		w.names.of(name)
	}
	var refused sql.Refusals
	if read, err = w.loadSchema(&refused); err != nil {
		return read, err
	}
	sum := 0
	for _, f := range o.Scripts {
		s, err := parseScript(f, w.names, &refused, func(t sql.Source) (*sql.Statement, error) {
			st, err := refused.Prepare(&w.db, dialect, f.Name, t)
			if err != nil {
				return nil, refused.Unless(t.Explain(f.Name, err))
			}
			if st != nil && st.SkipsLog != nil {
				refused.Add(f.Name, t, st.SkipsLog)
			}
			if refused.Len() == 0 {
				read++
			}
			return st, nil
		})
		if err = refused.Unless(err); err != nil {
			return read, err
		}
		w.scripts = append(w.scripts, s)
		name := path.Base(f.Name)
		w.Names = append(w.Names, strings.TrimSuffix(name, path.Ext(name)))
		sum += f.Weight
		w.upto = append(w.upto, sum)
	}
	if err := refused.Err(); err != nil {
		return read, err
	}
	w.inspect()
	if sum == 0 {
		return read, errors.New("all script weights are 0: want at least one above 0")
	}
	w.FuncWorkload = workloads.FuncWorkload{
		Names: w.Names, Bytes: o.Bytes, Body: w.run, After: w.after, Holds: w.check,
		Class:       func(_ txnproto.ClientID, _ uint64, s *rng.Stream) txnproto.ClassID { return w.pick(s) },
		ReadOnly:    func(c txnproto.ClassID) bool { return w.scripts[c].onlyRead },
		Level:       w.level,
		DecidesKeys: w.decidesKeys,
	}
	return read, w.prepareHolds(o.Holds)
}

func (w *Workload) loadSchema(refused *sql.Refusals) (read int, err error) {
	w.db.SetDialect(w.dialect)
	w.db.SetStart(w.options.Start)
	answers, err := refused.Exec(&w.db, w.schema.Name, sql.Source{Text: w.schema.Text, Line: 1}, w.constant)
	for i, a := range answers {
		if verb, _, _ := strings.Cut(a.Tag, " "); verb == "CREATE" || verb == "ALTER" {
			w.ddl = append(w.ddl, i)
		}
	}
	if err != nil {
		return len(answers), err
	}
	if err := w.db.FinishSchema(w.dialect); err != nil {
		return len(answers), refused.Unless(fmt.Errorf("%s: %w", w.schema.Name, err))
	}
	return len(answers), nil
}

func (w *Workload) prepareHolds(text string) error {
	if text == "" {
		return nil
	}
	if _, err := sqltext.Split(text, 1, nil); err != nil {
		return fmt.Errorf("invariant: line %w", err)
	}
	q, err := w.db.Prepare(sql.Source{Text: text})
	if err != nil {
		return fmt.Errorf("%s: %w", sqltext.Excerpt(text), err)
	}
	if len(q.Columns) != 1 || !q.OnlyReads() {
		return fmt.Errorf("%q: want a query that returns one boolean", text)
	}
	a := w.db.AskStart(q, w.constant)
	if a.Err != nil && a.Err.Code == sql.LimitExceeded {
		return fmt.Errorf("invariant: %w", a.Err)
	}
	if a.Err == nil && len(a.Rows) == 1 && !a.Rows[0][0].IsNull() && !a.Rows[0][0].IsBool() {
		return fmt.Errorf("%q returns %s: want a query that returns one boolean, such as 'select sum(n) = 10 from t'", text, sqltext.Excerpt(a.Rows[0][0].String()))
	}
	w.holds = q
	return nil
}
