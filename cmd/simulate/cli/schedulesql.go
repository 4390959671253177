package cli

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/sql/sqltext"
	"interleave/sim/sessions"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/workloads/sql"
)

// usualSystem is the protocol under which sessions are shown where none is asked for.
const usualSystem = "postgres"

// sessions runs interleaved SQL sessions.
func (a *app) sessions(f *scheduleFlags, file, text string) error {
	for _, x := range []struct {
		flag  string
		given bool
	}{
		{"classify", f.classify},
		{"retry", f.retry},
		{"rules", f.rules != "auto"},
		{"svg", f.dir != ""},
		{"precedence", f.precedence != ""},
		{"timeline", f.timeline != ""},
		{"waits", f.waits != ""},
	} {
		if x.given {
			return badf("%s: not supported for SQL sessions: want a schedule such as 'r1(x) w2(x)'", x.flag)
		}
	}
	script, err := sessions.Parse(file, text)
	if err != nil {
		return bad(err)
	}
	if script.StartTime, err = sql.ParseStart(cmp.Or(f.startTime, sql.DefaultStart)); err != nil {
		return bad(err)
	}
	orders := script.Orders
	if len(orders) == 0 || f.allOrders {
		if orders, err = script.AllOrders(); err != nil {
			return bad(err)
		}
	}
	names, err := f.sessionProtocols()
	if err != nil {
		return err
	}
	given, err := f.params(names)
	if err != nil {
		return err
	}
	byProtocol, err := f.runProtocols(a, script, names, given, orders)
	if err != nil {
		return bad(err)
	}
	if f.format == "json" {
		return writeSessionsJSON(a, script, byProtocol)
	}
	a.show(sessionsText(f, script, byProtocol))
	return nil
}

// runProtocols runs the script under each protocol. Without --protocol, it omits those whose dialect
// refuses a script that is valid in another.
func (f *scheduleFlags) runProtocols(a *app, script *sessions.Script, names []string, given map[string]map[string]string, orders [][]int) ([][]*sessions.Result, error) {
	var byProtocol [][]*sessions.Result
	var notes layout.Text
	var reasons []string
	omitted := map[string][]string{} // by reason
	var foreign error                // set if the script has MySQL or SQLite syntax
	for i, name := range names {
		if foreign != nil && sql.DialectOf(name) == sql.Postgres {
			continue
		}
		runs, err := runOrders(script, name, given[name], orders, len(names))
		e, _ := errors.AsType[*sql.Error](err)
		switch refused := e != nil && e.Code == sql.NotSupported && f.protocols == ""; {
		case err == nil:
			if slices.ContainsFunc(runs, sessionsFailed) {
				a.code = exitFailed
			}
			byProtocol = append(byProtocol, runs)
		case refused && i == 0 && strings.Contains(e.Text, sqltext.OtherSyntax):
			foreign = err
			notes.Wrap("simulate: ", fmt.Sprintf("note: the protocols with PostgreSQL's dialect are omitted: %v", firstRefusal(err)))
		case refused && i > 0, foreign != nil:
			if omitted[err.Error()] == nil {
				reasons = append(reasons, err.Error())
			}
			omitted[err.Error()] = append(omitted[err.Error()], name)
		default:
			return nil, err
		}
	}
	for _, reason := range reasons {
		verb := "is"
		if len(omitted[reason]) > 1 {
			verb = "are"
		}
		head, list, _ := strings.Cut(reason, "\n")
		notes.Wrap("simulate: ", fmt.Sprintf("note: %s %s omitted: %s", strings.Join(omitted[reason], ", "), verb, head))
		notes.Lines("", list)
	}
	fmt.Fprint(a.err, notes.String())
	if byProtocol == nil {
		return nil, errors.New("no protocol accepts the script")
	}
	return byProtocol, nil
}

// sessionsFailed reports whether a run violated its isolation level or a constraint. Without isolation, a
// violated constraint is an expected anomaly, as in simulate run.
func sessionsFailed(r *sessions.Result) bool {
	return !r.Kept || r.Violation != "" && r.Promised != history.NoLevel.String()
}

func firstRefusal(err error) error {
	if all, ok := errors.AsType[*sql.Refusals](err); ok {
		return all.Unwrap()
	}
	return err
}

