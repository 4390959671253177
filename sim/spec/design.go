package spec

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"interleave/internal/base/parts"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/commitpath"
	"interleave/txnproto/engine/commitwire"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/engine/policies"
)

// Design describes how a run executes its transactions: its protocol, as adapted to its parameters, together with its
// commit protocol and its paths for reads and writes. It reads the run whenever it is asked, and becomes invalid if the
// run's protocol changes.
type Design struct {
	run *Run
	// protocol is nil if the run's protocol is not registered, which Validate reports.
	protocol *txnproto.Protocol
}

// Design returns how the run executes its transactions.
func (r *Run) Design() Design {
	p, _ := txnproto.ProtocolNamed(r.Protocol)
	return Design{r, p}
}

// AtomicCommit returns the run's commit protocol. REQUIRES: the run is valid.
func (d Design) AtomicCommit() *commit.Protocol {
	if s := systemNamed(d.run.Protocol); s != nil {
		return s.Commit
	}
	if p, ok := commit.Named(d.run.Commit); ok {
		return p
	}
	return commitwire.DefaultProtocol(d.adaptedProtocol())
}

// adaptedProtocol returns the concurrency control protocol as adapted to the run's parameters and write path.
// Invalid parameters are ignored. REQUIRES: the protocol is registered.
func (d Design) adaptedProtocol() *txnproto.Protocol {
	p := d.protocol
	if params, err := d.Params(); err == nil {
		p = p.Under(params)
	}
	if d.BuffersWrites() {
		return commitpath.Buffered(p)
	}
	return p
}

// Params returns the validated parameters of the run's protocol.
func (d Design) Params() (txnproto.Params, error) {
	p, err := ProtocolNamed(d.run.Protocol)
	if err != nil {
		return txnproto.Params{}, err
	}
	return policies.ProtocolParams(p, d.run.Param)
}

// FixedSettings returns the settings that the run's protocol fixes, with their values. It is empty
// unless the protocol is a system.
func (d Design) FixedSettings() map[string]string {
	s := systemNamed(d.run.Protocol)
	if s == nil {
		return nil
	}
	fixed := map[string]string{}
	if params, err := d.Params(); err == nil && s.Settings != nil {
		maps.Copy(fixed, s.Settings(params))
	}
	fixed["commit"] = commit.Default
	return fixed
}

// Avoids returns the reason why the run's protocol or commit protocol does not incur the cost c, or "" if the
// cost is incurred. REQUIRES: the protocol is registered.
func (d Design) Avoids(c txnproto.Cost) string {
	p := d.adaptedProtocol()
	reason := cmp.Or(p.Avoids[c], d.AtomicCommit().Avoids[c])
	if params, err := d.Params(); reason == "" && c == txnproto.CostCheckCPU && err == nil && p.Coarse != nil && p.Coarse(params) > 0 {
		return "can lock many rows at once"
	}
	return reason
}

// Guarantees returns the isolation level that the run guarantees for each level that a transaction
// can request, or nil if its parameters are invalid.
func (d Design) Guarantees() []string {
	params, err := d.Params()
	if err != nil || d.protocol == nil {
		return nil
	}
	var levels []string
	for l := range txnproto.NumLevels {
		levels = append(levels, d.protocol.PromisedTo(l, params))
	}
	return levels
}

// ClockBound returns the maximum clock error under which the run's protocol keeps its guarantee. It
// reports false if the protocol declares no such bound; see commit.System.ClockBound.
func (d Design) ClockBound() (time.Duration, bool) {
	s := systemNamed(d.run.Protocol)
	if s == nil || s.ClockBound == nil {
		return 0, false
	}
	params, err := d.Params()
	if err != nil {
		return 0, false
	}
	return s.ClockBound(params, d.run.ClockSkew), true
}

