package sim

import (
	"cmp"
	"fmt"
	"time"

	"interleave/internal/base/userbug"
	"interleave/internal/kernel/fault"
	"interleave/nodes"
	"interleave/txnproto"
	"interleave/txnproto/audit"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/history"
)

// startAudit makes the clients report their reads and writes to an audit.Ledger, for the data checks. In a run with
// faults, the clients also report to an auditor.
func (r *run) startAudit(cfg *client.Config) {
	if r.pilot == nil && r.retain == 0 {
		r.ledger = audit.NewLedger(r.ledgerConfig())
		cfg.Programs = r.ledger
	}
	if !r.faults.plan.HasFailures() {
		return
	}
	a := &auditor{
		Observer: cfg.Observer, watcher: cfg.Watcher, loop: r.loop, shardOf: r.placement.ShardOf,
		service: audit.NewService(r.spec.Shards, minOutage(r.slowestUncontended)),
	}
	r.faults.auditor, cfg.Observer, cfg.Watcher = a, a, a
}

// ledgerConfig returns the configuration of the run's audit.Ledger.
func (r *run) ledgerConfig() audit.Config {
	cfg := audit.Config{
		Workload: r.workload, Clients: r.spec.Clients, ShardOf: r.placement.ShardOf, Now: r.loop.Now,
		LogsInput: r.spec.Logic == "node" && execmode.Of(r.protocol).CanRunAtShards(),
		KeyName:   r.keyName, ValueName: valueNamer(r.workload),
	}
	var jumps time.Duration
	for _, f := range r.faults.plan {
		if f.Kind == fault.ClockJump {
			jumps += time.Duration(f.Value).Abs()
		}
	}
	cfg.Staleness, cfg.MaxStaleness = max(2*r.spec.ClockSkew, r.spec.Design().MaxStaleness())+jumps, r.maxStaleness(jumps)
	if r.protocol.Leaderless {
		cfg.ReplicaLag = func() time.Duration { return nodes.ReplicaLag(r.cluster) }
	}
	for l := range cfg.DirtyReads {
		level, err := history.ParseLevel(r.protocol.PromisedTo(txnproto.Level(l), r.params))
		cfg.DirtyReads[l] = err == nil && level <= history.ReadUncommitted
	}
	return cfg
}

// valueNamer returns the function that formats w's values in messages.
func valueNamer(w txnproto.Workload) func(txnproto.Key, txnproto.Value) string {
	rows, _ := w.(rowFormatter)
	return func(k txnproto.Key, v txnproto.Value) (name string) {
		name = fmt.Sprint("value ", v)
		if rows != nil {
			defer func() { _ = recover() }() // AppendRow panics if a corrupt value refers to no row
			name = "row (" + string(rows.AppendRow(nil, k, v)) + ")"
		}
		return name
	}
}

// clientsOfCluster returns the interface through which the cluster calls the clients. In a run with faults, the result
// is an auditedClients, which also reports to the auditor.
func (r *run) clientsOfCluster() nodes.Clients {
	if a := r.faults.auditor; a != nil {
		return auditedClients{r.clients, a}
	}
	return r.clients
}

func (r *run) keyName(k txnproto.Key) string {
	if w, ok := r.workload.(txnproto.KeyNamer); ok {
		return w.KeyName(k)
	}
	return fmt.Sprint("key ", k)
}

// checkedProtocol returns the protocol with the isolation levels that the run is checked against. These can differ
// from the levels that the protocol declares.
//
// In a run with faults, serializable becomes strict serializable if the protocol preserves real-time order. The
// stricter check detects stale reads at a deposed leader, which are still serializable. With follower reads, which
// do not preserve real-time order, strict serializable becomes serializable.
func (r *run) checkedProtocol() *txnproto.Protocol {
	p := r.protocol
	from, to := history.Serializable, history.StrictSerializable
	switch {
	case r.spec.Design().MaxStaleness() > 0:
		from, to = to, from
	case !r.spec.Faults().HasFailures() || !r.ordersInRealTime():
		return p
	}
	adjust := func(level string) string {
		if level == from.String() {
			return to.String()
		}
		return level
	}
	checked := *p
	checked.PromiseWith = func(params txnproto.Params) string { return adjust(p.Promised(params)) }
	checked.Levels = func(l txnproto.Level, params txnproto.Params) string { return adjust(p.PromisedTo(l, params)) }
	return &checked
}

// ordersInRealTime reports whether the protocol preserves real-time order in this run. A protocol that takes its
// begin timestamps from the clients' clocks does not preserve that order.
func (r *run) ordersInRealTime() bool {
	return r.protocol.RealTime && (r.protocol.Draws&txnproto.DrawsBegin == 0 || r.spec.Timestamps != client.FromClock)
}

// explainPanic adds the first failed data check to the message of a panic. A program that has read a wrong row can
// panic before the checks are reported, which would hide the cause. The caller must defer explainPanic.
func explainPanic(l *audit.Ledger) {
	if l == nil {
		return
	}
	f := l.Findings()
	if why := cmp.Or(f.Writes, f.ExactlyOnce, f.Atomicity, f.Reads); why != "" {
		if p := recover(); p != nil {
			if bug := userbug.Of(p); bug != nil {
				panic(userbug.Errorf("%v\nafter a failed data check: %s", bug, why))
			}
			panic(fmt.Sprintf("%v, after a failed data check: %s", p, why))
		}
	}
}
