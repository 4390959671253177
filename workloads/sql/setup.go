package sql

import "interleave/sim/rng"

// setupSession runs the statements of one schema file on the initial rows.
type setupSession struct {
	db      *frontDatabase
	session execSession
}

// beginSetup starts loading a file with the given text. The caller must call end.
func (d *frontDatabase) beginSetup(text string) *setupSession {
	d.execs++
	d.declared.loading = true
	d.ReadDumpHeader(text)
	random := rng.StreamOf(0, d.execs)
	return &setupSession{db: d, session: d.NewSession(&random)}
}

// run prepares and runs one statement. If it cannot be prepared, ran is false and the answer has only the
// error. An error does not abort the transaction, so that later statements can report their refusals.
func (s *setupSession) run(t Source, variable func(string) (Value, bool)) (a Answer, ran bool) {
	d := s.db
	st, err := d.prepareSetup(t)
	if err != nil {
		return Answer{Err: err}, false
	}
	a = s.session.Run(&d.rows, st, variable)
	d.log.keepSchemaDeviations()
	if a.Ends != GoesOn {
		d.rows.End(a.Ends == Commit)
	}
	s.session.clearFailure()
	return a, true
}

// inTransaction reports whether a transaction block is open.
func (s *setupSession) inTransaction() bool { return s.session.Open() }

// end finishes loading the file.
func (s *setupSession) end() { s.db.declared.loading = false }
