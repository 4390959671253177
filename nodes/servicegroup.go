package nodes

import (
	"slices"

	"interleave/nodes/internal/election"
	"interleave/nodes/servicenode"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
)

// serviceGroup is the machines of a service that has standbys. Each runs a member of an election.Group.
type serviceGroup struct {
	election election.Group
	members  serviceSet
}

// newServiceGroup creates the standbys of a service's first machine.
func newServiceGroup(first *serviceMachine) *serviceGroup {
	c, cfg := first.env.c, first.env.cfg
	g := &serviceGroup{members: serviceSet{first}}
	for _, cfg.Site = range cfg.Standbys.Sites {
		g.members = append(g.members, newService(c, cfg))
	}
	for _, s := range g.members {
		s.env.group = g
	}
	g.election = election.Group{
		Size: len(g.members), Timeouts: cfg.Standbys.Timeouts, Rand: c.cfg.Seed.Stream("election/" + cfg.Name), New: cfg.Type.New, Send: g.send,
	}
	return g
}

func (g *serviceGroup) indexOf(n txnproto.NodeID) int {
	return slices.IndexFunc(g.members, func(s *serviceMachine) bool { return s.env.hw.ID == n })
}

func (g *serviceGroup) newMember(e *serviceEnv) commit.Service {
	return g.election.Member(g.indexOf(e.hw.ID), e)
}

// send counts all messages between members as heartbeats, which use no CPU.
func (g *serviceGroup) send(from, to int, msg election.Message) {
	e, receiver := &g.members[from].env, g.members[to]
	m := e.pack(&commit.Message{Kind: commit.Kind(wire.MsgHeartbeat), To: e.address, Payload: msg})
	m.Node = receiver.env.hw.ID
	e.c.net.toNode(m, e.cfg.Site, 0)
}

func (s *serviceMachine) Group() (servicenode.Group, bool) {
	g := s.env.group
	if g == nil || g.members[0] != s {
		return servicenode.Group{}, false
	}
	return servicenode.Group{Members: g.members.machines(), Terms: g.election.Terms}, true
}

// node returns Message.Node for a sender that does not know which machine runs the service.
func (e *serviceEnv) node() txnproto.NodeID { return e.route(topology.EveryMember) }

// route returns Message.Node for a sender that asks for a member, or for all. One that has not heard from
// any yet is configured with the first. REQUIRES: e is that one.
func (e *serviceEnv) route(to txnproto.NodeID) txnproto.NodeID {
	if g := e.group; g != nil && (to == topology.EveryMember || g.indexOf(to) >= 0) {
		return to
	}
	return e.hw.ID
}

// on returns the machine of e's service that a message for node n has reached.
func (e *serviceEnv) on(n txnproto.NodeID) *serviceEnv {
	if e.group == nil {
		return e
	}
	return &e.group.members[e.group.indexOf(n)].env
}
