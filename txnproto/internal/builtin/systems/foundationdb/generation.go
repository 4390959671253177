package foundationdb

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

var controllerAddress = commit.ServiceAddress(0)

// down stands for the restart count of a machine that does not answer.
const down = -1

// generation is the transaction system of one epoch. It does not change once it is published.
type generation struct {
	epoch int
	start version // its first version, which counts as committed
	// members has each service's restart count. A machine that has restarted since has lost its roles.
	members []int

	sequencer, grvProxy            txnproto.ShardID
	commitProxies, resolvers, logs []txnproto.ShardID
}

func (g *generation) Bytes() int { return headerBytes + 8*len(g.members) }

// firstGeneration is the configuration that everybody starts with. It has no spares.
func firstGeneration(p txnproto.Params) *generation {
	declared, _ := countMachines(p)
	g := recruit(p, make([]int, declared))
	g.epoch, g.start = 1, 1
	return g
}

// countMachines returns the number of declared services, and of the stateless ones among them, which follow
// the controller. Each standby zone has a set of spares for the latter.
func countMachines(p txnproto.Params) (declared, stateless int) {
	types := services(p)
	return len(commit.ServiceNames(types)), len(commit.ServiceNames(types[sequencerClass:logClass]))
}

// activeZone returns the index of the first stateless machine of the first zone in which one is up. A recovery
// looks no further than members[:end].
func activeZone(p txnproto.Params, members []int) (first, end int) {
	declared, stateless := countMachines(p)
	first, end = 1, declared
	for end < len(members) && slices.Max(members[first:][:stateless]) == down {
		first, end = end, end+stateless
	}
	return first, end
}

// recruit assigns the roles to the machines that are up, or returns nil if they are too few. The stateless
// roles stay in one zone, and one without a machine of its own class shares another's.
func recruit(p txnproto.Params, members []int) *generation {
	var up [numClasses][]txnproto.ShardID
	first, _ := activeZone(p, members)
	next := 0
	for class, t := range services(p) {
		for range t.Count {
			i := next
			if next++; t.Failover == commit.Spare {
				i += first - 1
			}
			if members[i] != down {
				up[class] = append(up[class], commit.ServiceAddress(i))
			}
		}
	}
	stateless := slices.Concat(up[sequencerClass:logClass]...)
	if len(stateless) == 0 || len(up[logClass]) == 0 {
		return nil
	}
	for class := sequencerClass; class < logClass; class++ {
		if len(up[class]) == 0 {
			up[class] = stateless[len(stateless)-1:]
		}
	}
	return &generation{
		members: slices.Clone(members), sequencer: up[sequencerClass][0], grvProxy: up[grvProxyClass][0],
		commitProxies: up[commitProxyClass], resolvers: up[resolverClass], logs: up[logClass],
	}
}

// generationReply is the payload of gotGeneration.
type generationReply struct {
	*generation
	committed txnproto.TxnID // the asking client's latest commit before this epoch
}

// restarts is the payload of pong.
type restarts int

func (restarts) Bytes() int { return 8 }
