package main

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"interleave/course/labs"
	"interleave/internal/kernel/rng"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads/pgbench"
	here "interleave/workloads/sql"
)

// repeats is how often a run is repeated on each side.
const repeats = 10

// load is what has come of several runs: the answers to the case's query, and the share of attempts
// that failed.
type load struct {
	answers     []string
	least, most float64
}

func (l *load) add(answer string, failed, done int) {
	share := float64(failed) / float64(max(1, failed+done))
	if len(l.answers) == 0 {
		l.least, l.most = share, share
	}
	l.answers = append(l.answers, answer)
	l.least, l.most = min(l.least, share), max(l.most, share)
}

// one is the answer of all runs, "" when it varies.
func (l *load) one() string {
	for _, a := range l.answers {
		if a != l.answers[0] {
			return ""
		}
	}
	return l.answers[0]
}

func (l *load) String() string {
	answers := l.one()
	if answers == "" {
		answers = "varies, for example " + strings.Join(l.answers[:3], " | ")
	}
	return fmt.Sprintf("%s; abort rate %.0f–%.0f%%", answers, 100*l.least, 100*l.most)
}

// compareLab carries out those cases of a lab that are whole runs, several times on both sides. How
// many attempts fail depends on speeds, which differ, and so does what is lost. Whether anything is
// lost does not: the end is the same in all runs on both sides, or on the real system it varies, and
// here it is none that others of the lab's cases always come to.
func (s *system) compareLab(ctx context.Context, source, folder string, given map[string]string) (marks map[string]int, err error) {
	l, err := labs.Open(folder)
	if err != nil {
		return nil, err
	}
	marks = map[string]int{}
	safe, varied := map[string]bool{}, map[string]string{}
	for i := range l.Cases {
		c := &l.Cases[i]
		if c.Steps != "" || c.Schedule != "" || c.Protocol != "" && c.Protocol != s.protocol {
			continue
		}
		ours, theirs, err := s.loads(ctx, source, l, c, given)
		if f := (*failure)(nil); errors.As(err, &f) && f.code == s.unknown {
			marks["n"]++
			fmt.Printf("n  %s: %s: %s does not support a statement: %s\n", folder, c.Name, s.name, err)
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", c.Name, err)
		}
		mark := "="
		switch {
		case theirs.one() == "":
			varied[c.Name] = ours.one()
		case theirs.one() == ours.one():
			safe[ours.one()] = true
		default:
			mark = "!"
		}
		marks[mark]++
		fmt.Printf("%s  %s: %s\n   simulated  %v\n   real       %v\n", mark, folder, c.Name, ours, theirs)
	}
	for _, name := range slices.Sorted(maps.Keys(varied)) {
		end := varied[name]
		if safe[end] {
			marks["="]--
			marks["!"]++
			fmt.Printf("!  %s: %s: updates are lost only on the real database\n", folder, name)
		}
	}
	return marks, nil
}

// loads runs a case several times on both sides.
func (s *system) loads(ctx context.Context, source string, l *labs.Lab, c *labs.Case, given map[string]string) (ours, theirs *load, err error) {
	ours, theirs = &load{}, &load{}
	config, err := l.Setup(c, s.protocol, given)
	if err != nil {
		return nil, nil, err
	}
	for seed := range uint64(repeats) {
		config.Seed = rng.Seed(seed + 1)
		var w *pgbench.Workload
		var answer string
		var failed error
		res, err := sim.Run(ctx, config, sim.Options{Final: func(of txnproto.Workload, v txnproto.View) {
			w = of.(*pgbench.Workload)
			_, rows, err := w.Ask(c.Show, v)
			answer, failed = table(rows), err
		}})
		if err = cmp.Or(err, failed); err != nil {
			return nil, nil, err
		}
		ours.add(answer, int(res.AbortedAttempts), int(res.Committed))
		if err := s.load(ctx, source, given, w, &config, seed, c.Show, theirs); err != nil {
			return nil, nil, err
		}
	}
	return ours, theirs, nil
}

