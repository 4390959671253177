// Package detock implements Detock (Nguyen, Miller and Abadi, "Detock: High Performance Multi-region Transactions at
// Scale", SIGMOD 2023). Package replica has the logs of the homes, and the execution in every region.
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// A multi-home transaction goes directly to its homes, and so takes one round trip. Homes can then log such
// transactions in different orders, which causes deadlocks:
//
//	ordering.go  opportunistic ordering makes them rare: homes wait until a timestamp that the forwarder has chosen
//	resolver.go  deterministic deadlock resolution ends them without an abort, in the same way in every region
//
// # Departures
//
//   - Rows never move to another home.
//   - Clocks are exact. The estimates of the authors' implementation include the offsets between clocks, so that
//     constant offsets cancel.
//   - A shard probes its delays only while it forwards multi-home transactions.
package detock

import (
	"time"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/deterministic/replica"
)

const opportunistic = "opportunistic"

func init() {
	interval := replica.Interval("resolver-interval", "40ms", "interval at which a shard exchanges its dependencies and resolves deadlocks")
	interval.Needs = append(interval.Needs, replica.NeedsRegions)
	txnproto.Register(replica.Declare(txnproto.Protocol{
		Name:   "detock",
		Help:   "Detock: as slog, but without a global order; every region resolves the deadlocks of multi-home transactions in the same way, without aborts",
		Source: "Nguyen, Miller, Abadi 2023",
		Params: []txnproto.Param{
			interval,
			{
				Name: "ordering", Kind: txnproto.ParamChoice, Default: opportunistic, Choices: []string{opportunistic, "arrival"},
				Help:  "when homes log a multi-home transaction: opportunistic = they hold it until it should have reached the farthest of them; arrival = at once",
				Needs: []*txnproto.ParamNeed{replica.NeedsRegions},
			},
			{
				Name: "overshoot", Kind: txnproto.ParamDuration, Default: "2ms", Max: float64(10 * time.Second),
				Requires: txnproto.ParamCondition{Param: "ordering", Value: opportunistic},
				Help:     "margin that is added to the estimated delay to the farthest home",
				Needs:    []*txnproto.ParamNeed{replica.NeedsRegions},
			},
			{
				Name: "probe-interval", Kind: txnproto.ParamDuration, Default: "200ms",
				Requires: txnproto.ParamCondition{Param: "ordering", Value: opportunistic},
				Help:     "shortest interval between two measurements of the delays to the regions",
				Needs:    []*txnproto.ParamNeed{replica.NeedsRegions},
			},
		},
		NewReplica: newShard,
	}))
}

func newShard(h txnproto.Host, p txnproto.Params) txnproto.Controller {
	o := &ordering{opportunistic: p.Choice("ordering") == opportunistic, overshoot: p.Duration("overshoot"), probeInterval: p.Duration("probe-interval")}
	r := &resolver{interval: p.Duration("resolver-interval")}
	design := replica.DesignOf(p)
	design.Order, design.Requested = o.order, r.onRequested
	design.Receive = func(from txnproto.ShardID, p commit.Payload) {
		if reported, ok := p.(dependencies); ok {
			r.receive(reported)
		} else {
			o.receive(from, p)
		}
	}
	s := replica.New(h.(commit.ReplicaHost), design)
	o.s, o.delays, r.s = s, make([]delayEstimate, s.Geography.Regions), s
	return s
}
