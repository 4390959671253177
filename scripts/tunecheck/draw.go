package main

import (
	"strings"

	"interleave/sim/rng"
)

// drawer draws the configurations of one check.
type drawer struct{ *rng.Stream }

func (d drawer) one(choices ...string) string { return choices[d.Uint64n(uint64(len(choices)))] }

// system returns the settings of a protocol on a workload with noticeable contention or a busy CPU.
func (d drawer) system() []string {
	protocol := d.one(strings.Fields("2pl 2pl-nowait 2pl-waitdie 2pl-woundwait 2pl-timeout to mvto occ silo tictoc si ssi")...)
	keys := d.one("distribution=zipfian theta=0.7", "distribution=zipfian theta=0.8", "distribution=zipfian theta=0.9",
		"distribution=zipfian theta=0.99", "distribution=uniform keys=200", "distribution=uniform keys=1000")
	other := d.one("", "", "network=1ms", "think=2ms", "cpus=1 cpu-op=200us", "logic=node")
	return strings.Fields("protocol=" + protocol + " " + keys + " ops=" + d.one("3", "4", "6") + " " + other + " replication=quorum check=false")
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