// Services returns the services of the run's commit protocol. It is empty if the protocol or its
// parameters are not valid.
func (d Design) Services() []commit.ServiceType {
	if d.protocol == nil {
		return nil
	}
	declare := d.AtomicCommit().Services
	if declare == nil {
		return nil
	}
	params, err := d.Params()
	if err != nil {
		return nil
	}
	return declare(params)
}

// HasOracle reports whether the run gets its timestamps from a timestamp oracle. In the numbering of services,
// the oracle comes after those that Services returns.
func (d Design) HasOracle() bool {
	return d.protocol != nil && d.run.Timestamps == client.FromOracle && d.adaptedProtocol().Draws != 0
}

// Leaderless reports whether the run's protocol replaces Raft; see txnproto.Protocol.Leaderless.
func (d Design) Leaderless() bool { return d.protocol != nil && d.protocol.Leaderless }

// RunsAtNodes reports whether a client hands each request to one node. Under a leaderless protocol, it sends a stored
// procedure to all replicas by itself.
func (d Design) RunsAtNodes() bool { return d.run.Logic == "node" && !d.Leaderless() }

// BuffersWrites reports whether clients keep their writes until they commit.
func (d Design) BuffersWrites() bool { return d.run.WritePath == writeBuffered }

// MaxStaleness returns the staleness bound of follower reads, or 0 under another read path.
func (d Design) MaxStaleness() time.Duration {
	if d.run.ReadPath != readFollower {
		return 0
	}
	return cmp.Or(d.run.Staleness, defaultStaleness)
}

// IsAlteredBy reports whether a change alters the design of the run's protocol, rather than an assumption under
// which designs are compared. That is so for the protocol's parameters, unless they declare themselves assumptions,
// for a setting whose value the protocol chooses, such as where calvin runs a transaction's logic, and for the parts of
// a whole system, such as spanner's read path. REQUIRES: the protocol is registered.
func (d Design) IsAlteredBy(c Change) bool {
	protocol := d.protocol
	if c.Setting == "param" {
		_, declared := policies.FindParam(d.run.Policies().Owners(), c.Param)
		return declared != nil && !declared.Assumption
	}
	chosen := protocol.Defaults[c.Setting] // the protocol's own value
	ownPart := protocol.System != nil && parts.Is(c.Setting)
	if c.Setting == "commit" {
		controller := d.adaptedProtocol()
		if needsNone := d.run.Logic == "node" && execmode.Of(controller).CanRunAtShards(); controller.CoordinatorLog && !needsNone {
			chosen = commitwire.DefaultProtocol(controller).Name
		}
	}
	if c.Setting == rpcsInFlightName && protocol.Defaults[logWritesName] == writesAsync {
		chosen = "0" // its log has an unlimited pipeline
	}
	f, err := fieldNamed(c.Setting)
	return err == nil && f.usedIn(d.run) && (f.design || ownPart && c.Value != f.Default || chosen != "" && chosen != c.Value)
}

func (d Design) supportsCopies() bool { return d.protocol != nil && commit.HasReplica(d.protocol) }

func (d Design) ordersGlobally() bool { return d.protocol != nil && d.protocol.OrdersGlobally }

// hasStage reports whether the run's protocol has a stage with this cost.
func (d Design) hasStage(cost txnproto.StageCost) bool {
	p := d.protocol
	if p == nil {
		return false
	}
	if p.Adapt != nil {
		p = d.adaptedProtocol()
	}
	return slices.ContainsFunc(p.Stages, func(s txnproto.Stage) bool { return s.Cost == cost })
}

// cannotForcePages returns the reason why the run's page-writes=commit cannot take effect, or "" if there is none.
func (d Design) cannotForcePages() string {
	if d.protocol == nil || d.run.PageWrites != "commit" || d.run.PageIO.IsZero() {
		return ""
	}
	return cmp.Or(d.Avoids(txnproto.CostForcedPageWrites), d.Avoids(txnproto.CostPageWrites))
}
