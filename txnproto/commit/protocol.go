package commit

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/internal/base/registry"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// Protocol describes an atomic commit protocol. The fields after New are optional.
type Protocol struct {
	Name   string // the value of --commit
	Help   string // one line
	Source string // the publication that it follows
	// New creates the role of a shard's leader, at startup and after each leader change.
	New func(Env) Role

	// NewDriver creates a client's side of the protocol. If it is nil, the client sends its request to
	// Role.Commit, and after a timeout asks Role.Status.
	NewDriver func() Driver
	// Messages declares the protocol's own kinds of messages: FirstKind, FirstKind+1 and so on.
	Messages []MessageType
	// RecordNames labels log writes in simulate explain. Others have the names of two-phase commit.
	RecordNames map[Effect]string
	// Services declares the processes that it needs beside the shards, given the controller's parameters.
	Services func(txnproto.Params) []ServiceType
	// Refuses returns why the protocol is unsafe in a setting, or "". The reason follows the
	// controller's name and "which": "exposes uncommitted writes". Sweeps and tests skip such a setting.
	Refuses func(Setting) string
	// UnloggedWrites declares that participants vote before their own logs have their writes. The
	// engine then delivers a client's attempts to a shard in order, and collects the Pending commits
	// for every new leader.
	UnloggedWrites bool
	// KeepsRecords declares that roles forget records lazily, so those that remain after a run are no leak.
	KeepsRecords bool
	// LoggedReads declares that Role.TakeOver restores from the shard's own log whatever protects the reads
	// of prepared branches. A new leader then does not wait for the other shards; see PeerObserver.
	LoggedReads bool
	// Avoids declares the costs that the design does not have, as txnproto.Protocol.Avoids does.
	Avoids map[txnproto.Cost]string
}

// Setting is the rest of the system that a commit protocol runs in.
type Setting struct {
	Controller *txnproto.Protocol
	Params     txnproto.Params // of the controller; empty in Protocol.Refuses
	Timestamps TimestampSource
	Geography  Geography // set only for a Leaderless controller, and not in Protocol.Refuses
}

// TimestampSource is where commit timestamps come from.
type TimestampSource uint8

// The sources.
const (
	NoTimestamps TimestampSource = iota // the controller needs none
	Counter                             // a global counter that costs nothing
	Clocks                              // the maximum Ballot.PrepareTS, from the nodes' clocks
	Oracle                              // a round trip to the timestamp oracle
)

// Default is the value of --commit that lets the controller choose. No protocol has this name.
const Default = "default"

var (
	registered = registry.New[*Protocol](registry.Commit)
	protocols  []*Protocol // of registered, in order of name
)

// Register makes a protocol available by name. Call it from an init function. A protocol of
// another module replaces a built-in one of the same name. Register panics on any other duplicate
// name, and on an incomplete definition.
func Register(p *Protocol) {
	if err := p.check(); err != nil {
		panic(err)
	}
	registered.Add(p.Name, p)
	protocols = registered.All()
	slices.SortFunc(protocols, func(a, b *Protocol) int { return cmp.Compare(a.Name, b.Name) })
}

func (p *Protocol) check() error {
	switch {
	case p.Name == "" || p.Name == Default:
		return fmt.Errorf("commit: Name %q: want a name other than %q", p.Name, Default)
	case p.New == nil:
		return fmt.Errorf("commit: %s: New is nil", p.Name)
	case len(p.Messages) > maxMessageTypes:
		return fmt.Errorf("commit: %s: %d Messages: want at most %d", p.Name, len(p.Messages), maxMessageTypes)
	}
	taken := wire.KindNames()
	for _, t := range p.Messages {
		if t.Name == "" || slices.Contains(taken, t.Name) {
			return fmt.Errorf("commit: %s: message name %q: want a name that no other kind of message has", p.Name, t.Name)
		}
		taken = append(taken, t.Name)
	}
	return nil
}

// Protocols returns the registered protocols in order of name.
func Protocols() []*Protocol { return protocols }

// Named returns the protocol of that name.
func Named(name string) (*Protocol, bool) { return registered.Find(name) }
