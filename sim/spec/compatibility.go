package spec

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/parts"
	"interleave/internal/base/units"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/commitwire"
	"interleave/txnproto/engine/execmode"
	"interleave/workloads/pgbench"
)

// compatibility checks that the components of a run work together: its protocol, commit protocol, write
// path, read path, page writes and timestamp source.
type compatibility struct {
	run      *Run
	protocol *txnproto.Protocol // as registered
	// controller is the protocol as adapted to the run's parameters and write path.
	controller *txnproto.Protocol
}

// checkCompatibility returns an error that wraps a parts.IncompatibleError if the components of a run do
// not work together. A sweep skips such a run.
func checkCompatibility(r *Run) error {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	if !ok {
		return nil // the validator reports the unknown protocol
	}
	c := compatibility{r, p, r.Design().adaptedProtocol()}
	if err := c.checkCommit(); err != nil {
		return err
	}
	return cmp.Or(c.checkFile(), c.checkSystem(), c.checkHomes(), c.checkFullReplication(), c.checkLeaderless(), c.checkWritePath(), c.checkReadPath(), c.checkPageWrites(), c.checkTimestampSource())
}

// checkCommit asks the commit protocol whether it is safe with the run's concurrency control protocol.
func (c *compatibility) checkCommit() error {
	r, p := c.run, c.controller
	chosen, ok := commit.Named(r.Commit)
	if !ok || chosen.Refuses == nil {
		return nil
	}
	setting := commitwire.NewSetting(p, r.Timestamps == client.FromClock && p.ClockCommit, r.Timestamps == client.FromOracle)
	reason := chosen.Refuses(setting)
	if reason == "" {
		return nil
	}
	var safe []string
	for _, other := range commit.Protocols() {
		if other.Refuses == nil || other.Refuses(setting) == "" {
			safe = append(safe, other.Name)
		}
	}
	return c.incompatible("commit", "protocol", reason, strings.Join(safe, " or "))
}

// checkSystem rejects the SQL workload for a model of a whole system, such as spanner, since those models have
// no SQL layer.
func (c *compatibility) checkSystem() error {
	if systemNamed(c.run.Protocol) != nil && c.run.Workload == pgbench.Name {
		return c.incompatible("workload", "protocol", "models the key-value layer of a system, not its SQL locking", "another workload")
	}
	return nil
}

// checkWritePath rejects buffered writes if a write must reach its shard immediately.
func (c *compatibility) checkWritePath() error {
	r, p := c.run, c.controller
	if !r.Design().BuffersWrites() {
		return nil
	}
	other, reason := "protocol", execmode.WhyUnbuffered(p)
	switch {
	case reason != "":
	case r.Workload == pgbench.Name:
		other, reason = "workload", "needs the locks and constraint checks of each statement at once"
	default:
		return nil
	}
	return c.incompatible("write-path", other, reason, writeImmediate)
}

// checkReadPath rejects unsafe follower reads, and read-index if the log already confirms leadership.
func (c *compatibility) checkReadPath() error {
	if c.run.ReadPath == readFollower {
		return c.checkFollowerReads()
	}
	if execmode.Of(c.protocol).LogsReads() && c.run.ReadPath == readIndex {
		return c.incompatible("read-path", "protocol", "orders its reads through the replicated log", readLease)
	}
	return nil
}

func (c *compatibility) checkFollowerReads() error {
	r, p := c.run, c.controller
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
	case r.Timestamps == client.FromClock && r.Design().MaxStaleness() <= 2*r.ClockSkew:
		return c.incompatible("staleness", "clock-skew", "lets two clocks differ by at least that much", "more than "+units.Duration(2*r.ClockSkew))
	default:
		return nil
	}
	return c.incompatible("read-path", other, reason, readLease)
}

// checkPageWrites rejects page-writes=commit (the force policy) if the protocol's commits never wait for the
// data disks.
func (c *compatibility) checkPageWrites() error {
	if reason := c.run.Design().cannotForcePages(); reason != "" {
		return c.incompatible("page-writes", "protocol", reason, "later")
	}
	return nil
}

// checkTimestampSource rejects timestamps from local clocks if the protocol is not correct with such timestamps.
func (c *compatibility) checkTimestampSource() error {
	if p := c.protocol; c.run.Timestamps == client.FromClock && p.Draws != 0 && !p.OnClocks() {
		return c.incompatible("timestamps", "protocol", "needs the timestamps of its snapshots in real-time order", "counter or oracle")
	}
	return nil
}

// incompatible returns the error for two settings, named by setting and other, whose values cannot be combined.
func (c *compatibility) incompatible(setting, other, reason, want string) error {
	return c.incompatibleWanting(setting, other, reason, message.Text(want))
}

// incompatibleWanting is incompatible for a remedy that refers to settings.
func (c *compatibility) incompatibleWanting(setting, other, reason string, want message.Message) error {
	return conflictOf([]string{setting, other}, &parts.IncompatibleError{
		Setting: setting, Value: c.run.Get(setting), Other: other, OtherValue: c.run.Get(other), Reason: reason, Want: want,
	})
}

// skipIncompatible drops the runs whose components are incompatible, and returns a note for each
// reason. If no run remains, or none of a protocol that must have one, it returns the error of the first such run.
func (a assignments) skipIncompatible(runs []Run) (kept []Run, notes []string, err error) {
	type cause struct{ setting, value, other, reason, want string }
	var causes []cause
	others := map[cause][]string{} // the values of the other setting
	var insisted []string          // the protocols that must have a run, and have lost one
	failures := map[string]error{}
	kept = runs[:0]
	for i := range runs {
		var e *parts.IncompatibleError
		failure := checkCompatibility(&runs[i])
		if !errors.As(failure, &e) {
			kept = append(kept, runs[i])
			continue
		}
		c := cause{e.Setting, e.Value, e.Other, e.Reason, e.Want.String()}
		if others[c] == nil {
			causes = append(causes, c)
		}
		if !slices.Contains(others[c], e.OtherValue) {
			others[c] = append(others[c], e.OtherValue)
		}
		if p := runs[i].Protocol; failures[p] == nil && a.insistsOn(p, e.Setting) {
			insisted, failures[p] = append(insisted, p), failure
		}
		err = cmp.Or(err, failure)
	}
	if len(kept) == 0 {
		return nil, nil, err
	}
	for _, p := range insisted {
		if !anyRun(kept, func(r *Run) bool { return r.Protocol == p }) {
			return nil, nil, failures[p]
		}
	}
	for _, c := range causes {
		subject := "it"
		if len(others[c]) > 1 {
			subject = "each"
		}
		notes = append(notes, fmt.Sprintf("skipping %s %s with %s %s: %s %s", c.setting, c.value, c.other, strings.Join(others[c], ", "), subject, c.reason))
	}
	return kept, notes, nil
}
