package course

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/course/sessions"
	"interleave/internal/base/exit"
	"interleave/txnproto/history"
	"interleave/workloads/sql"
)

// solveSessions runs a script of interleaved SQL sessions.
func (a *Answer) solveSessions() error {
	r := a.Request
	if r.Explain && !r.Named() {
		return exit.Badf("explain: requires --protocol")
	}
	unsupported := firstUsed(option{"classify", r.Classify}, option{"retry", r.Retry}, option{"rules", r.Rules == RepCRecRules || r.Rules == TextbookRules})
	if name := cmp.Or(unsupported, r.firstDiagram()); name != "" {
		return exit.Badf("%s: not supported for SQL sessions: want a schedule such as 'r1(x) w2(x)'", name)
	}
	in, err := Read(r.File, r.Text, Sessions)
	if err != nil {
		return exit.Bad(err)
	}
	if in.Script.StartTime, err = sql.ParseStart(cmp.Or(r.StartTime, sql.DefaultStart)); err != nil {
		return exit.Bad(err)
	}
	if r.AllOrders {
		if in.Orders, err = in.Script.AllOrders(); err != nil {
			return exit.Bad(err)
		}
	}
	names, err := r.forSessions()
	if err != nil {
		return err
	}
	params, err := r.paramsFor(names)
	if err != nil {
		return err
	}
	a.Script = in.Script
	return exit.Bad(a.runSessions(in, names, params))
}

// runSessions runs the script under each protocol. Unless the user has named the protocols, it omits those whose SQL
// dialect does not support the script, provided that another dialect does.
func (a *Answer) runSessions(in *Input, names []string, params map[string]map[string]string) error {
	var notes []Note
	var reasons []string
	omitted := map[string][]string{} // by reason
	otherDialect := false            // the script has MySQL or SQLite syntax
	for i, name := range names {
		if otherDialect && sql.DialectOf(name) == sql.Postgres {
			continue
		}
		x, err := in.Run(name, Options{Params: params[name], Protocols: len(names)})
		e, _ := errors.AsType[*sql.Error](err)
		refused := e != nil && e.Code == sql.NotSupported && !a.Request.Named()
		switch {
		case err == nil:
			a.Interleavings = append(a.Interleavings, x.Interleavings)
			a.Failed = a.Failed || slices.ContainsFunc(x.Interleavings, sessionsFailed)
		case refused && i == 0 && e.OtherDialect:
			otherDialect = true
			notes = append(notes, Note{Text: fmt.Sprintf("the protocols with PostgreSQL's dialect are omitted: %v", firstRefusal(err)), Long: true})
		case refused && i > 0, otherDialect:
			if omitted[err.Error()] == nil {
				reasons = append(reasons, err.Error())
			}
			omitted[err.Error()] = append(omitted[err.Error()], name)
		default:
			return err
		}
	}
	a.Notes = append(a.Notes, notes...)
	for _, reason := range reasons {
		a.Notes = append(a.Notes, omissionNote(omitted[reason], reason))
	}
	if a.Interleavings == nil {
		return errors.New("no protocol accepts the script")
	}
	return nil
}

func omissionNote(protocols []string, reason string) Note {
	verb := "is"
	if len(protocols) > 1 {
		verb = "are"
	}
	head, list, _ := strings.Cut(reason, "\n")
	return Note{Text: fmt.Sprintf("%s %s omitted: %s", strings.Join(protocols, ", "), verb, head), Detail: list, Long: true}
}

// sessionsFailed reports whether a run deadlocked, or violated its isolation level or a constraint. Without isolation, a
// violated constraint is an expected anomaly, as in simulate run.
func sessionsFailed(r *sessions.Result) bool {
	return !r.Kept || r.Deadlocked != nil || r.Violation != "" && r.Promised != history.NoLevel.String()
}

// firstRefusal returns the first error of a list of refusals, or err itself if it is not such a list.
func firstRefusal(err error) error {
	if all, ok := errors.AsType[*sql.Refusals](err); ok {
		return all.Unwrap()
	}
	return err
}
