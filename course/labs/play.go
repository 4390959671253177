package labs

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"interleave/course/sessions"
	"interleave/internal/base/input"
	"interleave/reports"
	"interleave/sim/spec"
	"interleave/sim/stepwise"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqltext"
)

// usual is the protocol of cases that name none.
const usual = "postgres"

// Outcome is what has come of a case in a column.
type Outcome struct {
	Case     string `json:"case"`
	Column   string `json:"column,omitempty"`
	Protocol string `json:"protocol"`
	Server   string `json:"server,omitempty"` // that the protocol models, and how to select another
	Text     string `json:"outcome"`          // its format is fixed; the screen uses result
	Measured string `json:"measured,omitempty"`
	Story    string `json:"-"` // what happened, step by step; "" of a run
	Steps    string `json:"-"` // and what was there in the end

	result *result
}

// result is the structured outcome of a case. Only the fields for its kind are set.
type result struct {
	params   map[string]string // protocol parameters that the lab sets
	script   *sessions.Script
	sessions *sessions.Result // nil if the script has several interleavings
	saw      string
	caveats  []string // of the script, or notes on the settings
	schedule *stepwise.Result
	run      *reports.Result
	inputs   string         // settings and SQL scripts of a run
	log      []string       // commit records of a run, if a table needs them
	shown    sessions.Table // result of Case.Show
}

// Play carries out all cases in all columns.
func (l *Lab) Play(ctx context.Context) ([]Outcome, error) {
	return l.PlayWithProgress(ctx, func(float64) {})
}

// PlayWithProgress is like Play, and reports the completed fraction after each case.
func (l *Lab) PlayWithProgress(ctx context.Context, progress func(fraction float64)) ([]Outcome, error) {
	var all []Outcome
	for c, column := range l.variants() {
		o, err := l.play(ctx, c, column)
		if err != nil {
			return nil, l.errorIn(c, err)
		}
		if len(c.Measured) > 0 {
			o.Measured = c.Measured[len(all)%len(l.Columns)]
		}
		all = append(all, *o)
		progress(float64(len(all)) / float64(len(l.Cases)*len(l.Columns)))
	}
	if err := l.checkValues(all); err != nil {
		return nil, fmt.Errorf("lab %s: %s: %w", l.Name, fileName, err)
	}
	return all, nil
}

func (l *Lab) errorIn(c *Case, err error) error {
	return fmt.Errorf("lab %s: %s: %w", l.Name, c.Name, err)
}

func (l *Lab) play(ctx context.Context, c *Case, column *Column) (*Outcome, error) {
	named := spec.ControllerNamed
	if c.Steps == "" && c.Schedule == "" {
		named = spec.ProtocolNamed // a simulation can run a whole system
	}
	p, err := named(c.protocol(column))
	if err != nil {
		return nil, err
	}
	given := c.params(column)
	o := &Outcome{Case: c.Name, Column: column.Name, Protocol: p.Name, result: &result{saw: c.Saw, params: given}}
	params, err := txnproto.NewParams(p.Name, p.Params, given)
	if err != nil {
		return nil, err
	}
	switch {
	case c.Steps != "":
		return o, l.steps(o, c, p, params)
	case c.Schedule != "":
		return o, typed(o, c, given)
	default:
		return o, l.run(ctx, o, c, given)
	}
}

// script reads and parses the SQL sessions of a case.
func (l *Lab) script(c *Case) (s *sessions.Script, source string, err error) {
	f, err := l.files.Open(c.Steps)
	if err != nil {
		return nil, "", err
	}
	defer f.Close()
	text, err := input.Read(c.Steps, f, schedule.MaxText)
	if err != nil {
		return nil, "", err
	}
	s, err = sessions.Parse(c.Steps, string(text))
	return s, string(text), err
}

func (l *Lab) steps(o *Outcome, c *Case, p *txnproto.Protocol, params txnproto.Params) error {
	s, _, err := l.script(c)
	if err != nil {
		return err
	}
	if len(l.Tables) > 0 || l.Predict != nil { // nothing else uses it
		s.FinalQuery = c.Show
	}
	orders := s.Orders
	if len(orders) == 0 {
		if orders, err = s.AllOrders(); err != nil {
			return err
		}
	}
	var all []*sessions.Result
	if c.Saw != "" && !slices.ContainsFunc(s.Sessions, func(x sessions.Session) bool { return x.Name == c.Saw }) {
		return fmt.Errorf("saw: no session %q in %s", c.Saw, c.Steps)
	}
	for _, order := range orders {
		r, err := s.Run(p, params, sql.DialectOf(p.Name), order)
		if err != nil {
			return err
		}
		if err := s.CheckRuns(r, len(orders)); err != nil {
			return err
		}
		if e := r.Mistake(); e != nil {
			return fmt.Errorf("%s: %s: %s", c.Steps, sqltext.Excerpt(e.Text), input.Printable(e.Error))
		}
		if len(orders) > 1 {
			r.Trace = nil // only their outcomes are shown
		}
		all = append(all, r)
	}
	o.Server, o.result.caveats = all[0].Server, sessions.NotesOf(all)
	if len(all) > 1 {
		o.Text, o.Steps = fmt.Sprintf("%d orders", len(all)), sessions.OutcomesText(all)
		return nil
	}
	r := all[0]
	o.result.script, o.result.sessions, o.result.shown = s, r, r.QueryResult
	parts := r.Waited()
	if c.Saw != "" {
		parts = append(parts, r.Saw(c.Saw))
	}
	o.Text = strings.Join(append(parts, r.Summary()), "; ")
	if l.Brief {
		o.Text = r.Brief()
	}
	o.Story, o.Steps = r.Story(s), r.Text(s)
	return nil
}

// typed runs a schedule as textbooks write it.
func typed(o *Outcome, c *Case, given map[string]string) error {
	s, err := schedule.Parse(c.Schedule)
	if err != nil {
		return err
	}
	r, err := stepwise.Run(o.Protocol, given, s, stepwise.Options{})
	if err != nil {
		return err
	}
	o.result.schedule, o.Server = r, r.Server
	var ends []string
	for _, t := range r.Transactions {
		end := fmt.Sprintf("%v %s", t.Txn, t.Outcome)
		if t.Reason != "" {
			end += " (" + t.Reason + ")"
		}
		ends = append(ends, end)
	}
	var waits []string
	for i := range r.Steps {
		if x := &r.Steps[i]; x.Event == stepwise.StepWaits && len(x.For) > 0 {
			waits = append(waits, fmt.Sprintf("%v waits for %s", x.Txn, joinTxns(x.For)))
		}
	}
	o.Text, o.Steps = strings.Join(append(waits, strings.Join(ends, ", ")), "; "), r.Report()
	return nil
}

func joinTxns(txns []schedule.Txn) string {
	var all []string
	for _, t := range txns {
		all = append(all, t.String())
	}
	return strings.Join(all, " and ")
}
