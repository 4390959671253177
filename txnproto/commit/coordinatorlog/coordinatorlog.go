// Package coordinatorlog implements the coordinator log protocol (Stamos and Cristian, 1990, 1993).
//
// Programs select a commit protocol by name, with the setting "commit" of [interleave/sim/spec].
//
// A participant logs nothing when it votes. Its vote carries its writes, the coordinator's single
// record holds the writes of all shards, and each participant logs its own when it receives the
// decision.
//
//	coordinator ─ prepare ──────► participant         validates; nothing is logged
//	coordinator ◄─ yes, writes ── participant         in doubt
//	coordinator ─► log                                Commit: decided; installs its own writes
//	coordinator ─ decision ─────► participant         installs its writes, releases its locks
//	                              participant ─► log  Install
//	coordinator ◄─ ack ────────── participant         the decision can be forgotten
//
// Each participant with writes costs four messages and one log record. The client waits for one
// log write.
//
// The cost moves to leader changes. A participant's new leader knows neither the branches that its
// predecessor prepared nor the commits that it applied but had not logged. Before it serves, the
// other shards send it those commits with its writes.
//
// One decided commit can depend on another: the predecessor released a row's lock at the first
// decision, and the second transaction then wrote the row. So a participant numbers its writes when
// it votes, the coordinators log the numbers, and the new leader applies them in that order.
// Undecided commits come last, since they still held their locks.
package coordinatorlog

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/commit/twophase"
)

// Protocol is registered as coordinator-log.
var Protocol = &commit.Protocol{
	Name:           "coordinator-log",
	Help:           "votes carry the participants' writes, and only the coordinator logs before the decision",
	Source:         "Stamos, Cristian 1990, 1993",
	UnloggedWrites: true,
	New: func(env commit.Env) commit.Role {
		v := &variant{env: env}
		return role{twophase.New(env, v), v}
	},
	Refuses: func(s commit.Setting) string {
		if s.Controller.Exposes() { // the votes' numbers would replace the versions that others have read
			return "exposes uncommitted writes"
		}
		return ""
	},
}

func init() { commit.Register(Protocol) }

// role adds the recovery of a participant to two-phase commit.
type role struct {
	*twophase.Role
	v *variant
}

// TakeOver applies the decided commits in the order of this shard's votes, and restores the others
// as prepared branches.
func (r role) TakeOver(pending []commit.Pending) {
	env := r.v.env
	slices.SortFunc(pending, func(a, b commit.Pending) int { return cmp.Compare(a.Puts[0].Version, b.Puts[0].Version) })
	for i := range pending {
		if p := &pending[i]; p.Committed && !env.Installed(&p.Tx) {
			r.v.install(&p.Tx, p.Coordinator, p.Puts)
		}
	}
	for i := range pending {
		if p := &pending[i]; !env.Installed(&p.Tx) {
			env.Restore(&p.Tx, p.Coordinator, p.Puts)
		}
	}
	r.Role.TakeOver(nil)
}

// variant implements twophase.Variant.
type variant struct {
	env    commit.Env
	writes []txnproto.Put // reused
	record commit.Record  // reused
}

func (*variant) Prepare(commit.Branch) bool { return true }

func (v *variant) Writes(b commit.Branch) []txnproto.Put {
	v.writes = append(v.writes[:0], b.Txn().Puts...)
	order := v.env.NewVersion()
	for i := range v.writes {
		v.writes[i].Version = order
	}
	return v.writes
}

func (v *variant) Decide(c commit.Coordination, r *commit.Record) {
	for i, p := range c.Participants() {
		if slices.Contains(r.Shards, p.Shard) {
			r.Remote = append(r.Remote, c.Writes(i))
		}
	}
	v.env.Append(r)
}

func (v *variant) Finish(b commit.Branch, o txnproto.Outcome) {
	if o == txnproto.Committed {
		v.install(&b.Txn().Info, b.Coordinator(), b.Txn().Puts)
	}
}

func (v *variant) install(tx *txnproto.Info, coordinator txnproto.ShardID, puts []txnproto.Put) {
	v.record = commit.Record{Effect: commit.Install, Outcome: txnproto.Committed, Tx: *tx, Coordinator: coordinator, Puts: puts}
	v.env.Apply(&v.record)
}
