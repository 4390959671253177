package spec

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/parts"
	"interleave/internal/base/units"
	"interleave/internal/engine/commitwire"
	"interleave/nodes"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/commit"
	"interleave/workloads/pgbench"
)

// checkParts refuses a commit protocol, write path, read path or other part that does not work with the run's
// other parts. Its errors come from Run.incompatible, so that a sweep skips the run.
func (r *Run) checkParts() error {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	if !ok {
		return nil // checkProtocol reports it
	}
	if err := r.checkCommit(p); err != nil {
		return err
	}
	return cmp.Or(r.checkSystem(), r.checkWritePath(p), r.checkReadPath(p), r.checkPageWrites(), r.checkTimestampSource(p))
}

// checkCommit asks the commit protocol whether it is safe with controller p.
func (r *Run) checkCommit(p *txnproto.Protocol) error {
	c, ok := commit.Named(r.Commit)
	if !ok || c.Refuses == nil {
		return nil
	}
	p = r.controller(p)
	setting := commitwire.NewSetting(p, r.Timestamps == client.FromClock && p.ClockCommit, r.Timestamps == client.FromOracle)
	reason := c.Refuses(setting)
	if reason == "" {
		return nil
	}
	var safe []string
	for _, other := range commit.Protocols() {
		if other.Refuses == nil || other.Refuses(setting) == "" {
			safe = append(safe, other.Name)
		}
	}
	return r.incompatible("commit", "protocol", reason, strings.Join(safe, " or "))
}

// checkSystem refuses what no system models.
func (r *Run) checkSystem() error {
	if r.system() != nil && r.Workload == pgbench.Name {
		return r.incompatible("workload", "protocol", "models the key-value layer of a system, not its SQL locking", "another workload")
	}
	return nil
}

// checkWritePath refuses buffered writes where a write must reach its shard at once.
func (r *Run) checkWritePath(p *txnproto.Protocol) error {
	if !r.BuffersWrites() {
		return nil
	}
	p = r.controller(p)
	other, reason := "protocol", ""
	switch {
	case p.Declares, p.Sequenced:
		reason = "locks its write set before execution"
	case p.Exposes():
		reason = "exposes uncommitted writes"
	case p.LocksDatabase:
		reason = "takes the database's write lock at the first write"
	case p.Writes == txnproto.WritesImmediate:
		reason = "must see each write when it is issued"
	case r.Workload == pgbench.Name:
		other, reason = "workload", "needs the locks and constraint checks of each statement at once"
	default:
		return nil
	}
	return r.incompatible("write-path", other, reason, writeImmediate)
}

// checkReadPath refuses read-index where the log already confirms the leader, and unsafe follower reads.
func (r *Run) checkReadPath(p *txnproto.Protocol) error {
	if r.LeaderReads() == nodes.ReadFollower {
		return r.checkFollowerReads(r.controller(p))
	}
	if p.Sequenced && r.LeaderReads() == nodes.ReadIndex {
		return r.incompatible("read-path", "protocol", "orders its reads through the replicated log", readPathNames[nodes.ReadLease])
	}
	return nil
}

func (r *Run) checkFollowerReads(p *txnproto.Protocol) error {
	other, reason := "protocol", ""
	switch {
	case p.System != nil && !p.FollowerReads:
		reason = "does not model closed timestamps"
	case !p.Versioning.KeepsOld():
		reason = "keeps no old versions"
	case p.Versioning != txnproto.VersionByCommit:
		reason = "must see every read, to reject the writes that come too late for it"
	case !p.FollowerReads:
		reason = "may need to track or lock the reads of read-only transactions"
	case r.Workload == pgbench.Name:
		other, reason = "workload", "takes the snapshots and table locks of its statements at the leader"
	case r.Replication == "none":
		other, reason = "replication", "has no followers"
	case r.Replicas == 1:
		other, reason = "replicas", "leaves no followers"
	case r.Timestamps == client.FromClock && r.MaxStaleness() <= 2*r.ClockSkew:
		return r.incompatible("staleness", "clock-skew", "lets two clocks differ by at least that much", "more than "+units.Duration(2*r.ClockSkew))
	default:
		return nil
	}
	return r.incompatible("read-path", other, reason, readPathNames[nodes.ReadLease])
}

// checkPageWrites refuses forced page writes where no commit waits for the data disks.
func (r *Run) checkPageWrites() error {
	if r.PageWrites != "commit" || r.PageIO.IsZero() {
		return nil
	}
	if reason := cmp.Or(r.Avoids(txnproto.CostForcedPageWrites), r.Avoids(txnproto.CostPageWrites)); reason != "" {
		return r.incompatible("page-writes", "protocol", reason, "later")
	}
	return nil
}

// checkTimestampSource refuses clocks where the protocol is not correct with them.
func (r *Run) checkTimestampSource(p *txnproto.Protocol) error {
	if r.Timestamps == client.FromClock && p.Draws != 0 && !p.OnClocks() {
		return r.incompatible("timestamps", "protocol", "needs the timestamps of its snapshots in real-time order", "counter or oracle")
	}
	return nil
}

// incompatible returns the error for the run's value of setting, which its value of other rules out.
func (r *Run) incompatible(setting, other, reason, want string) error {
	return clashf([]string{setting, other}, "%w", &parts.IncompatibleError{
		Setting: setting, Value: r.Get(setting), Other: other, OtherValue: r.Get(other), Reason: reason, Want: want,
	})
}

// skipIncompatible drops the runs whose parts do not work together, and returns a note for each
// reason. If that is all runs, it returns the error of the first.
func skipIncompatible(runs []Run) (kept []Run, notes []string, err error) {
	var reasons []parts.IncompatibleError // without OtherValue
	others := map[parts.IncompatibleError][]string{}
	kept = runs[:0]
	for i := range runs {
		var e *parts.IncompatibleError
		refusal := runs[i].checkParts()
		if !errors.As(refusal, &e) {
			kept = append(kept, runs[i])
			continue
		}
		reason := *e
		if reason.OtherValue = ""; others[reason] == nil {
			reasons = append(reasons, reason)
		}
		if !slices.Contains(others[reason], e.OtherValue) {
			others[reason] = append(others[reason], e.OtherValue)
		}
		if err == nil {
			err = refusal
		}
	}
	if len(kept) == 0 {
		return nil, nil, err
	}
	for _, e := range reasons {
		subject := "it"
		if len(others[e]) > 1 {
			subject = "each"
		}
		notes = append(notes, fmt.Sprintf("skipping %s %s with %s %s: %s %s", e.Setting, e.Value, e.Other, strings.Join(others[e], ", "), subject, e.Reason))
	}
	return kept, notes, nil
}
