package fault

import (
	"slices"
	"strings"
)

// resolved is a fault's target at the moment it starts.
type resolved struct {
	nodes    []int  // in side A, ascending
	machines []int  // the sites of those nodes, and of its services
	clients  []int  // ScopeClients only
	a, b     []bool // the sites at the two ends of the affected links
	text     string
	empty    bool // it affects no link
}

func (in *Injector) resolve(f Fault) *resolved {
	if f.Kind.Scope.actsOnClients() {
		return &resolved{text: f.A.String(), clients: in.cfg.Shape.clientsOf(f.A)}
	}
	on := &resolved{a: in.sites(f.A)}
	for n, included := range on.a[:in.cfg.Shape.Nodes] {
		if included {
			on.nodes = append(on.nodes, n)
		}
	}
	if !f.Kind.Scope.hasSides() {
		clear(on.a[in.cfg.Shape.Nodes:][:in.cfg.ClientSites]) // a zone's clients
	}
	if f.Kind == ClockJump || f.Kind == Kill {
		clear(on.a[in.firstService():]) // a zone's services
	}
	on.machines = slices.Concat(on.nodes, in.servicesIn(on.a))
	on.text = in.describe(on.a)
	switch scope := f.Kind.Scope; {
	case scope == ScopeBridge:
		on.a, on.b = in.halves(on.nodes[0])
	case scope.hasSides():
		on.b = in.sites(f.other())
		if f.B == nil && f.reachesServices() {
			in.addElectedOracle(on.b)
		}
		if scope == ScopeCut {
			on.a, on.b = separate(on.a, on.b)
			on.text = in.describe(on.a)
		}
		first := slices.Index(on.a, true)
		on.empty = !slices.Contains(on.b, true) || slices.Equal(on.a, on.b) && !slices.Contains(on.a[first+1:], true)
		if f.B != nil && !on.empty {
			on.text += "/" + in.describe(on.b)
		}
	}
	return on
}

// sites returns the sites of a side, as a set.
func (in *Injector) sites(side Side) []bool {
	nodes := in.cfg.Shape.Nodes
	set := make([]bool, in.siteCount())
	for _, t := range side {
		switch t.Role {
		case RoleNode:
			set[t.Index] = true
		case RoleLeader:
			set[in.cfg.Cluster.Leader(t.Index)] = true
		case RoleFollower:
			set[in.follower(t.Index)] = true
		case RoleNodes, RoleClients, RoleAll:
			for site := range set {
				set[site] = set[site] || t.Role == RoleAll && !in.isOracle(site) || site < in.firstService() && (site < nodes) == (t.Role == RoleNodes)
			}
		case RoleService:
			for _, s := range in.services() {
				set[s.leader] = set[s.leader] || t.selects(s.name)
			}
		case RoleZone:
			for site := range set {
				set[site] = set[site] || in.zoneOf(site) == t.Name
			}
		default:
			panic("fault: a single client has no site")
		}
	}
	return set
}

// follower returns the first replica of a shard that does not lead it, preferring one that is up.
func (in *Injector) follower(shard int) int {
	leader, first := in.cfg.Cluster.Leader(shard), -1
	for i := range in.cfg.Shape.Replicas {
		switch n := in.cfg.Cluster.Replica(shard, i); {
		case n == leader:
		case in.stops[n] == 0:
			return n
		case first < 0:
			first = n
		}
	}
	return first
}

// halves splits the nodes other than bridge, in ascending order.
func (in *Injector) halves(bridge int) (low, high []bool) {
	nodes := in.cfg.Shape.Nodes
	low, high = make([]bool, nodes), make([]bool, nodes)
	for i := range nodes - 1 {
		n := i
		if i >= bridge {
			n++
		}
		low[n], high[n] = i < (nodes-1)/2, i >= (nodes-1)/2
	}
	return low, high
}

// describe writes a set of sites as a side without roles.
func (in *Injector) describe(set []bool) string {
	nodes := in.cfg.Shape.Nodes
	if slices.Equal(set, in.sites(Side{{Role: RoleAll}})) {
		return roleNames[RoleAll]
	}
	var side Side
	for n, included := range set[:nodes] {
		if included {
			side = append(side, Target{Role: RoleNode, Index: n})
		}
	}
	if len(side) == nodes && nodes > 1 {
		side = Side{{Role: RoleNodes}}
	}
	text := side.String() + in.describeServices(set)
	if slices.Contains(set[nodes:][:in.cfg.ClientSites], false) {
		text += in.describeClients(set)
	} else {
		text += "+" + roleNames[RoleClients]
	}
	return strings.TrimPrefix(text, "+")
}

// separate removes the sites of both sides from b or, if that would empty b, from a. Equal sides
// stay, so that every link among their sites is cut.
func separate(a, b []bool) ([]bool, []bool) {
	if rest := without(b, a); slices.Contains(rest, true) {
		return a, rest
	}
	if rest := without(a, b); slices.Contains(rest, true) {
		return rest, b
	}
	return a, b
}

func without(a, b []bool) []bool {
	rest := make([]bool, len(a))
	for i := range a {
		rest[i] = a[i] && !b[i]
	}
	return rest
}

// bothWays applies effect to the links from a to b and from b to a. No link is covered twice,
// even if a and b overlap.
func bothWays(effect LinkFault, a, b []bool) []LinkFault {
	onlyA := without(a, b)
	var links []LinkFault
	for _, ends := range [][2][]bool{{a, b}, {without(b, a), a}, {without(a, onlyA), onlyA}} {
		if slices.Contains(ends[0], true) && slices.Contains(ends[1], true) {
			effect.From, effect.To = ends[0], ends[1]
			links = append(links, effect)
		}
	}
	return links
}
