package nodes

import (
	"fmt"
	"strings"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// routing relates the shards that the clients address to the shards that the nodes host. Under most protocols they are
// the same, and each has a leader; see the type toLeaders. A leaderless protocol makes each replica a hosted shard of its
// own; see the type toReplicas. Config.execution is the only place that chooses between them.
type routing interface {
	// groups returns, for each shard that the clients know, the nodes of its replicas.
	groups() [][]txnproto.NodeID
	// fromClient completes the address of a message that a client sends, and toClient converts it back in a message that
	// has reached its client.
	fromClient(m *wire.Message)
	toClient(m *wire.Message)

	// awaitsLeader reports whether a hosted shard has no leader, and requests must wait until it has one.
	awaitsLeader(s txnproto.ShardID) bool
	// unavailable names the shards that cannot serve requests, with the reason. It returns "" if all can.
	unavailable() string
	// runningCopy returns a hosted shard that has the rows of s, and has a leader if any such shard does.
	runningCopy(s txnproto.ShardID) txnproto.ShardID
	// replicaName returns the name in a trace of the replica of a hosted shard at a node.
	replicaName(s txnproto.ShardID, n txnproto.NodeID) string
}

// toLeaders is the routing of a protocol whose shards have leaders.
type toLeaders struct{ c *Cluster }

func newToLeaders(c *Cluster) routing { return toLeaders{c} }

func (t toLeaders) groups() [][]txnproto.NodeID { return t.c.replicas }
func (toLeaders) fromClient(*wire.Message)      {}
func (toLeaders) toClient(*wire.Message)        {}

func (t toLeaders) awaitsLeader(s txnproto.ShardID) bool { return t.c.serving[s] == nil }

func (t toLeaders) unavailable() string {
	return describeShards(len(t.c.replicas), t.awaitsLeader, "without a leader")
}

func (toLeaders) runningCopy(s txnproto.ShardID) txnproto.ShardID { return s }

func (t toLeaders) replicaName(s txnproto.ShardID, n txnproto.NodeID) string {
	if t.c.nodes[n].leaderships[s] == nil {
		return fmt.Sprint("follower ", int(s)+1)
	}
	return fmt.Sprint("shard ", int(s)+1)
}

// describeShards lists those of the first n shards that are affected, followed by their condition. It returns "" if none is.
func describeShards(n int, affected func(txnproto.ShardID) bool, condition string) string {
	var names []string
	for s := range txnproto.ShardID(n) {
		if affected(s) {
			names = append(names, s.String())
		}
	}
	if names == nil {
		return ""
	}
	return strings.Join(names, ", ") + " " + condition
}
