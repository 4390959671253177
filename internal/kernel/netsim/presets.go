package netsim

import (
	"fmt"
	"strings"
	"time"

	"interleave/internal/base/names"
	"interleave/internal/base/zones"
	"interleave/internal/kernel/rng"
)

// PresetInfo describes a preset.
type PresetInfo struct {
	Name  string
	Help  string   // one sentence
	Zones []string // names, in order
}

type preset struct {
	PresetInfo
	// roundTrip has the round-trip times from a zone (row) to a zone (column), in microseconds. The
	// diagonal has those within a zone.
	roundTrip      [][]int64
	jitter         rng.Dist // lognormal; config replaces its median
	bytesPerSecond int64
}

// The round-trip times of the first three presets are published measurements: IBM Cloud, "Network latency
// dashboards", VPC documentation, https://cloud.ibm.com/docs/vpc?topic=vpc-network-latency-dashboard. They
// are 30-day means of netperf TCP_RR between Linux virtual machines. The times between regions and between
// zones are from 3 February to 3 March 2024, and those within a zone are from Dallas, 17 August to 15
// September 2024. The two directions of a pair were measured separately, and the table preserves their
// difference of up to a millisecond.
//
// The one-way latency is taken as half the round trip from the sender. The source gives no distribution,
// so the jitter is an assumption. It is lognormal, with the one-way latency as its median, and a sigma of
// 0.05 between regions (the p99 is 12% above the median), 0.1 between zones and 0.2 in a LAN. The
// bandwidths are assumptions too: 1 Gbit/s between regions, and 10 Gbit/s elsewhere.
var presets = []preset{
	{
		PresetInfo: PresetInfo{
			Name:  "lan",
			Help:  "one zone, 0.09 ms round trip (IBM Cloud, Dallas, 2024), 10 Gbit/s",
			Zones: []string{"lan"},
		},
		roundTrip:      [][]int64{{90}},
		jitter:         rng.Lognormal(1, 0.2),
		bytesPerSecond: 1_250_000_000,
	},
	{
		PresetInfo: PresetInfo{
			Name:  "three-zones",
			Help:  "three availability zones of one region, 1.5 to 2 ms round trip between them (IBM Cloud, Tokyo, 2024), 10 Gbit/s",
			Zones: []string{"tokyo-1", "tokyo-2", "tokyo-3"},
		},
		roundTrip: [][]int64{
			{90, 1750, 1540},
			{1750, 90, 1970},
			{1540, 1970, 90},
		},
		jitter:         rng.Lognormal(1, 0.1),
		bytesPerSecond: 1_250_000_000,
	},
	{
		PresetInfo: PresetInfo{
			Name:  "five-regions",
			Help:  "five regions on four continents, 32 to 286 ms round trip (IBM Cloud network latency dashboards, February 2024), 1 Gbit/s",
			Zones: []string{"dallas", "washington", "london", "tokyo", "sao-paulo"},
		},
		roundTrip: [][]int64{
			{90, 32_000, 113_000, 142_000, 144_000},
			{32_000, 90, 75_000, 167_000, 119_000},
			{113_000, 75_000, 90, 247_000, 186_000},
			{141_000, 167_000, 246_000, 90, 286_000},
			{145_000, 120_000, 185_000, 285_000, 90},
		},
		jitter:         regionJitter,
		bytesPerSecond: regionBytesPerSecond,
	},
	// These round trips were measured by the Gaia project (MIT licence), https://github.com/delftdata/Gaia,
	// commit e51c3eb, plots/data/aws/rtts. Each is the median of its measurements of 30 June, 8 July and
	// 29 July 2025, and the regions are in the order of its files.
	{
		PresetInfo: PresetInfo{
			Name:  "eight-regions",
			Help:  "eight AWS regions in Europe, the US and Asia, 9.8 to 240 ms round trip (measured by delftdata/Gaia, 2025), 1 Gbit/s",
			Zones: []string{"eu-west-1", "eu-west-2", "us-west-1", "us-west-2", "us-east-1", "us-east-2", "ap-northeast-1", "ap-northeast-2"},
		},
		roundTrip: [][]int64{
			{970, 9_800, 129_000, 116_000, 68_200, 80_200, 199_000, 231_000},
			{10_000, 305, 145_000, 127_000, 75_600, 87_000, 212_000, 240_000},
			{130_000, 145_000, 205, 20_800, 63_700, 49_700, 107_000, 131_000},
			{116_000, 127_000, 20_800, 253, 63_200, 46_200, 96_400, 121_000},
			{68_200, 75_800, 63_700, 63_200, 235, 13_000, 153_000, 181_000},
			{80_200, 87_000, 49_300, 46_200, 13_500, 261, 134_000, 161_000},
			{199_000, 212_000, 107_000, 96_400, 153_000, 134_000, 384, 34_200},
			{231_000, 240_000, 131_000, 121_000, 181_000, 161_000, 34_300, 233},
		},
		jitter:         regionJitter,
		bytesPerSecond: regionBytesPerSecond,
	},
}

