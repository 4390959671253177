package locking

import (
	"strings"
	"time"

	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/deadlock"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// detection lets every request wait, searches the waits-for graph for cycles, and aborts a victim of
// each. It is the policy of 2pl and 2pl-basic.
//
// It finds every cycle because each new edge causes a search from its waiter, and the last edge of a
// cycle finds the others in place. An edge is new when a wait starts, or when an upgrade or an
// inherited gap lock gives a waiter another blocker.
type detection struct {
	alwaysWait
	locks  *lockmgr.Manager
	victim deadlock.VictimPolicy
	global deadlock.Global // finds the cycles that span shards

	trigger     trigger
	interval    time.Duration // the period of periodic detection
	after       time.Duration // the lock wait time before a delayed check
	lockTimeout time.Duration // 0: none
}

// trigger says when a lock wait is checked for a deadlock.
type trigger uint8

const (
	immediately trigger = iota
	periodically
	afterDelay
	never
)

// Check breaks the cycles through t on this shard, of which one wait can close several. If t is still
// waiting, the search continues on the other shards.
func (p *detection) Check(t *lockmgr.Txn) {
	for t.Waiting() {
		cycle := p.locks.WaitsFor.FindCycle(t)
		if cycle == nil {
			if p.locks.Host.Shards() > 1 {
				p.global.Search(t)
			}
			return
		}
		deadlock.CountCycle(p.locks.Host.Stats(), len(cycle))
		p.locks.Abort(p.victim.Choose(cycle), txnproto.Deadlock)
	}
}

func (p *detection) OnWait(t *lockmgr.Txn) {
	p.global.OnWait(t)
	p.scheduleCheck(t)
}

func (p *detection) OnNewBlocker(t *lockmgr.Txn) {
	if p.trigger != afterDelay || t.Wait.Checked { // otherwise the pending check will see the new edge
		p.scheduleCheck(t)
	}
}

func (p *detection) scheduleCheck(t *lockmgr.Txn) {
	switch s := &p.locks.Scheduler; p.trigger {
	case immediately:
		s.CheckNow(t)
	case periodically:
		s.CheckAtTick(t, p.interval)
	case afterDelay:
		s.CheckAfter(t, p.after)
	case never:
	default:
		panic("locking: unknown deadlock detection trigger")
	}
}

func (p *detection) OnWaitEnd(t *lockmgr.Txn) { p.global.OnWaitEnd(t) }

func (p *detection) Timeout(op *txnproto.Op) (time.Duration, bool) {
	if p.lockTimeout > 0 {
		return timeout{limit: p.lockTimeout}.Timeout(op)
	}
	return p.alwaysWait.Timeout(op)
}

var detectionParams = []txnproto.Param{
	{
		Name: "detect", Kind: txnproto.ParamChoice, Default: "immediate",
		Choices:      []string{"immediate", "interval", "wait", "probe", "off"},
		Alternatives: []string{"immediate", "interval", "wait", "probe"}, // with off, a deadlock lasts forever
		Help: "deadlock detection: immediate (on every lock wait, with a central detector across shards, as in TiDB), " +
			"interval (periodic), wait (after detect-after), probe (on every lock wait, with edge chasing across shards) or off",
		Needs: []*txnproto.ParamNeed{param.Conflicts},
	},
	{
		Name: "detect-interval", Kind: txnproto.ParamDuration, Default: "100ms",
		Requires: txnproto.ParamCondition{Param: "detect", Value: "interval"},
		Help:     "time between deadlock checks",
		Needs:    []*txnproto.ParamNeed{param.Conflicts},
	},
	{
		Name: "detect-after", Kind: txnproto.ParamDuration, Default: "100ms",
		Requires: txnproto.ParamCondition{Param: "detect", Value: "wait"},
		Help:     "lock wait time before a deadlock check",
		Needs:    []*txnproto.ParamNeed{param.Conflicts},
	},
	{
		Name: lockTimeoutName, Kind: txnproto.ParamDuration, Default: "0s", UnlimitedAtZero: true,
		Help:  "abort a transaction after a lock wait this long; 0s = no timeout",
		Needs: []*txnproto.ParamNeed{param.Conflicts},
	},
	{
		Name: "victim", Kind: txnproto.ParamChoice, Default: "youngest", Choices: victimNames,
		Help:  "deadlock victim selection among the transactions of the lowest priority; spare-hit picks the transaction that has been a victim least often",
		Needs: []*txnproto.ParamNeed{param.Not("detect", "off"), param.Conflicts},
	},
}

var (
	triggers = map[string]trigger{
		"immediate": immediately, "interval": periodically, "wait": afterDelay, "probe": immediately, "off": never,
	}
	victimNames    = []string{"youngest", "oldest", "fewest-locks", "least-work", "spare-hit"}
	victimPolicies = map[string]deadlock.VictimPolicy{
		"youngest": deadlock.Youngest, "oldest": deadlock.Oldest, "fewest-locks": deadlock.FewestLocks,
		"least-work": deadlock.LeastWork, "spare-hit": deadlock.FewestHits,
	}
)

func newDetection(locks *lockmgr.Manager, params txnproto.Params) lockmgr.Policy {
	p := &detection{
		locks: locks, victim: deadlock.LowestPriority(victimPolicies[params.Choice("victim")]),
		trigger: triggers[params.Choice("detect")], interval: max(params.Duration("detect-interval"), 1),
		after: params.Duration("detect-after"), lockTimeout: params.Duration("lock-timeout"),
	}
	// On a single shard, a waiter that gets its lock waits for nothing, so the new edges to it close no cycle.
	locks.Table.QuietOvertaking = locks.Host.Shards() == 1
	if params.Choice("detect") == "probe" {
		p.global = deadlock.NewEdgeChasing(locks, p.victim)
	} else {
		p.global = deadlock.NewCentralized(locks, p.victim)
	}
	return p
}

// adaptToDetection declares that priorities matter only if deadlock victims are chosen, and names the granting policy.
func adaptToDetection(p *txnproto.Protocol, params txnproto.Params) {
	p.Priorities = params.Choice("detect") != "off"
	if params.Given("queue") {
		if queue := params.For([]txnproto.Param{param.Granting()}).Choice("queue"); queue != "fifo" {
			p.Help = strings.Replace(p.Help, "FIFO lock queues", "the granting policy "+queue, 1)
		}
	}
}
