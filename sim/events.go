package sim

import (
	"interleave/internal/kernel/fault"
	"interleave/nodes"
	"interleave/nodes/runevent"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// attachEvents describes a cluster to its event recorder.
func attachEvents(cfg *nodes.Config, clients int) {
	c := runevent.Cluster{Nodes: cfg.Machines, Clients: clients, Classes: cfg.Workload.Classes(), Replicas: make([][]txnproto.NodeID, cfg.Shards)}
	if w, ok := cfg.Workload.(txnproto.KeyNamer); ok {
		c.KeyName = w.KeyName
	}
	for s := range c.Replicas {
		for j := range cfg.Replicas {
			c.Replicas[s] = append(c.Replicas[s], cfg.ReplicaNode(s, j))
		}
	}
	cfg.Events.Attach(cfg.Loop, c)
}

// attemptBegan reports the start of an attempt to the run's events and to its timeline.
func (r *run) attemptBegan(tx *txnproto.Info) {
	if r.events.On() && r.events.Follows(tx.Request) {
		r.events.Add(runevent.AttemptBegan{Txn: tx.ID, Request: tx.Request, Client: tx.Client, Class: tx.Class, Number: tx.Attempt})
	}
	if t := r.opt.Timeline; t != nil {
		t.Began(tx, r.loop.Now())
	}
}

// attemptEvents reports the ends of the clients' attempts as events, and forwards every record to the embedded Observer.
type attemptEvents struct {
	client.Observer
	events *runevent.Recorder
}

// AttemptEnded implements client.Observer.
func (o attemptEvents) AttemptEnded(a *client.AttemptRecord) {
	if o.events.Follows(a.Request) {
		o.events.Add(runevent.AttemptEnded{Txn: a.Txn, Outcome: a.Outcome, Reason: a.Reason})
	}
	o.Observer.AttemptEnded(a)
}

// faultEvents returns a value for fault.Config.OnChange that reports the faults as events.
func faultEvents(events *runevent.Recorder) func(int, fault.Record) {
	return func(id int, f fault.Record) {
		switch {
		case !events.On():
		case f.Healed:
			events.Add(runevent.FaultEnded{ID: id})
		default:
			started := runevent.FaultStarted{ID: id, Fault: f.Fault, Targets: f.Targets}
			for _, n := range f.Nodes {
				started.Nodes = append(started.Nodes, txnproto.NodeID(n))
			}
			events.Add(started)
		}
	}
}