// runOrders runs the interleavings under one protocol, out of the given number of protocols.
func runOrders(s *sessions.Script, name string, given map[string]string, orders [][]int, protocols int) ([]*sessions.Result, error) {
	p, params, err := protocolWith(name, given)
	if err != nil {
		return nil, err
	}
	var runs []*sessions.Result
	for _, order := range orders {
		r, err := s.Run(p, params, sql.DialectOf(name), order)
		if err != nil {
			return nil, err
		}
		if err := s.CheckRuns(r, protocols*len(orders)); err != nil {
			return nil, err
		}
		runs = append(runs, r)
	}
	return runs, nil
}

// sessionProtocols are those asked for; where none is, all that somebody can type under, the usual
// one first.
func (f *scheduleFlags) sessionProtocols() ([]string, error) {
	if f.protocols != "" && f.protocols != "all" {
		names := strings.Split(f.protocols, ",")
		for i := range names {
			names[i] = strings.TrimSpace(names[i])
			if _, err := spec.ControllerNamed(names[i]); err != nil {
				return nil, bad(err)
			}
			if slices.Contains(names[:i], names[i]) {
				return nil, badf("protocol: %q is listed twice", names[i])
			}
		}
		return names, nil
	}
	names := []string{usualSystem}
	for _, p := range txnproto.Protocols() {
		if !p.Declares && !p.Sequenced && p.Name != usualSystem {
			names = append(names, p.Name)
		}
	}
	return names, nil
}

func protocolWith(name string, given map[string]string) (*txnproto.Protocol, txnproto.Params, error) {
	p, err := spec.ControllerNamed(name)
	if err != nil {
		return nil, txnproto.Params{}, err
	}
	params, err := txnproto.NewParams(name, p.Params, given)
	return p, params, err
}

// sessionsText shows one order step by step, and of several how they end. Protocols beside the one
// that is shown have a line each.
func sessionsText(f *scheduleFlags, s *sessions.Script, all [][]*sessions.Result) string {
	var b layout.Styled
	several := len(all[0]) > 1
	shown := len(all)
	if f.protocols == "" || f.protocols == "all" {
		shown = 1
	}
	for i, runs := range all[:shown] {
		if i > 0 {
			b.WriteByte('\n')
		}
		r := runs[0]
		if !several {
			fmt.Fprintf(&b, "%s\n\n", r.Protocol)
			_ = r.WriteText(&b, s) // writes to memory
			if f.explain {
				b.WriteString(r.AccessPathsText())
			}
			continue
		}
		fmt.Fprintf(&b, "%s: outcomes of %d interleavings\n\n%s", r.Protocol, len(runs), sessions.OutcomesText(runs))
		outcomes, _ := sessions.Outcomes(runs)
		for _, o := range outcomes {
			if f.explain {
				fmt.Fprintf(&b, "\nInterleaving: %s\n\n", s.OrderText(o.First.Order))
				_ = o.First.WriteText(&b, s) // writes to memory
			}
		}
		if f.explain {
			b.WriteString(r.AccessPathsText())
		}
	}
	if shown == len(all) {
		return b.String()
	}
	b.WriteString("\nOutcome by protocol (--protocol NAME shows each step)\n")
	t, shownNotes := &layout.Text{}, sessions.NotesOf(all[0])
	for _, runs := range all {
		outcomes, _ := sessions.Outcomes(runs)
		words := runs[0].Describe()
		if len(outcomes) > 0 {
			words = outcomes[0].First.Describe()
		}
		if len(outcomes) > 1 {
			words = fmt.Sprintf("%d outcomes; most frequent: %s", len(outcomes), words)
		}
		t.Wrap(layout.Pad("  "+runs[0].Protocol, 17), words)
		if runs[0].Server != "" {
			t.Wrap(layout.Pad("", 17), "server: "+runs[0].Server)
		}
		for _, n := range sessions.NotesOf(runs) {
			if !slices.Contains(shownNotes, n) {
				t.Wrap(layout.Pad("", 17), "note: "+n)
			}
		}
	}
	b.WriteString(t.String())
	return b.String()
}

func writeSessionsJSON(a *app, s *sessions.Script, all [][]*sessions.Result) error {
	out, err := json.MarshalIndent(struct {
		Runs [][]*sessions.Result `json:"protocols"`
	}{all}, "", "  ")
	if err != nil {
		return fmt.Errorf("schedule: %s: %w", s.File, err)
	}
	_, err = fmt.Fprintf(a.out, "%s\n", out)
	return err
}
