package sessions

import (
	"fmt"
	"slices"
	"strings"

	"interleave/nodes"
	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/txnproto/schedule"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqltext"
)

// finish rolls back the open transactions, and adds the final state and the verdict to the result.
func (r *run) finish() error {
	result, cluster := r.result, r.bench.Cluster
	for _, s := range r.sessions {
		if s.conn.Open() {
			result.Open = append(result.Open, s.name())
		}
	}
	if result.Deadlocked = r.deadlocked(); result.Deadlocked != nil {
		result.Impossible = false // The deadlock is the outcome, whatever was to follow.
	}
	r.drain()
	if r.refusal != nil {
		return r.refusal
	}
	for _, t := range r.db.Tables(r.db.Final(cluster.View())) {
		result.Final = append(result.Final, Table{t.Name, t.Columns, formatRows(r.dialect, t.Rows)})
	}
	if err := r.db.CheckConstraints(cluster.View()); err != nil {
		result.Violation = err.Text
	}
	result.AccessPaths = r.db.AccessPaths()
	result.Notes = append(result.Notes, r.db.RuntimeCaveats()...)
	if cluster.SearchedUnlocked() {
		result.Notes = append(result.Notes, nodes.UnlockedSearchNote)
	}
	r.checkHistory()
	return r.queryFinalState()
}

// deadlocked names the blocked sessions that do not wait, directly or through others, for an idle one. A script may
// well end while a session waits for a transaction that has merely not been ended.
func (r *run) deadlocked() (names []string) {
	proceeds := func(s *session) bool { return s.idle() && s.conn.Open() }
	released := map[*session]bool{}
	for range r.sessions {
		for _, s := range r.sessions {
			// A blocker is unknown if the protocol names none, and outdated if it has ended since.
			blockers := slices.DeleteFunc(slices.Clone(r.sessions), func(b *session) bool {
				return !slices.Contains(s.conflict.Txns(false), schedule.Txn(b.id)) || b.idle() && !b.conn.Open()
			})
			if len(blockers) == 0 {
				blockers = r.sessions
			}
			released[s] = proceeds(s) || !s.idle() && slices.ContainsFunc(blockers, func(b *session) bool { return released[b] })
		}
	}
	for _, s := range r.sessions {
		if !s.idle() && !released[s] {
			names = append(names, s.name())
		}
	}
	return names
}

// drain closes the clients, and runs the event loop until their transactions have ended.
func (r *run) drain() {
	r.bench.Clients.Close()
	for range maxDrainEvents {
		quiet := r.bench.Cluster.Quiet() && !r.bench.Clients.Busy()
		if quiet || !r.loop.Step() {
			return
		}
	}
}

// checkHistory adds the verdict of the history checker to the result.
func (r *run) checkHistory() {
	result, verdict := r.result, r.recorder.Check()
	result.Found, result.Kept = verdict.Found.String(), verdict.OK
	if r.recorder.DirtyReaders() > 0 {
		result.Anomalies = append(result.Anomalies, "dirty read")
		result.Cycles = append(result.Cycles, []string{"a committed transaction read another's uncommitted write"})
	}
	for i := range verdict.Anomalies {
		a := &verdict.Anomalies[i]
		if r.losesEqualUpdate(a) {
			a.Kind = history.LostUpdate
		}
		result.Anomalies = append(result.Anomalies, a.Title())
		result.Cycles = append(result.Cycles, strings.Split(strings.TrimRight(a.Explain(), "\n"), "\n"))
		for _, edge := range a.Cycle {
			// The rw edge of a lost update leads to the transaction whose write is overwritten.
			if a.Kind == history.LostUpdate && edge.Kind == history.RW {
				result.Lost = append(result.Lost, r.txnName(txnproto.TxnID(edge.To)))
			}
		}
	}
}

// losesEqualUpdate recognizes the lost update in which both transactions compute the same value. The
// second then writes no version of the row, so it appears only to have read an overwritten one.
func (r *run) losesEqualUpdate(a *history.Anomaly) bool {
	return a.Kind == history.GSingle && len(a.Cycle) == 2 && slices.ContainsFunc(a.Cycle, func(e history.Edge) bool {
		return e.Kind == history.RW && r.db.UpdatedWithoutChange(txnproto.Key(e.Key))
	})
}

// txnName names a transaction after its session, with a number if the session has run several.
func (r *run) txnName(t txnproto.TxnID) string {
	switch s := r.owner[t]; {
	case s == nil:
		return t.String()
	case len(s.txns) == 1:
		return s.name()
	default:
		return fmt.Sprintf("%s's transaction %d", s.name(), slices.Index(s.txns, t)+1)
	}
}

// queryFinalState runs Script.FinalQuery, which may use the first session's variables.
func (r *run) queryFinalState() error {
	query := r.script.FinalQuery
	if query == "" {
		return nil
	}
	final := r.db.Final(r.bench.Cluster.View())
	conn := r.db.NewSession(nil)
	prepared, answer := conn.Ask(final, sql.Source{Text: query}, r.sessions[0].variable)
	if answer.Err != nil {
		return fmt.Errorf("%s: %w", sqltext.Excerpt(query), answer.Err)
	}
	r.result.QueryResult = Table{Columns: prepared.Columns, Rows: formatRows(r.dialect, answer.Rows)}
	return nil
}
