package main

import (
	"strings"

	"interleave/internal/kernel/rng"
)

// drawer draws the configurations of one check.
type drawer struct {
	*rng.Stream
	row int // the index of the configuration
}

func (d drawer) one(choices ...string) string { return choices[d.Uint64n(uint64(len(choices)))] }

func (d drawer) protocol() string {
	return d.one(strings.Fields("2pl 2pl-nowait 2pl-waitdie 2pl-woundwait 2pl-timeout to mvto occ silo tictoc si ssi")...)
}

// system returns the settings of a protocol on a workload with noticeable contention or a busy CPU.
func (d drawer) system() []string {
	protocol := d.protocol()
	keys := d.one("distribution=zipfian theta=0.7", "distribution=zipfian theta=0.8", "distribution=zipfian theta=0.9",
		"distribution=zipfian theta=0.99", "distribution=uniform keys=200", "distribution=uniform keys=1000")
	other := d.one("", "", "network=1ms", "think=2ms", "cpus=1 cpu-op=200us", "logic=node")
	return strings.Fields("protocol=" + protocol + " " + keys + " ops=" + d.one("3", "4", "6") + " " + other + " replication=quorum check=false")
}

// peakSystem is like system, but the search for a peak also takes its steps from the utilization of resources. Three of
// ten rows therefore have a scarce resource and few conflicts, and three more run SmallBank or TPC-C.
func (d drawer) peakSystem() []string {
	var workload string
	switch {
	case d.row < 4:
		return d.system()
	case d.row < 7:
		workload = "distribution=uniform ops=" + d.one("3", "4", "6") + " " +
			d.one("cpus=1", "cpus=2 cpu-op=100us", "cpus=1 cpu-message=50us", "cpus=1 think=5ms", "cpus=1 keys=10000", "mpl=16 think=5ms")
	default:
		workload = d.one("workload=smallbank", "workload=smallbank distribution=uniform",
			"workload=tpcc workload-param=warehouses=3", "workload=tpcc workload-param=warehouses=24") + " cpus=" + d.one("1", "2")
	}
	return strings.Fields("protocol=" + d.protocol() + " " + workload + " replication=quorum check=false")
}

// commandOf returns a command line with the settings.
func commandOf(command string, settings []string) string {
	for _, setting := range settings {
		if name, value, _ := strings.Cut(setting, "="); name == "check" { // A Boolean flag needs the equals sign.
			command += " --" + setting
		} else {
			command += " --" + name + " " + value
		}
	}
	return "simulate " + command
}
