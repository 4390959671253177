package spec

import (
	"time"

	"interleave/internal/base/units"
	"interleave/sim/clock"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// timestampFields are the settings of where timestamps come from.
func timestampFields() []Field {
	source := choice(Field{
		Name: "timestamps", Group: groupTimestamps, Default: "counter",
		Choices: func() []string { return client.TimestampSourceNames },
		Help:    "timestamp source: counter (global, zero cost), clock (each client's local clock) or oracle (a central timestamp server)",
	}, nil)
	source.set = func(r *Run, s string) error {
		t, err := client.ParseTimestampSource(s)
		if err != nil {
			return unknownName("timestamps", s, client.TimestampSourceNames)
		}
		r.Timestamps = t
		return nil
	}
	source.get = func(r *Run) string { return r.Timestamps.String() }
	with := func(t client.TimestampSource, f Field) Field {
		return only("timestamps", "timestamps "+t.String(), func(r *Run) bool { return r.Timestamps == t }, f)
	}
	skewed := func(f Field) Field {
		return with(client.FromClock, only("clock-skew", "a clock-skew above 0s", func(r *Run) bool { return r.ClockSkew > 0 }, f))
	}
	return []Field{
		source,
		with(client.FromClock, duration(Field{
			Name: "clock-skew", Group: groupTimestamps, Default: "0s",
			Help: "with --timestamps clock: maximum clock offset; each client's offset is uniform within ± this value",
		}, func(r *Run) *time.Duration { return &r.ClockSkew })),
		skewed(decimal(Field{
			Name: "clock-drift", Group: groupTimestamps, Default: "0", Max: clock.MaxDrift,
			Help: "with --timestamps clock: maximum drift rate, in parts per million; drift reverses at the skew bound",
		}, func(r *Run) *float64 { return &r.ClockDrift })),
		skewed(boolean(Field{
			Name: "clock-catch-up", Group: groupTimestamps, Default: "false",
			Help: "with --timestamps clock: after a timestamp-order abort, a client advances its clock past the shard's highest observed timestamp",
		}, func(r *Run) *bool { return &r.ClockCatchUp })),
		with(client.FromOracle, dist(Field{
			Name: "oracle-service", Group: groupTimestamps, Default: "10µs",
			Help: "with --timestamps oracle: CPU time per timestamp request (distribution)",
		}, func(r *Run) *rng.Dist { return &r.OracleService })),
	}
}

// checkTimestampSource refuses clocks where the protocol is not correct with them.
func (r *Run) checkTimestampSource(p *txnproto.Protocol) error {
	if r.Timestamps == client.FromClock && p.Draws != 0 && !p.OnClocks() {
		return r.incompatible("timestamps", "protocol", "needs the timestamps of its snapshots in real-time order", "counter or oracle")
	}
	return nil
}

// checkTimestamps checks that clock timestamps last for the length of the run.
func (r *Run) checkTimestamps() error {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	if !ok || r.Timestamps != client.FromClock || p.Draws == 0 {
		return nil
	}
	if span := r.MaxVirtualTime + ElectionBound + 2*r.ClockSkew; span > client.LongestClocked(r.Clients) {
		return clashf([]string{"max-virtual-time", "clients", "clock-skew"}, "max-virtual-time: %s would overflow clock timestamps with %d clients and clock-skew %s: want at most %v",
			units.Duration(r.MaxVirtualTime), r.Clients, units.Duration(r.ClockSkew), client.LongestClocked(r.Clients)-ElectionBound-2*r.ClockSkew)
	}
	return nil
}
