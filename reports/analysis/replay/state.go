package replay

import (
	"slices"
	"time"

	"interleave/nodes/runevent"
	"interleave/txnproto"
)

// State is the cluster after some of a recording's events.
type State struct {
	Replicas [][]ReplicaState        // by shard, in the order of runevent.Cluster.Replicas
	Faults   []runevent.FaultStarted // those in effect
}

// ReplicaState is the state of one replica.
type ReplicaState struct {
	runevent.RoleChanged
	Serving bool
	// Log has consecutive entries, which start at index 1 unless a snapshot has replaced the first ones.
	Log               []runevent.Entry
	Last              uint64 // the index at which the log ends
	Synced, Committed uint64 // see runevent.LogSynced and runevent.CommitAdvanced
	InDoubt           []runevent.DoubtBegan
	Waits             []runevent.WaitBegan
}

// NewState returns the state before the first event.
func NewState(c runevent.Cluster) *State {
	s := &State{Replicas: make([][]ReplicaState, len(c.Replicas))}
	for shard, nodes := range c.Replicas {
		for _, n := range nodes {
			at := runevent.Replica{Shard: txnproto.ShardID(shard), Node: n}
			s.Replicas[shard] = append(s.Replicas[shard], ReplicaState{RoleChanged: runevent.RoleChanged{Replica: at, Role: runevent.Down, VotedFor: runevent.NoNode}})
		}
	}
	return s
}

// StateAt returns the state after all events up to and including time t.
func StateAt(r *runevent.Recording, t time.Duration) *State {
	s := NewState(r.Cluster)
	for _, e := range r.Events {
		if e.At > t {
			break
		}
		s.Apply(e.Fact)
	}
	return s
}

// Of returns the state of a replica, or nil if the node has no replica of that shard.
func (s *State) Of(r runevent.Replica) *ReplicaState {
	for i := range s.Replicas[r.Shard] {
		if rs := &s.Replicas[r.Shard][i]; rs.Node == r.Node {
			return rs
		}
	}
	return nil
}

// Apply advances s by the next event. It modifies the slices of s in place.
func (s *State) Apply(f runevent.Fact) {
	switch f := f.(type) {
	case runevent.FaultStarted:
		s.Faults = append(s.Faults, f)
	case runevent.FaultEnded:
		s.Faults = slices.DeleteFunc(s.Faults, func(g runevent.FaultStarted) bool { return g.ID == f.ID })
	case runevent.RoleChanged:
		s.Of(f.Replica).RoleChanged = f
	case runevent.ServingBegan:
		s.Of(f.Replica).Serving = true
	case runevent.ServingEnded:
		s.Of(f.Replica).Serving = false
	case runevent.EntryAppended:
		r := s.Of(f.Replica)
		r.Log, r.Last = append(r.Log, f.Entry), f.Entry.Index
	case runevent.LogTruncated:
		r := s.Of(f.Replica)
		r.Log = slices.DeleteFunc(r.Log, func(e runevent.Entry) bool { return e.Index > f.Last })
		r.Last, r.Synced, r.Committed = f.Last, min(r.Synced, f.Last), min(r.Committed, f.Last)
	case runevent.SnapshotInstalled:
		r := s.Of(f.Replica)
		r.Log, r.Last = nil, f.Last
	case runevent.LogSynced:
		s.Of(f.Replica).Synced = f.Index
	case runevent.CommitAdvanced:
		s.Of(f.Replica).Committed = f.Index
	case runevent.DoubtBegan:
		r := s.Of(f.Replica)
		r.InDoubt = append(r.InDoubt, f)
	case runevent.DoubtEnded:
		r := s.Of(f.Replica)
		r.InDoubt = slices.DeleteFunc(r.InDoubt, func(d runevent.DoubtBegan) bool { return d.Txn == f.Txn })
	case runevent.WaitBegan:
		r := s.Of(f.Replica)
		r.endWait(f.Txn)
		r.Waits = append(r.Waits, f)
	case runevent.WaitEnded:
		s.Of(f.Replica).endWait(f.Txn)
	}
}

func (r *ReplicaState) endWait(txn txnproto.TxnID) {
	r.Waits = slices.DeleteFunc(r.Waits, func(w runevent.WaitBegan) bool { return w.Txn == txn })
}
