package client

import (
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
)

// leaderCache holds the last known leader of each shard, under failure detection. A redirect replaces an entry. An
// entry becomes suspect after a timeout, a connection reset or a redirect that names no leader. The session then
// asks all of the shard's replicas until one says that it leads. It repeats this search once per keepalive interval
// (topology.Tick) or, after a connection reset, once per reconnect interval.
type leaderCache struct {
	s       *session
	entries []cachedLeader // indexed by shard
	// unreachable is set to a shard when the node that executes the request has searched for that shard's leader for
	// an RPC timeout without success, or when timeoutsToDivert of its calls in a row have timed out. Otherwise it is noShard.
	unreachable txnproto.ShardID
}

type cachedLeader struct {
	topology.Leader
	suspect  bool
	reset    bool       // the leader's node has reset the connection
	searchAt event.Time // earliest time of the next periodic search
	// searches counts the periodic searches since the leader was last known. Only searches made while a node
	// executes the request are counted; see the remote type.
	searches int
	// timeouts counts the calls of the executing node that have timed out since it last heard from the leader.
	timeouts int
	retryAt  event.Time // earliest time of the next search after a connection reset
}

func newLeaderCache(s *session, initial []topology.Leader) leaderCache {
	lc := leaderCache{s: s, entries: make([]cachedLeader, len(initial)), unreachable: noShard}
	for i, l := range initial {
		lc.entries[i] = cachedLeader{Leader: l, suspect: l.Term == 0}
	}
	return lc
}

// lookup returns the cached leader of shard. If the entry is suspect, lookup reports false, and starts a search if
// one is due.
func (lc *leaderCache) lookup(shard txnproto.ShardID) (txnproto.NodeID, bool) {
	s, e := lc.s, &lc.entries[shard]
	switch {
	case e.suspect && s.now() >= e.searchAt:
		e.searchAt = s.now().Add(topology.Tick(s.c.cfg.RPCTimeout))
		if s.remote.active() {
			if e.searches++; e.searches > topology.TicksPerTimeout {
				lc.unreachable = shard
			}
		}
		lc.search(shard)
	case e.reset && s.now() >= e.retryAt:
		lc.search(shard)
	}
	return e.Node, !e.suspect
}

// search asks all replicas of shard whether they lead it.
func (lc *leaderCache) search(shard txnproto.ShardID) {
	s := lc.s
	lc.entries[shard].retryAt = s.now().Add(s.c.cfg.reconnectInterval())
	for _, node := range s.c.topology.Replicas[shard] {
		m := s.detector.newKeepalive(shard, node)
		m.Tx.ID = 0
		s.router.send(m)
	}
}

// onReset handles a connection reset by a node. It marks every cached leader on that node as suspect.
func (lc *leaderCache) onReset(node txnproto.NodeID) {
	for i := range lc.entries {
		if e := &lc.entries[i]; e.Node == node {
			e.suspect, e.reset = true, true
		}
	}
}

// suspect records that the leader of shard has not answered.
func (lc *leaderCache) suspect(shard txnproto.ShardID) { lc.entries[shard].suspect = true }

// timeoutsToDivert allows for one timeout by chance.
const timeoutsToDivert = 2

// onTimeout records that a call to the leader of shard has timed out.
func (lc *leaderCache) onTimeout(shard txnproto.ShardID) {
	lc.suspect(shard)
	lc.countTimeout(shard)
}

// countTimeout counts a timeout against the node that executes the request, if there is one.
func (lc *leaderCache) countTimeout(shard txnproto.ShardID) {
	if e := &lc.entries[shard]; lc.s.remote.active() {
		if e.timeouts++; e.timeouts >= timeoutsToDivert {
			lc.unreachable = shard
		}
	}
}

// onReply records that the leader of shard has answered a call.
func (lc *leaderCache) onReply(shard txnproto.ShardID) { lc.entries[shard].timeouts = 0 }

func (lc *leaderCache) found(shard txnproto.ShardID, node txnproto.NodeID, term uint32) {
	e := &lc.entries[shard]
	// Between two attempts, the request can be back at the client. That the client reaches the same leader does not show
	// that the executing node does.
	if lc.s.remote.active() || term > e.Term {
		e.timeouts = 0
	}
	if node != e.Node {
		lc.s.remote.usual = noNode
	}
	e.Leader, e.suspect, e.reset, e.searches = topology.Leader{Node: node, Term: term}, false, false, 0
	if lc.unreachable == shard && e.timeouts < timeoutsToDivert {
		lc.unreachable = noShard
	}
}

// resetSearches forgets the failed searches and calls when another node takes over executing the requests.
func (lc *leaderCache) resetSearches() {
	lc.unreachable = noShard
	for i := range lc.entries {
		lc.entries[i].searches, lc.entries[i].timeouts = 0, 0
	}
}

// learn updates the cache from a redirect or from a leader's keepalive reply.
func (lc *leaderCache) learn(m *wire.Message) {
	e := &lc.entries[m.Shard]
	switch {
	case !m.Redirect:
		if m.Leader.Term >= e.Term {
			lc.found(m.Shard, m.Node, m.Leader.Term)
		}
	case m.Leader.Term > e.Term:
		lc.found(m.Shard, m.Leader.Node, m.Leader.Term)
	case m.Node == e.Node:
		e.suspect = true
	}
}
