// Package servicenode is how a run configures and controls the machines of a commit protocol's services.
package servicenode

import (
	"interleave/sim/netsim"
	"interleave/sim/station"
	"interleave/txnproto/commit"
)

// Config is one instance of a service.
type Config struct {
	Name string
	Site netsim.Site // of its machine, which is its own
	Type *commit.ServiceType
}

// Machine runs a commit.Service. Messages and faults know it by its site, in place of a node's number.
type Machine interface {
	// Name is the service's name in reports.
	Name() string
	// Site is its place in the network.
	Site() netsim.Site
	// CPU is its processor.
	CPU() *station.CPU
	// Disk is its log disk.
	Disk() *station.Disk
	// Crash stops the service. Only its synced records remain.
	Crash()
	// Restart creates the service anew from its records.
	Restart()
}