func table(rows [][]here.Value) string {
	var lines []string
	for _, row := range rows {
		var cells []string
		for _, v := range row {
			cells = append(cells, v.String())
		}
		lines = append(lines, strings.Join(cells, ", "))
	}
	return strings.Join(lines, "; ")
}

// load runs scripts on the real system, by clients that share connections.
func (s *system) load(ctx context.Context, source string, given map[string]string, w *pgbench.Workload, r *spec.Run, seed uint64, show string, out *load) error {
	db, shut, err := s.database(source)
	if err != nil {
		return err
	}
	defer shut()
	control, err := s.open(ctx, db, given)
	if err != nil {
		return err
	}
	defer control.c.Close()
	if err := s.begin(ctx, control.c, w); err != nil {
		return err
	}
	connections := r.Clients
	if r.MPL > 0 {
		connections = min(connections, r.MPL)
	}
	free := make(chan *remote, connections)
	for range connections {
		c, err := s.open(ctx, db, given)
		if err != nil {
			return err
		}
		defer c.c.Close()
		free <- &remote{ctx: ctx, system: s, c: c.c}
	}
	var group sync.WaitGroup
	var m sync.Mutex
	failed, done := 0, 0
	for client := range r.Clients {
		group.Go(func() {
			rand := rng.StreamOf(seed, uint64(client))
			for range max(1, r.PerClient) {
				c := <-free
				n, e := w.Play(c, client, &rand)
				free <- c
				m.Lock()
				if failed += n; e == nil {
					done++
				}
				err = cmp.Or(err, e)
				m.Unlock()
			}
		})
	}
	group.Wait()
	if err != nil {
		return err
	}
	e := ask(ctx, control.c, show, s.code)
	if e.Error != "" {
		return errors.New(e.Error)
	}
	var lines []string
	for _, row := range e.Rows {
		lines = append(lines, strings.Join(row, ", "))
	}
	out.add(strings.Join(lines, "; "), failed, done)
	return nil
}

// begin makes the tables with their rows.
func (s *system) begin(ctx context.Context, c *sql.Conn, w *pgbench.Workload) error {
	create, tables := w.Start()
	for i := len(tables) - 1; i >= 0; i-- {
		if _, err := c.ExecContext(ctx, "drop table if exists "+tables[i].Name); err != nil {
			return err
		}
	}
	for _, x := range create {
		if _, err := c.ExecContext(ctx, s.texts.Replace(x)); err != nil {
			return err
		}
	}
	for _, t := range tables {
		for from := 0; from < len(t.Rows); from += 1000 {
			var rows []string
			for _, row := range t.Rows[from:min(from+1000, len(t.Rows))] {
				var cells []string
				for _, v := range row {
					cells = append(cells, v.Literal())
				}
				rows = append(rows, "("+strings.Join(cells, ", ")+")")
			}
			if _, err := c.ExecContext(ctx, "insert into "+t.Name+" values "+strings.Join(rows, ", ")); err != nil {
				return err
			}
		}
	}
	return nil
}

// remote is a connection that scripts run on. It implements pgbench.Elsewhere.
type remote struct {
	*system
	ctx context.Context
	c   *sql.Conn
}

// failure is an error that the system has answered with.
type failure struct{ code, text string }

func (f *failure) Error() string { return f.text }

// Send implements pgbench.Elsewhere.
func (r *remote) Send(text string) (rows [][]here.Value, again bool, err error) {
	e := ask(r.ctx, r.c, text, r.code)
	if e.Error != "" {
		return nil, strings.Contains(r.system.again, e.Code), &failure{e.Code, e.Error}
	}
	for _, row := range e.Rows {
		var values []here.Value
		for _, v := range row {
			values = append(values, here.ParseValue(v))
		}
		rows = append(rows, values)
	}
	return rows, false, nil
}

// Sleep implements pgbench.Elsewhere.
func (r *remote) Sleep(d time.Duration) { time.Sleep(d) }
