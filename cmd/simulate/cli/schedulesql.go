package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/course/run/sessions"
	"interleave/txnproto/history"
	"interleave/workloads/sql"
)

// runSessions runs a script of interleaved SQL sessions.
func (cmd *scheduleCommand) runSessions(file, text string) error {
	unsupported := []flagUse{{"classify", cmd.classify}, {"retry", cmd.retry}, {"rules", cmd.rules != "auto"}}
	if flag := firstUsed(append(unsupported, cmd.diagrams.uses()...)); flag != "" {
		return badf("%s: not supported for SQL sessions: want a schedule such as 'r1(x) w2(x)'", flag)
	}
	script, err := sessions.Parse(file, text)
	if err != nil {
		return bad(err)
	}
	if script.StartTime, err = sql.ParseStart(cmp.Or(cmd.startTime, sql.DefaultStart)); err != nil {
		return bad(err)
	}
	orders := script.Orders
	if len(orders) == 0 || cmd.allOrders {
		if orders, err = script.AllOrders(); err != nil {
			return bad(err)
		}
	}
	names, err := cmd.protocols.forSessions()
	if err != nil {
		return err
	}
	given, err := cmd.protocols.paramsFor(names)
	if err != nil {
		return err
	}
	byProtocol, err := cmd.runScript(script, names, given, orders)
	if err != nil {
		return bad(err)
	}
	if cmd.format == "json" {
		return cmd.env.showJSON("schedule: "+script.File, map[string][][]*sessions.Result{"protocols": byProtocol})
	}
	cmd.env.show(cmd.sessionsText(script, byProtocol))
	return nil
}

// runScript runs the script under each protocol. Without --protocol, it skips the protocols whose SQL dialect
// does not support the script, provided that another dialect does.
func (cmd *scheduleCommand) runScript(script *sessions.Script, names []string, given map[string]map[string]string, orders [][]int) ([][]*sessions.Result, error) {
	var byProtocol [][]*sessions.Result
	var notes layout.Text
	var reasons []string
	omitted := map[string][]string{} // by reason
	var foreign error                // set if the script has MySQL or SQLite syntax
	for i, name := range names {
		if foreign != nil && sql.DialectOf(name) == sql.Postgres {
			continue
		}
		runs, err := script.RunOrders(name, given[name], orders, len(names))
		e, _ := errors.AsType[*sql.Error](err)
		switch refused := e != nil && e.Code == sql.NotSupported && !cmd.protocols.isSet(); {
		case err == nil:
			if slices.ContainsFunc(runs, sessionsFailed) {
				cmd.env.fail()
			}
			byProtocol = append(byProtocol, runs)
		case refused && i == 0 && e.OtherDialect:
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
	fmt.Fprint(cmd.env.err, notes.String())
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

// firstRefusal returns the first error of a list of refusals, or err itself if it is not such a list.
func firstRefusal(err error) error {
	if all, ok := errors.AsType[*sql.Refusals](err); ok {
		return all.Unwrap()
	}
	return err
}

// sessionsText formats the results, which are grouped by protocol. Unless --protocol lists the
// protocols, only the first is shown in full, and a table summarizes all of them.
func (cmd *scheduleCommand) sessionsText(s *sessions.Script, byProtocol [][]*sessions.Result) string {
	shown := byProtocol
	if cmd.protocols.selectsAll() {
		shown = byProtocol[:1]
	}
	var b layout.Styled
	for i, runs := range shown {
		if i > 0 {
			b.WriteByte('\n')
		}
		writeSessionRuns(&b, s, runs, cmd.explain)
	}
	if len(shown) < len(byProtocol) {
		b.WriteString("\nOutcome by protocol (--protocol NAME shows each step)\n")
		b.WriteString(outcomeTable(byProtocol))
	}
	return b.String()
}

// writeSessionRuns shows one protocol's only interleaving step by step, or the outcomes of several.
func writeSessionRuns(b *layout.Styled, s *sessions.Script, runs []*sessions.Result, explain bool) {
	first := runs[0]
	if len(runs) == 1 {
		fmt.Fprintf(b, "%s\n\n", first.Protocol)
		_ = first.WriteText(b, s) // Writing to memory cannot fail.
	} else {
		fmt.Fprintf(b, "%s: outcomes of %d interleavings\n\n%s", first.Protocol, len(runs), sessions.OutcomesText(runs))
		if explain {
			outcomes, _ := sessions.Outcomes(runs)
			for _, o := range outcomes {
				fmt.Fprintf(b, "\nInterleaving: %s\n\n", s.OrderText(o.First.Order))
				_ = o.First.WriteText(b, s) // Writing to memory cannot fail.
			}
		}
	}
	if explain {
		b.WriteString(first.AccessPathsText())
	}
}

// outcomeTable summarizes the outcome under each protocol. It omits the notes of the first protocol,
// which have already been shown.
func outcomeTable(byProtocol [][]*sessions.Result) string {
	t, shownNotes := &layout.Text{}, sessions.NotesOf(byProtocol[0])
	for _, runs := range byProtocol {
		outcomes, _ := sessions.Outcomes(runs)
		summary := runs[0].Describe()
		if len(outcomes) > 0 {
			summary = outcomes[0].First.Describe()
		}
		if len(outcomes) > 1 {
			summary = fmt.Sprintf("%d outcomes; most frequent: %s", len(outcomes), summary)
		}
		t.Wrap(layout.Pad("  "+runs[0].Protocol, 17), summary)
		if runs[0].Server != "" {
			t.Wrap(layout.Pad("", 17), "server: "+runs[0].Server)
		}
		for _, n := range sessions.NotesOf(runs) {
			if !slices.Contains(shownNotes, n) {
				t.Wrap(layout.Pad("", 17), "note: "+n)
			}
		}
	}
	return t.String()
}
