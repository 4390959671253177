package client

import (
	"interleave/internal/topology"
	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// leaderCache is a session's belief about each shard's leader under failure detection. A
// redirect replaces an entry. After a timeout, or a redirect to nobody, the session asks all of
// the shard's replicas until one says that it leads.
type leaderCache struct {
	s       *session
	entries []cachedLeader // by shard
}

type cachedLeader struct {
	topology.Leader
	suspect  bool
	searchAt event.Time // earliest time of the next search
}

func newLeaderCache(s *session, initial []topology.Leader) leaderCache {
	lc := leaderCache{s: s, entries: make([]cachedLeader, len(initial))}
	for i, l := range initial {
		lc.entries[i] = cachedLeader{Leader: l, suspect: l.Term == 0}
	}
	return lc
}

// lookup returns the cached leader. If that is suspect, it searches and reports false.
func (lc *leaderCache) lookup(shard txnproto.ShardID) (txnproto.NodeID, bool) {
	s, e := lc.s, &lc.entries[shard]
	if e.suspect && s.now() >= e.searchAt {
		e.searchAt = s.now().Add(topology.Tick(s.c.cfg.RPCTimeout))
		for _, node := range s.c.topology.Replicas[shard] {
			m := s.detector.newKeepalive(shard, node)
			m.Tx.ID = 0
			s.router.send(m)
		}
	}
	return e.Node, !e.suspect
}

// suspect records that the leader of shard has not answered.
func (lc *leaderCache) suspect(shard txnproto.ShardID) { lc.entries[shard].suspect = true }

// learn updates the cache from a redirect or from a leader's keepalive reply.
func (lc *leaderCache) learn(m *wire.Message) {
	e := &lc.entries[m.Shard]
	switch {
	case !m.Redirect:
		if m.LeaderTerm >= e.Term {
			e.Leader, e.suspect = topology.Leader{Node: m.Node, Term: m.LeaderTerm}, false
		}
	case m.LeaderTerm > e.Term:
		e.Leader, e.suspect = topology.Leader{Node: m.Peer, Term: m.LeaderTerm}, false
	case m.Node == e.Node:
		e.suspect = true
	}
}