// regionJitter and regionBytesPerSecond describe links between regions, in presets and in matrices.
var regionJitter = rng.Lognormal(1, 0.05)

const regionBytesPerSecond = 125_000_000

const (
	// presetLoopback is the latency between two processes on one machine. A run replaces it by its setting local-latency.
	presetLoopback = 10 * time.Microsecond
	// presetRetransmit is the minimum that Linux adds to the smoothed round-trip time to get its
	// retransmission timeout.
	presetRetransmit = 200 * time.Millisecond
)

// Presets returns the presets, in order of their number of zones.
func Presets() []PresetInfo {
	infos := make([]PresetInfo, len(presets))
	for i := range presets {
		infos[i] = presets[i].PresetInfo
	}
	return infos
}

// Preset returns a network for the given number of machines, without loss and without kinds. name
// is that of a preset, a latency written as a distribution, or a matrix of round trips in
// milliseconds such as rtt:east=0.1/60;west=60/0.1. Machine i is site i, in zone i modulo the number of
// zones; the clients of zone z are at site machines + z.
func Preset(name string, machines int) (Config, error) { return DelayedPreset(name, machines, 0) }

// DelayedPreset is like Preset, but adds delay to the round-trip time between every two different zones.
// REQUIRES: delay is from 0 to an hour.
func DelayedPreset(name string, machines int, delay time.Duration) (Config, error) {
	if machines < 1 {
		return Config{}, fmt.Errorf("nodes: %d: want at least 1", machines)
	}
	for i := range presets {
		if presets[i].Name == name {
			return presets[i].config(machines, delay), nil
		}
	}
	if zones.IsMatrix(name) {
		return fromMatrix(name, machines, delay)
	}
	if d, err := rng.ParseDist(name); err == nil {
		return flat(d, machines), nil
	}
	known := make([]string, len(presets))
	for i := range presets {
		known[i] = presets[i].Name
	}
	hint := names.Suggestion(name, known)
	return Config{}, fmt.Errorf("network: %q is unknown%s: want one of %s", name, hint, strings.Join(known, ", "))
}

func fromMatrix(text string, machines int, delay time.Duration) (Config, error) {
	m, err := zones.ParseMatrix(text)
	if err != nil {
		return Config{}, fmt.Errorf("network: %w", err)
	}
	p := preset{PresetInfo: PresetInfo{Zones: m.Names}, jitter: regionJitter, bytesPerSecond: regionBytesPerSecond}
	p.roundTrip = make([][]int64, len(m.Names))
	for from, row := range m.RoundTrips {
		for _, d := range row {
			p.roundTrip[from] = append(p.roundTrip[from], d.Microseconds())
		}
	}
	return p.config(machines, delay), nil
}

// flat returns a network in which all latencies come from one distribution, and bandwidth is unlimited.
// The distribution also applies within a machine if its mean is below presetLoopback.
func flat(latency rng.Dist, machines int) Config {
	p := preset{PresetInfo: PresetInfo{Zones: []string{"flat"}}, roundTrip: [][]int64{nil}}
	c := p.config(machines, 0)
	c.Latency[0] = []rng.Dist{latency}
	if latency.Mean() < presetLoopback {
		c.Loopback = latency
	}
	return c
}

func (p *preset) config(machines int, delay time.Duration) Config {
	zones := len(p.Zones)
	c := Config{
		Zones:             p.Zones,
		Machines:          machines,
		Latency:           make([][]rng.Dist, zones),
		Loopback:          rng.Constant(presetLoopback),
		RetransmitTimeout: presetRetransmit,
		BytesPerSecond:    p.bytesPerSecond,
	}
	for i := range machines {
		c.Sites = append(c.Sites, Zone(i%zones))
	}
	for z := range zones {
		c.Sites = append(c.Sites, Zone(z))
		for to, us := range p.roundTrip[z] {
			roundTrip := time.Duration(us) * time.Microsecond
			if to != z {
				roundTrip += delay
			}
			c.Latency[z] = append(c.Latency[z], p.jitter.WithMedian(roundTrip/2))
		}
	}
	return c
}
