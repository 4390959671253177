package realcluster

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"interleave/experiments/realcluster/load"
	"interleave/experiments/realcluster/transport"
	"interleave/internal/base/units"
	"interleave/reports/result"
	"interleave/txnproto"
)

const pollInterval = 5 * time.Millisecond

// run is one measurement. It implements load.Cluster.
type run struct {
	cluster *Cluster
	plan    *transport.Plan
	nodes   []*member
	network *transport.Network
	load    *load.Load
	final   load.FinalState
}

// Run measures one slice of a plan on new Raft groups, and checks it. The result covers the earlier slices too, and a failed
// check is its verdict. After an error, the cluster can only be closed. REQUIRES: Await has succeeded.
func (c *Cluster) Run(plan *transport.Plan, config load.Config) (*result.Result, error) {
	ctx, cancel := context.WithCancel(c.ctx)
	defer cancel()
	r := &run{cluster: c, plan: plan, nodes: c.members[:plan.Nodes]}
	for range r.nodes {
		r.final = append(r.final, map[txnproto.ShardID][]txnproto.Row{})
	}
	db, err := plan.NewDatabase()
	if err != nil {
		return nil, err
	}
	if r.network, err = transport.NewNetwork(ctx, plan, "clients"); err != nil {
		return nil, err
	}
	if r.load, err = load.New(ctx, db, config, r, r.network.Timers); err != nil {
		return nil, err
	}

	// After a failure, each of these steps returns at once.
	var addresses []string
	for _, answer := range r.ask(transport.Message{Kind: transport.Open, Plan: plan}) {
		addresses = append(addresses, answer.Text)
	}
	c.current.Store(r)
	r.ask(transport.Message{Kind: transport.Elect, Addresses: addresses})
	decided := r.load.Run()
	finished := r.settle(decided)
	r.network.Close() // An abandoned attempt may still have an operation and its abort in flight.
	r.load.Usage.Add(r.takeUsage())
	r.ask(transport.Message{Kind: transport.Dump})
	r.ask(transport.Message{Kind: transport.Close})
	if c.ctx.Err() != nil {
		return nil, context.Cause(c.ctx)
	}

	measured, err := r.load.Result(r.final)
	if err != nil {
		return nil, cmp.Or(context.Cause(c.ctx), err)
	}
	if !finished && measured.Verdict == result.VerdictOK {
		measured.Verdict = result.VerdictStalled
		measured.Why = "a commit was still unfinished " + units.Time(int64(config.StallTimeout)) + " after the end of the run"
	}
	addUsage(measured, plan, &r.load.Usage)
	return measured, nil
}

// ask sends a command to every node of the run. It returns their answers, or nil if the cluster has failed.
func (r *run) ask(command transport.Message) (answers []*transport.Message) {
	if r.cluster.ctx.Err() != nil {
		return nil
	}
	for _, node := range r.nodes {
		command.Node = node.id
		node.conn.Send(new(command))
	}
	// A node whose controller is in an endless loop keeps its connection alive. Elections take time for each shard.
	limit := r.load.StallTimeout + time.Duration(len(r.plan.Replicas))*r.plan.ElectionTimeout
	for _, node := range r.nodes {
		select {
		case answer := <-node.answers:
			answers = append(answers, answer)
		case <-time.After(limit):
			r.Fail(fmt.Errorf("%s has not answered for %s", node.name, units.Time(int64(limit))))
			return nil
		case <-r.cluster.ctx.Done():
			return nil
		}
	}
	return answers
}

// settle waits until every follower has applied its whole log and, if canFinish, no leader has an unfinished transaction.
// It reports whether all transactions have finished. One that has not is the protocol's fault, and the cluster remains usable.
func (r *run) settle(canFinish bool) bool {
	var previous []transport.ReplicaState
	for changed := time.Now(); ; time.Sleep(pollInterval) {
		var states []transport.ReplicaState
		for _, answer := range r.ask(transport.Message{Kind: transport.Poll}) {
			states = append(states, answer.Replicas...)
		}
		newest := map[txnproto.ShardID]uint64{}
		for _, s := range states {
			newest[s.Shard] = max(newest[s.Shard], s.Applied)
		}
		late := slices.IndexFunc(states, func(s transport.ReplicaState) bool { return s.Applied < newest[s.Shard] })
		busy := canFinish && slices.ContainsFunc(states, func(s transport.ReplicaState) bool { return s.Busy })
		switch {
		case late < 0 && !busy:
			return canFinish
		case !slices.Equal(states, previous):
			previous, changed = states, time.Now()
		case time.Since(changed) > r.load.StallTimeout:
			if late >= 0 {
				r.Fail(fmt.Errorf("a follower of shard %v does not catch up after the end of the run", states[late].Shard))
			}
			return false
		}
	}
}

// receive handles a node's message about the run, in that node's goroutine.
func (r *run) receive(from *member, m *transport.Message) {
	if m.Kind == transport.Rows {
		r.final[from.id][m.From] = append(r.final[from.id][m.From], m.Rows...)
		return
	}
	r.load.Receive(m)
}

func (r *run) Send(m *transport.Message) { r.network.Send(r.nodes[r.plan.Replicas[m.To][0]].conn, m) }
func (r *run) Fail(err error)            { r.cluster.fail(err) }
func (r *run) ResetUsage()               { r.takeUsage() }
