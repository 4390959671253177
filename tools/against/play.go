package main

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/course/sessions"
	here "interleave/workloads/sql"
)

const (
	// settled is after how long without an answer a statement is taken to wait, where the system
	// cannot be asked.
	settled = 400 * time.Millisecond
	// patience is how long answers may take: longer than the search for deadlocks.
	patience = 5 * time.Second
)

// conn is a session on the real system.
type conn struct {
	name    string
	c       *sql.Conn
	id      int64
	busy    bool
	closed  bool
	waits   bool
	event   int
	pending []string // the rest of its step
}

// play carries out the steps in one order, as package sessions does here.
func (s *system) play(ctx context.Context, source string, given map[string]string, script *sessions.Script, order []int) (*sessions.Result, error) {
	var names []string
	for _, x := range script.Sessions {
		names = append(names, x.Name)
	}
	return s.withSessions(ctx, source, given, statements(script.Setup), names, func(r *game) error {
		for i, x := range script.Sessions {
			for _, text := range x.Setup {
				if err := r.step(ctx, r.conns[i], []string{text.Text}); err != nil {
					return err
				}
			}
		}
		for _, at := range order {
			step := &script.Steps[at]
			if err := r.step(ctx, r.conns[step.Session], statements(step.Text)); err != nil || r.out.Impossible {
				return err
			}
		}
		return nil
	})
}

// playSchedule always runs the first remaining step whose session is not blocked, and returns the
// resulting order. The simulator has no influence on it.
func (s *system) playSchedule(ctx context.Context, source string, given map[string]string, c schedule) (schedule, *sessions.Result, error) {
	names := c.sessions()
	played, left := schedule{setup: c.setup}, slices.Clone(c.steps)
	result, err := s.withSessions(ctx, source, given, c.setup, names, func(r *game) error {
		connOf := func(x step) *conn { return r.conns[slices.Index(names, x.session)] }
		ready := func(x step) bool { return !connOf(x).busy }
		for len(left) > 0 {
			if r.take(ctx, patience, func() bool { return slices.ContainsFunc(left, ready) }) { // a deadlock was resolved
				if err := r.settle(ctx); err != nil {
					return err
				}
			}
			i := slices.IndexFunc(left, ready)
			if n := len(played.steps); n > 0 && onlySleeps(played.steps[n-1].text) { // makes the simulator finish the sleep too
				i = max(i, slices.IndexFunc(left, func(x step) bool { return x.session == played.steps[n-1].session }))
			}
			if i < 0 {
				return fmt.Errorf("session %s is still blocked after %v: want every transaction to end", left[0].session, patience)
			}
			if err := r.step(ctx, connOf(left[i]), []string{left[i].text}); err != nil {
				return err
			}
			played.steps = append(played.steps, left[i])
			left = slices.Delete(left, i, i+1)
		}
		return nil
	})
	return played, result, err
}

func statements(sources []here.Source) []string {
	var all []string
	for _, x := range sources {
		all = append(all, x.Text)
	}
	return all
}

// withSessions runs the setup, opens the named sessions, calls body and reads the final tables.
func (s *system) withSessions(ctx context.Context, source string, given map[string]string, setup, names []string, body func(*game) error) (_ *sessions.Result, err error) {
	db, done, err := s.sharedDatabase(source)
	if err != nil {
		return nil, err
	}
	defer done()
	control, err := s.open(ctx, db, given)
	if err != nil {
		return nil, err
	}
	defer s.release(control)
	tables := tableNames(setup)
	defer func() { err = cmp.Or(err, dropTables(ctx, control.c, tables)) }()
	for _, text := range setup {
		if _, err := control.c.ExecContext(ctx, s.texts.Replace(text)); err != nil {
			return nil, fmt.Errorf("%s: %w", text, err)
		}
	}
	r := &game{system: s, control: control.c, out: &sessions.Result{}, answers: make(chan answer, len(names)), silence: patience}
	if given["busy_timeout"] != "" {
		r.silence = settled
	}
	defer r.close()
	for _, name := range names {
		c, err := s.open(ctx, db, given)
		if err != nil {
			return nil, err
		}
		c.name = name
		r.conns = append(r.conns, c)
	}
	if err := body(r); err != nil {
		return nil, err
	}
	r.take(ctx, patience, func() bool { return !r.busy() })
	r.close()
	for _, t := range tables {
		e := ask(ctx, control.c, "select * from "+t, s.code)
		r.out.Final = append(r.out.Final, sessions.Table{Name: unquoted(t), Rows: e.Rows})
	}
	return r.out, nil
}

