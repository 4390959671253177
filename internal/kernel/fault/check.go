package fault

import (
	"fmt"
	"slices"

	"interleave/internal/base/message"
	"interleave/internal/base/zones"
)

// Shape is the size of a cluster.
type Shape struct {
	Nodes, Shards, Replicas, Clients int
	Zones                            *zones.Layout // nil: no zone can be a target
	Services                         []string      // their names, by site; a standby repeats that of its service
	LogicAtNodes                     bool          // any node may execute requests
	OpenLoop                         bool          // requests arrive at a given rate
	Protocol                         string        // for errors
}

// ShapeError reports a fault that a cluster is too small for.
type ShapeError struct {
	Fault   Fault
	Setting string // that would have to change, such as machines
	Reason  message.Message
}

// Error implements error.
func (e *ShapeError) Error() string { return e.Message().String() }

// Message returns the error with its references to settings.
func (e *ShapeError) Message() message.Message { return message.Sprintf("%q: %v", e.Fault, e.Reason) }

// Check returns a *ShapeError for the first fault that is meaningless in a cluster of shape s.
func (p Plan) Check(s Shape) error {
	for _, f := range p {
		if setting, reason := f.misfit(s); reason != nil {
			return &ShapeError{f, setting, reason}
		}
	}
	return nil
}

func (f Fault) misfit(s Shape) (setting string, reason message.Message) {
	for _, t := range slices.Concat(f.A, f.B) {
		switch {
		case t.Role == RoleNode && t.Index >= s.Nodes:
			return "machines", message.Sprintf("there is no node %v: want %s", t, upTo(RoleNode, s.Nodes))
		case t.Role == RoleClient && t.Index >= s.Clients:
			return "clients", message.Sprintf("there is no client %v: want %s", t, upTo(RoleClient, s.Clients))
		case (t.Role == RoleLeader || t.Role == RoleFollower) && t.Index >= s.Shards:
			return "shards", message.Sprintf("there is no shard %d, since targets number shards from 0: want %s", t.Index, upTo(t.Role, s.Shards))
		case t.Role == RoleFollower && s.Replicas < 2:
			return "replicas", message.Text("a shard with one replica has no follower: want at least 2 replicas")
		case t.Role == RoleService:
			if reason = s.serviceMisfit(t, f.Kind); reason != nil {
				return "protocol", reason
			}
		case t.Role == RoleZone:
			if setting, reason = s.zoneMisfit(t, f.Kind.Scope); reason != nil {
				return setting, reason
			}
		}
	}
	switch scope := f.Kind.Scope; {
	case scope == ScopeArrivals && !s.OpenLoop:
		return "rate", message.Sprintf("a closed loop has no arrival rate to multiply: want an open loop, such as %v with %v",
			message.SettingValue("rate", "400"), message.SettingValue("clients", "1000"))
	case scope == ScopeBridge && s.Nodes < 3:
		return "machines", message.Sprintf("a bridge needs a node on each side: want at least 3 nodes, not %d", s.Nodes)
	case scope.hasSides() && f.B != nil && isOneNode(slices.Concat(f.A, f.B), s):
		return "machines", message.Text("both sides are the same node: want a link between different sites")
	}
	return "", nil
}

func upTo(r Role, n int) string {
	if n == 1 {
		return Target{Role: r}.String()
	}
	return fmt.Sprintf("%v to %v", Target{Role: r}, Target{Role: r, Index: n - 1})
}

// other returns side B, which defaults to everything.
func (f Fault) other() Side {
	if f.B == nil {
		return Side{{Role: RoleAll}}
	}
	return f.B
}

func isOneNode(side Side, s Shape) bool {
	if side.has(RoleAll) || side.has(RoleClients) || side.has(RoleZone) || side.has(RoleService) {
		return false
	}
	return s.Nodes == 1 || side[0].Role.indexed() && !slices.ContainsFunc(side, func(t Target) bool { return t != side[0] })
}

// KillsAllClients reports whether faults without a duration leave no client alive.
func (p Plan) KillsAllClients(s Shape) bool {
	var dead Side
	for _, f := range p {
		if f.Kind == ClientDeath && f.Duration == 0 {
			dead = append(dead, f.A...)
		}
	}
	return len(s.clientsOf(dead)) == s.Clients
}

// clientsOf returns the clients of a side, each once.
func (s Shape) clientsOf(side Side) (clients []int) {
	seen := map[int]bool{}
	add := func(c int) {
		if !seen[c] {
			seen[c], clients = true, append(clients, c)
		}
	}
	for _, t := range side {
		if t.Role == RoleClient {
			add(t.Index)
			continue
		}
		for c := range s.Clients {
			if t.Role == RoleClients || s.Zones.Names[s.Zones.OfClient(c)] == t.Name {
				add(c)
			}
		}
	}
	return clients
}
