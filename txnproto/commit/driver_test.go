package commit_test

import (
	"math"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// The protocol primary has the two rounds of Percolator's commit:
//
//	client ─ prepare ─► every shard       validates, logs its writes and votes
//	client ─ commit ──► the first shard   logs the decision
//	client ─ decide ──► the others        not awaited
//
// It does not restore the protection of reads after a leader change, so it survives faults only with
// a controller that has DropReadOnly.
func init() {
	commit.Register(&commit.Protocol{
		Name:      "primary",
		Messages:  []commit.MessageType{{Name: "commit-primary", CPU: true}},
		New:       func(env commit.Env) commit.Role { return &primaryRole{env: env} },
		NewDriver: func() commit.Driver { return &primaryDriver{} },
	})
}

const (
	commitPrimary = commit.FirstKind
	lockTTL       = 200 * time.Millisecond // of a first attempt
)

type primaryDriver struct{ committing bool }

func (d *primaryDriver) Start(a commit.Attempt) {
	d.committing = false
	primary := []txnproto.ShardID{a.Participants()[0].Shard}
	for i := range a.Participants() {
		a.Call(i, commit.Message{Kind: commit.Prepare, Shards: primary})
	}
}

func (d *primaryDriver) Reply(a commit.Attempt, m *commit.Message) {
	if m.Kind == commit.Ack {
		if _, ok := a.Answered(m.From, commitPrimary); ok {
			d.finish(a, m.Outcome, m.Reason)
		}
		return
	}
	if _, ok := a.Answered(m.From, commit.Prepare); !ok {
		return
	}
	reason := m.Reason
	if reason == txnproto.NoReason {
		reason = a.Merge(m.Ballot)
	}
	if reason != txnproto.NoReason {
		d.finish(a, txnproto.Aborted, reason)
	} else if a.Unanswered() == 0 {
		a.Stamp()
	}
}

func (d *primaryDriver) Stamped(a commit.Attempt) {
	d.committing = true
	a.Call(0, commit.Message{Kind: commitPrimary})
}

func (d *primaryDriver) Timeout(a commit.Attempt, reason txnproto.AbortReason) {
	if d.committing {
		d.Stamped(a)
		return
	}
	d.finish(a, txnproto.Aborted, reason)
}

func (d *primaryDriver) finish(a commit.Attempt, o txnproto.Outcome, reason txnproto.AbortReason) {
	for i := range a.Participants() {
		if i > 0 || !d.committing {
			a.Send(i, commit.Message{Kind: commit.Decide, Outcome: o})
		}
	}
	a.Finish(o, reason)
}

type primaryRole struct {
	commit.Coordinator // never called
	env                commit.Env
	branches           []primaryBranch
}

type primaryBranch struct {
	primary txnproto.ShardID
	expires event.Time // when the primary gives up on the client
	logging bool       // the decision
}

func (r *primaryRole) state(b commit.Branch) *primaryBranch {
	return txnproto.BySlot(&r.branches, b.Txn())
}

func (r *primaryRole) Receive(m *commit.Message) {
	b, reason := r.env.Branch(&m.Tx)
	decision, committed := r.env.Record(commit.Commit, m.Tx.ID)
	answer := func(k commit.Kind) {
		out := m.Reply(k)
		if out.Outcome, out.Reason = txnproto.Aborted, reason; committed {
			out.Tx, out.Outcome, out.Reason = decision.Tx, txnproto.Committed, txnproto.NoReason
		}
		r.env.Send(out)
	}
	switch {
	case m.Kind == commit.Prepare && b == nil:
		answer(commit.Vote)
	case m.Kind == commit.Prepare && b.State() == commit.Active:
		*r.state(b) = primaryBranch{primary: m.Shards[0], expires: r.env.Now().Add(lockTTL * time.Duration(m.Tx.Attempt))}
		b.Prepare(m)
	case m.Kind == commitPrimary && b == nil:
		answer(commit.Ack)
	case m.Kind == commitPrimary && !r.state(b).logging:
		r.state(b).logging = true
		b.Learn(m)
		r.env.Append(&commit.Record{Effect: commit.Commit, Tx: m.Tx, Shards: []txnproto.ShardID{m.To}})
	case m.Kind == commit.Inquire && b == nil:
		answer(commit.Decide)
	case m.Kind == commit.Decide && b != nil:
		b.Learn(m)
		r.end(b, m.Outcome)
	}
}

func (r *primaryRole) end(b commit.Branch, o txnproto.Outcome) {
	switch {
	case len(b.Txn().Puts) == 0:
	case o == txnproto.Committed:
		r.env.Apply(&commit.Record{Effect: commit.Finish, Outcome: o, Tx: b.Txn().Info})
	default:
		r.env.Forget(b.Txn().ID)
	}
	b.End(o)
}

func (r *primaryRole) Validated(b commit.Branch, v txnproto.Answer) {
	if reason, aborted := v.Aborted(); aborted {
		b.Send(commit.Message{Kind: commit.Vote, Outcome: txnproto.Aborted, Reason: reason})
		b.End(txnproto.Aborted)
		return
	}
	tx := b.Txn()
	if len(tx.Puts) == 0 {
		b.Send(commit.Message{Kind: commit.Vote, Outcome: txnproto.Committed, Ballot: b.Ballot()})
		return
	}
	r.env.Append(&commit.Record{Effect: commit.Stage, Tx: tx.Info, Coordinator: commit.Client, Shards: []txnproto.ShardID{r.state(b).primary}, Puts: tx.Puts})
}

func (r *primaryRole) Logged(record *commit.Record) {
	switch b, _ := r.env.Branch(&record.Tx); {
	case b == nil:
	case record.Effect == commit.Stage:
		b.Send(commit.Message{Kind: commit.Vote, Outcome: txnproto.Committed, Ballot: b.Ballot()})
	case record.Effect == commit.Commit:
		b.Send(commit.Message{Kind: commit.Ack, Outcome: txnproto.Committed})
		b.End(txnproto.Committed)
	}
}

// TakeOver aborts the undecided primaries, since an earlier leader may have reported that.
func (r *primaryRole) TakeOver([]commit.Pending) {
	for _, staged := range r.env.Records(commit.Stage) {
		b, _ := r.env.Branch(&staged.Tx)
		if *r.state(b) = (primaryBranch{primary: staged.Shards[0]}); staged.Shards[0] == r.env.Shard() {
			r.end(b, txnproto.Aborted)
		}
	}
}

// InDoubt gives up on the client at the primary, and asks the primary elsewhere.
func (r *primaryRole) InDoubt(b commit.Branch) {
	if state := r.state(b); state.primary != r.env.Shard() {
		r.env.Send(commit.Message{Kind: commit.Inquire, To: state.primary, Tx: b.Txn().Info})
	} else if !state.logging && r.env.Now() > state.expires {
		r.end(b, txnproto.Aborted)
	}
}

func runPrimary(t *testing.T, settings string) *reports.Result {
	t.Helper()
	s := spec.New()
	for setting := range strings.FieldsSeq("commit=primary distribution=uniform " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Run(t.Context(), runs[0], sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != reports.VerdictOK || r.Committed == 0 {
		t.Fatalf("%s %s, %d commits: %s", r.Verdict, r.Why, r.Committed, r.Command)
	}
	return r
}

// TestDriverLatency counts message delays. Each round costs 2, and 2 for its replicated log write.
func TestDriverLatency(t *testing.T) {
	const delay = 10 * time.Millisecond
	for settings, want := range map[string]struct{ network, logs time.Duration }{
		"protocol=2pl":                     {4*2 + 2*2, 2 * 2},
		"protocol=2pl write-path=buffered": {2 * 2, 2 * 2},
	} {
		r := runPrimary(t, settings+" replication=quorum shards=2 workload-param=txn-shards=2 clients=1 requests=5 extend=none ops=4 read=0 update=1 "+
			"network=10ms fsync=0s cpu-op=0s cpu-commit=0s cpu-check=0s cpu-message=0s cpu-apply=0s cpu-step=0s")
		if got := time.Duration(r.Latency.MeanNS); got.Round(delay/10) != (want.network+want.logs)*delay {
			t.Errorf("%s: latency %v, want %d delays", settings, got, want.network+want.logs)
		}
		if got, want := r.Breakdown.Share(wire.PartCommit), float64(want.logs)/float64(want.network+want.logs); math.Abs(got-want) > 0.001 {
			t.Errorf("%s: the shards account for %.3f of the latency, want %.3f", settings, got, want)
		}
	}
}

func TestDriverUnderContention(t *testing.T) {
	for _, settings := range []string{"protocol=2pl-woundwait write-path=buffered", "protocol=tictoc", "protocol=si timestamps=oracle"} {
		runPrimary(t, settings+" replication=quorum clients=6 keys=12 ops=3 requests=150 extend=none")
	}
}