// answer is the result of a session's statement.
type answer struct {
	from *conn
	sessions.Event
}

// game is an order under way on the real system.
type game struct {
	*system
	control *sql.Conn
	conns   []*conn
	out     *sessions.Result
	answers chan answer
	// silence is how long a statement may take before it counts as blocked, if waiters is nil.
	silence time.Duration
}

// step types statements, and waits until all are answered or wait.
func (r *game) step(ctx context.Context, c *conn, texts []string) error {
	if c.busy {
		r.take(ctx, patience, func() bool { return !c.busy && len(c.pending) == 0 })
		if c.busy {
			r.out.Impossible = true
			return nil
		}
		if err := r.settle(ctx); err != nil { // what this answer sets going comes first
			return err
		}
	}
	c.pending = texts
	r.next(ctx, c)
	if onlySleeps(texts[0]) {
		r.take(ctx, patience, func() bool { return !c.busy })
	}
	if err := r.settle(ctx); err != nil {
		return err
	}
	for _, x := range r.conns {
		if x.busy && !x.waits {
			x.waits = true
			r.out.Events[x.event].Waits = true
		}
	}
	return nil
}

// next sends the next statement of a step.
func (r *game) next(ctx context.Context, c *conn) {
	text := c.pending[0]
	c.pending = c.pending[1:]
	c.busy, c.waits, c.event = true, false, len(r.out.Events)
	r.out.Events = append(r.out.Events, sessions.Event{Session: c.name, Text: text})
	if strings.Contains(strings.ToLower(text), "busy_timeout") {
		r.silence = settled
	}
	go func() { r.answers <- answer{c, ask(ctx, c.c, text, r.code)} }()
}

func (r *game) busy() bool {
	return slices.ContainsFunc(r.conns, func(c *conn) bool { return c.busy })
}

// settle returns when every unanswered statement waits for a lock. It must see that twice in a row,
// because InnoDB lists a wait before it checks it for a deadlock.
func (r *game) settle(ctx context.Context) error {
	idle := func() bool { return !r.busy() }
	if r.waiters == nil {
		r.take(ctx, r.silence, idle)
		return nil
	}
	for seen, until := 0, time.Now().Add(patience); seen < 2 && r.busy() && time.Now().Before(until); {
		if r.take(ctx, r.every, idle) {
			seen = 0 // the finished statement may have released locks
			continue
		}
		waiters, err := r.waiters(ctx, r.control)
		if err != nil {
			return err
		}
		seen++
		if slices.ContainsFunc(r.conns, func(c *conn) bool { return c.busy && !slices.Contains(waiters, c.id) }) {
			seen = 0
		}
	}
	return nil
}

// take records answers until done, for at most d, and reports whether there were any.
func (r *game) take(ctx context.Context, d time.Duration, done func() bool) (some bool) {
	for timeout := time.After(d); !done(); some = true {
		select {
		case a := <-r.answers:
			r.record(ctx, a.from, &a.Event)
		case <-timeout:
			return some
		}
	}
	return some
}

func (r *game) record(ctx context.Context, c *conn, a *sessions.Event) {
	c.busy = false
	if c.waits {
		r.out.Events = append(r.out.Events, sessions.Event{Session: c.name, Text: r.out.Events[c.event].Text, Late: true})
		c.event = len(r.out.Events) - 1
	}
	e := &r.out.Events[c.event]
	e.Rows, e.Columns, e.Tag, e.Code, e.Error = a.Rows, a.Columns, a.Tag, a.Code, a.Error
	if len(c.pending) > 0 {
		r.next(ctx, c)
	}
}

// close ends the sessions, and their transactions with them.
func (r *game) close() {
	for until := time.Now().Add(patience); r.busy() && time.Now().Before(until); { // the idle ones hold them up
		for _, c := range r.conns {
			if !c.busy {
				r.release(c)
			}
		}
		r.take(context.Background(), 10*time.Millisecond, func() bool { return !r.busy() })
	}
	for _, c := range r.conns {
		r.release(c)
	}
	r.conns = nil
}
