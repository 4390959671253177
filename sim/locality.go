package sim

import (
	"interleave/internal/base/zones"
	"interleave/reports/analysis/collect"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
)

// localityTracker classifies each request as local, foreign or multi-home, by the home regions of the rows that the
// request's program accesses. The tracker observes the programs rather than their messages, so the classification is
// the same under every protocol. The tracker forwards all events to the observer in its field "next".
type localityTracker struct {
	next     clienthook.ProgramObserver // nil if there is no other observer
	homes    *homes
	attempts []homeSet // by client: the regions accessed by its current attempt
	requests collect.ByRequest[accessedHomes]
}

// accessedHomes records the home regions that the ended attempts of a request have accessed.
type accessedHomes struct {
	finished homeSet // regions accessed by the attempts that committed or rolled back
	aborted  homeSet // regions accessed by the attempts that aborted
}

// homeSet is an approximate set of regions. Its value is noHome for the empty set, onlyHome(r) for the single region
// r, or severalHomes for any larger set.
type homeSet int32

const noHome, severalHomes homeSet = 0, -1

func onlyHome(region int) homeSet { return homeSet(region + 1) }

func (s *homeSet) add(o homeSet) {
	switch {
	case *s == noHome:
		*s = o
	case o != noHome && o != *s:
		*s = severalHomes
	}
}

func (t *localityTracker) access(tx *txnproto.Info, k txnproto.Key) {
	t.attempts[tx.Client].add(onlyHome(t.homes.homeOfRow(k)))
}

// Started implements clienthook.ProgramObserver.
func (t *localityTracker) Started(tx *txnproto.Info) {
	t.attempts[tx.Client] = noHome
	if t.next != nil {
		t.next.Started(tx)
	}
}

// Stepped implements clienthook.ProgramObserver.
func (t *localityTracker) Stepped(tx *txnproto.Info, step txnproto.Step, act *txnproto.Action) {
	if t.next != nil {
		t.next.Stepped(tx, step, act)
	}
}

// Returned implements clienthook.ProgramObserver. A scan counts as accessing only the rows that it returns.
func (t *localityTracker) Returned(tx *txnproto.Info, step txnproto.Step, act *txnproto.Action, res *txnproto.Result) {
	switch {
	case step == txnproto.StepOps:
		for i := range act.Ops {
			t.access(tx, act.Ops[i].Key)
		}
	case step != txnproto.StepOp, act.Op.Kind == txnproto.Begin:
	case act.Op.Kind == txnproto.Scan:
		for i := range res.Rows {
			if row := &res.Rows[i]; row.Exists {
				t.access(tx, row.Key)
			}
		}
	default:
		t.access(tx, act.Op.Key)
	}
	if t.next != nil {
		t.next.Returned(tx, step, act, res)
	}
}

// Ended implements clienthook.ProgramObserver.
func (t *localityTracker) Ended(tx *txnproto.Info, o txnproto.Outcome, more bool) {
	if t.next != nil {
		t.next.Ended(tx, o, more)
	}
}

// AttemptEnded implements collect.Classifier.
func (t *localityTracker) AttemptEnded(a client.AttemptRecord) {
	c, attempt := t.requests.At(a.Client, a.Request), t.attempts[a.Client]
	if a.KeyKnown { // Returned was not called for the failed operation, so add its key here
		attempt.add(onlyHome(t.homes.homeOfRow(a.Key)))
	}
	if a.Outcome == txnproto.Aborted && a.Reason != txnproto.NoReason {
		c.aborted.add(attempt)
	} else {
		c.finished.add(attempt)
	}
}

// RequestEnded implements collect.Classifier. A request that was given up has no complete attempt, so it
// is classified by the rows of all its attempts.
func (t *localityTracker) RequestEnded(r client.RequestRecord) zones.Locality {
	accessed := t.requests.End(r.Client, r.Request)
	c := *accessed
	*accessed = accessedHomes{}
	if r.Ending == client.EndGivenUp {
		c.finished.add(c.aborted)
	}
	switch c.finished {
	case severalHomes:
		return zones.MultiHome
	case noHome, onlyHome(t.homes.OfClient(r.Client)):
		return zones.LocalHome
	default:
		return zones.ForeignHome
	}
}
