package sim

import (
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
)

// divideArrivals assigns the arrivals of an open loop to zones, nodes and clocks in fixed proportions. Otherwise the
// load on each zone, node or clock would depend on which sessions happen to be idle.
func (r *run) divideArrivals(cfg *client.Config) {
	clocks := r.stamping.Clocks
	skewed := clocks != nil && clocks.Bound() > 0 && (r.protocol.Draws != 0 || r.protocol.System != nil)
	cfg.Arrivals = clienthook.Arrivals{Rotate: skewed || cfg.AtNodes && r.spec.Machines > 1}
	severalZones := len(r.zones.ClientZones(cfg.Clients)) > 1
	if severalZones || r.homes.chosen || r.zones.Weighted != nil {
		cfg.ArrivalRegions, cfg.Arrivals.Cycle = r.zones, r.zones.Cycle()
		cfg.Arrivals.OneGenerator = severalZones && !r.homes.chosen
	}
}
