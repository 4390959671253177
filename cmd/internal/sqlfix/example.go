package sqlfix

import (
	"slices"

	"interleave/course/sessions"
	"interleave/internal/base/layout"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/execmode"
	"interleave/workloads/pgbench"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqltext"
)

// maxInterleavings limits the interleavings of two scripts that --fixes tries.
const maxInterleavings = 1000

// conflictText shows two executions of the scripts that conflict, or returns "" if none is found.
func conflictText(r *spec.Run, w *pgbench.Workload) string {
	p := txnproto.MustProtocol(r.Protocol)
	pinned := withSelectedServer(*r)
	params, err := pinned.Design().Params()
	if err != nil || execmode.Of(p).NeedsAccessSet() {
		return ""
	}
	for _, example := range w.Examples(r.Protocol) {
		s, err := sessions.Parse("two transactions", example.Text)
		if err != nil {
			continue
		}
		s.AssumePlans = true // Skip the checks of query plans: the example's tables have only some of the rows.
		search := conflictSearch{script: s, assumed: example.Assumed, protocol: p, params: params, dialect: sql.DialectOf(p.Name)}
		if worst := search.worst(); worst != nil {
			var steps layout.Styled
			_ = worst.WriteText(&steps, s) // Writing to memory cannot fail.
			return "Conflicting transactions:\n\n" + steps.String() + "\n"
		}
	}
	return ""
}

// conflictSearch looks for a harmful interleaving of an example.
type conflictSearch struct {
	script   *sessions.Script
	assumed  map[int][][]sql.Value
	protocol *txnproto.Protocol
	params   txnproto.Params
	dialect  *sql.Dialect
	rollback int // index of the first session's extra ROLLBACK step
}

// worst returns the most harmful interleaving, or nil if there is none.
func (c *conflictSearch) worst() *sessions.Result {
	s := c.script
	orders, err := s.AllOrders()
	if err != nil {
		return nil // There are too many interleavings.
	}
	c.rollback = len(s.Steps)
	for i := range s.Sessions {
		s.Steps = append(s.Steps, sessions.Step{Session: i, Text: []sql.Source{{Text: "rollback"}}})
	}
	// An error in the serial order is not caused by concurrency.
	serial, err := c.run(orders[0])
	if err != nil || !serial.Impossible && slices.ContainsFunc(serial.Events, func(e sessions.Event) bool { return e.Error != "" }) {
		return nil
	}
	worst, err := s.Worst(layout.Sampled(orders, maxInterleavings), c.run)
	if err != nil || worst == nil || worst.Mistake() != nil {
		return nil
	}
	if initial, err := c.run(nil); err == nil {
		worst.Final = abridgeTables(worst.Final, initial.Final)
	}
	return worst
}

// run executes an interleaving as the scripts would: a session rolls back at its first error. The result is
// marked impossible if a statement returned rows that would have made its script continue differently.
func (c *conflictSearch) run(order []int) (*sessions.Result, error) {
	r, err := c.script.Run(c.protocol, c.params, c.dialect, order)
	if err != nil {
		return nil, err
	}
	pending := slices.Clone(order)
	for _, e := range r.Events {
		own := func(step int) bool { return c.script.Sessions[c.script.Steps[step].Session].Name == e.Session }
		at := slices.IndexFunc(pending, own)
		if e.Waits || at < 0 {
			continue
		}
		step := pending[at]
		pending = slices.Delete(pending, at, at+1)
		if e.Error == "" {
			r.Impossible = r.Impossible || !c.continuesAsRecorded(step, &e)
		} else if shorter := c.abandon(order, step, slices.Contains(r.Open, e.Session)); !slices.Equal(shorter, order) {
			return c.run(shorter)
		}
	}
	return r, nil
}

// abandon returns order with a ROLLBACK in place of the steps that follow the failed step in the same session.
func (c *conflictSearch) abandon(order []int, failed int, leftOpen bool) []int {
	session := c.script.Steps[failed].Session
	later := func(step int) bool { return step > failed && c.script.Steps[step].Session == session }
	at := slices.IndexFunc(order, later)
	if at < 0 {
		if !leftOpen || failed >= c.rollback {
			return order
		}
		at = slices.Index(order, failed) + 1
	}
	return slices.Insert(slices.DeleteFunc(slices.Clone(order), later), at, c.rollback+session)
}

// continuesAsRecorded reports whether a step returned the rows that the example's later statements
// assume.
func (c *conflictSearch) continuesAsRecorded(step int, e *sessions.Event) bool {
	if rows, ok := c.assumed[step]; ok {
		return slices.EqualFunc(rows, e.Rows, func(want []sql.Value, got []string) bool {
			return slices.EqualFunc(want, got, func(v sql.Value, text string) bool { return c.dialect.Text(v) == text })
		})
	}
	_, _, gset := sqltext.Cut(e.Text, `\gset`)
	return !gset || len(e.Rows) == 1
}

// abridgeTables omits unchanged tables, and the unchanged rows of long ones.
func abridgeTables(final, initial []sessions.Table) (shown []sessions.Table) {
	const shortTable = 5
	for i, t := range final {
		changed := slices.DeleteFunc(slices.Clone(t.Rows), func(row []string) bool {
			return slices.ContainsFunc(initial[i].Rows, func(old []string) bool { return slices.Equal(old, row) })
		})
		if len(changed) == 0 && len(t.Rows) == len(initial[i].Rows) {
			continue
		}
		if len(t.Rows) > shortTable && len(changed) > 0 {
			t.Rows = changed
		}
		shown = append(shown, t)
	}
	return shown
}
