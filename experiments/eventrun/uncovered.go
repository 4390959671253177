package eventrun

import (
	"fmt"
	"slices"

	"interleave/sim/spec"
)

// Gap is a kind of run that events cannot describe.
type Gap string

// The gaps.
const (
	OwnCommit        Gap = "own-commit"        // the protocol does not use one of the general commit protocols
	NoRaft           Gap = "no-raft"           // the logs are modelled; WithFaults removes this gap
	FullReplication  Gap = "full-replication"  // every zone has a copy of all rows
	StoredProcedures Gap = "stored-procedures" // the clients' logic runs at the nodes
	Oracle           Gap = "oracle"            // timestamps come from a service, whose behaviour depends on the fault plan
	OtherFault       Gap = "other-fault"       // a fault is not a crash, partition or pause of nodes
)

// Uncovered says why events cannot describe a run.
type Uncovered struct {
	Gap            Gap
	Setting, Value string // the setting that is responsible
	Want           string // what is covered instead
}

// Error implements error.
func (u *Uncovered) Error() string {
	return fmt.Sprintf("%s: the events of a cluster do not cover %s: want %s", u.Setting, u.Value, u.Want)
}

// generalCommits are the commit protocols that work with any controller.
var generalCommits = []string{"two-phase", "parallel", "coordinator-log"}

// Check returns why events cannot describe s, or nil if they can. REQUIRES: s is valid.
func Check(s *spec.Run) *Uncovered {
	switch {
	case s.Design().RunsAtNodes():
		return &Uncovered{StoredProcedures, "logic", s.Logic, "client"}
	case !slices.Contains(generalCommits, s.Design().AtomicCommit().Name):
		return &Uncovered{OwnCommit, "protocol", s.Protocol, "a protocol under two-phase, parallel or coordinator-log commit"}
	case s.Geography().FullyReplicated():
		return &Uncovered{FullReplication, "full-replication", s.FullReplication, "off"}
	case s.Design().HasOracle():
		return &Uncovered{Oracle, "timestamps", "oracle", "counter or clock"}
	case s.Replication != "raft":
		return &Uncovered{NoRaft, "replication", s.Replication, "raft"}
	}
	plan, _ := s.Faults().Plan() // Validate reports an error
	for _, f := range plan {
		if !slices.Contains([]string{"crash", "partition", "pause"}, f.Kind.Name) {
			return &Uncovered{OtherFault, "fault", f.String(), "crash, partition or pause"}
		}
	}
	return nil
}
