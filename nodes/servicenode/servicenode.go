// Package servicenode is how a run configures and controls the machines of a commit protocol's services.
package servicenode

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/station"
	"interleave/txnproto/commit"
)

// Config is one instance of a service.
type Config struct {
	Name string
	Site netsim.Site // of its machine, which is its own
	Type *commit.ServiceType
	// Standbys are the further machines of a service that is elected; nil: it has only one.
	Standbys *Standbys
	// SpareSets is commit.SpareEnv.SpareSets.
	SpareSets int
}

// Standbys are the machines that can take a service over.
type Standbys struct {
	Sites []netsim.Site
	Timeouts
}

// Timeouts govern the election of a service, as they do that of a shard's leader.
type Timeouts struct {
	Election, Lease, Heartbeat time.Duration
}

// Term is the time for which one member of a group has run its service.
type Term struct {
	Member  int // 0 is the first machine, and the standbys follow
	Elected event.Time
	Renewed event.Time // when it sent the last heartbeat that was answered
}

// Group is a service that is elected.
type Group struct {
	Members []Machine
	Terms   []Term // so far, oldest first; there is at least one
}

// Leader returns the machine that runs the service or, if none does, that ran it last.
func (g Group) Leader() Machine { return g.Members[g.Terms[len(g.Terms)-1].Member] }

// Machine runs a commit.Service. Messages and faults know it by its site, in place of a node's number.
type Machine interface {
	// Name is the service's name in reports. Its standbys and spares have the same.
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
	// Group returns the group whose first member this is, if any.
	Group() (Group, bool)
}
