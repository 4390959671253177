package fault

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/netsim"
)

// Obstacle says why the faults in effect may keep a correct cluster from making progress, or
// returns "" if they cannot. It uses only the faults and the placement of the replicas.
//
// Progress is required if a client is alive and each shard has a connected majority: replicas
// that run and reach each other both ways. Raft lets any replica that reaches a majority lead,
// whoever else it is cut off from, and nodes relay no requests. So each such replica must also
// reach the clients, and those of the other shards. Every service must run, and reach all of these,
// the other services, and the nodes that execute requests; see missingService.
//
// On a link that loses some messages, or delays them by more than maxDelay, progress is a matter
// of chance.
func (in *Injector) Obstacle(maxDelay time.Duration) string {
	if in == nil {
		return ""
	}
	if in.allClientsDead() {
		return "all clients are dead"
	}
	var leaders []possibleLeader
	for shard := range in.cfg.Shape.Shards {
		replicas := make([]int, in.cfg.Shape.Replicas)
		for i := range replicas {
			replicas[i] = in.cfg.Cluster.Replica(shard, i)
		}
		nodes := in.possibleLeaders(replicas)
		if nodes == nil {
			return fmt.Sprintf("s%d has no connected majority", shard+1)
		}
		for _, n := range nodes {
			leaders = append(leaders, possibleLeader{n, shard})
		}
	}
	if why := in.cutOffLeader(leaders); why != "" {
		return why
	}
	if why := in.missingService(leaders); why != "" {
		return why
	}
	for _, f := range in.cfg.Conditions.links {
		switch {
		case 0 < f.Loss && f.Loss < 1:
			return "messages are lost at random"
		case f.Delay > maxDelay:
			return "messages are delayed by enough to time out"
		}
	}
	return ""
}

// possibleLeader is a replica that could be elected and keep its lease.
type possibleLeader struct{ node, shard int }

func (l possibleLeader) String() string {
	return fmt.Sprintf("%v, which can lead s%d", Target{Role: RoleNode, Index: l.node}, l.shard+1)
}

// cutOffLeader describes a possible leader that does not reach the clients or another shard's.
func (in *Injector) cutOffLeader(leaders []possibleLeader) string {
	clients := in.clientSites()
	for i, l := range leaders {
		for _, site := range clients {
			if !in.connected(l.node, site) {
				return fmt.Sprintf("the clients are cut off from %v", l)
			}
		}
		for _, other := range leaders[:i] {
			if other.shard != l.shard && !in.connected(other.node, l.node) {
				return fmt.Sprintf("%v, is cut off from %v", other, l)
			}
		}
	}
	return ""
}

func (in *Injector) allClientsDead() bool {
	for c := range in.cfg.Shape.Clients {
		if in.deaths[c] == 0 {
			return false
		}
	}
	return true
}

// possibleLeaders returns the replicas of a shard or a service that reach a majority, or nil unless
// some majority is fully connected. Without one, the only nodes that reach a majority may have
// logs that are too old to win an election.
func (in *Injector) possibleLeaders(replicas []int) (leaders []int) {
	running := slices.DeleteFunc(slices.Clone(replicas), in.isDown)
	majority, electable := len(replicas)/2+1, false
	for _, n := range running {
		// The greedy search can miss a clique among five or more, and then requires too little.
		reached, clique := 1, []int{n}
		for _, peer := range running {
			if peer == n || !in.connected(n, peer) {
				continue
			}
			if reached++; !slices.ContainsFunc(clique, func(member int) bool { return !in.connected(member, peer) }) {
				clique = append(clique, peer)
			}
		}
		if electable = electable || len(clique) >= majority; reached >= majority {
			leaders = append(leaders, n)
		}
	}
	if !electable {
		return nil
	}
	return leaders
}

// connected reports whether messages can pass between two sites, both ways.
func (in *Injector) connected(a, b int) bool {
	x, y := netsim.Site(a), netsim.Site(b)
	return a == b || !slices.ContainsFunc(in.cfg.Conditions.links, func(f *LinkFault) bool {
		return f.Loss >= 1 && (f.covers(x, y) || f.covers(y, x))
	})
}
