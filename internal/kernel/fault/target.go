package fault

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/zones"
)

// Scope is what a kind of fault acts on.
type Scope uint8

// The scopes.
const (
	ScopeNodes    Scope = iota // a set of nodes
	ScopeBridge                // one node
	ScopeCut                   // the links between two disjoint sides
	ScopeLinks                 // the links with one end in A and the other in B, which may overlap
	ScopeClients               // a set of clients
	ScopeArrivals              // all arrivals of an open loop
)

// Allowed describes the valid targets.
func (s Scope) Allowed() string {
	const side = "; a side is n1, leader0, follower0, zone=NAME, service=NAME, nodes, clients or all, or several joined by +"
	return [...]string{
		ScopeNodes:    "n1, leader0, follower0, zone=NAME, service=NAME or nodes, or several joined by +",
		ScopeBridge:   "one node: n1, leader0 or follower0",
		ScopeCut:      "A (against everything else) or A/B (against the rest of B)" + side,
		ScopeLinks:    "A (all links of A) or A/B (links between A and B)" + side,
		ScopeClients:  "c0, zone=NAME or clients, or several joined by +",
		ScopeArrivals: "clients",
	}[s]
}

func (s Scope) hasSides() bool { return s == ScopeCut || s == ScopeLinks }

func (s Scope) actsOnClients() bool { return s == ScopeClients || s == ScopeArrivals }

// allows reports whether the scope takes targets of a role.
func (s Scope) allows(r Role) bool {
	return slices.Contains(s.roles(), r) || s != ScopeBridge && s != ScopeArrivals && (r == RoleZone || r == RoleService && s != ScopeClients)
}

// roles lists those that every network has.
func (s Scope) roles() []Role {
	switch s {
	case ScopeNodes:
		return []Role{RoleNode, RoleLeader, RoleFollower, RoleNodes}
	case ScopeBridge:
		return []Role{RoleNode, RoleLeader, RoleFollower}
	case ScopeCut, ScopeLinks: // the clients of a zone share a site, so one client has no links of its own
		return []Role{RoleNode, RoleLeader, RoleFollower, RoleNodes, RoleClients, RoleAll}
	case ScopeClients:
		return []Role{RoleClient, RoleClients}
	case ScopeArrivals:
		return []Role{RoleClients}
	default:
		panic("fault: unknown scope")
	}
}

// Role is how a target selects nodes or clients.
type Role uint8

// The roles. Those before RoleNodes take an index.
const (
	RoleNode Role = iota
	RoleLeader
	RoleFollower
	RoleClient
	RoleNodes
	RoleClients
	RoleAll
	RoleZone    // all of a zone that the scope can act on
	RoleService // one instance, such as log2, or all, such as log
)

var roleNames = []string{"n", "leader", "follower", "c", "nodes", "clients", "all", "zone", "service"}

func (r Role) indexed() bool { return r < RoleNodes }
func (r Role) named() bool   { return r >= RoleZone }

// Target is one term of a fault's target, such as n2 or leader0.
type Target struct {
	Role  Role
	Index int    // of the node, shard or client, from 0; only nodes are written from 1
	Name  string // of the zone or service
}

// String returns the target as it is parsed.
func (t Target) String() string {
	switch {
	case t.Role == RoleNode:
		return "n" + strconv.Itoa(t.Index+1)
	case t.Role.named():
		return roleNames[t.Role] + "=" + t.Name
	case t.Role.indexed():
		return roleNames[t.Role] + strconv.Itoa(t.Index)
	default:
		return roleNames[t.Role]
	}
}

// Side is a union of targets.
type Side []Target

// String returns the side as it is parsed.
func (s Side) String() string { return join(s, "+") }

func (s Side) has(r Role) bool {
	return slices.ContainsFunc(s, func(t Target) bool { return t.Role == r })
}

func join[T fmt.Stringer](items []T, separator string) string {
	texts := make([]string, len(items))
	for i, item := range items {
		texts[i] = item.String()
	}
	return strings.Join(texts, separator)
}

func parseSide(text string, k *Kind) (Side, error) {
	var side Side
	for term := range strings.SplitSeq(text, "+") {
		t, err := parseTarget(strings.TrimSpace(term), k)
		switch {
		case err != nil:
			return nil, err
		case slices.Contains(side, t):
			return nil, fmt.Errorf("target %v is repeated: want each target once", t)
		case len(side) == maxTerms:
			return nil, fmt.Errorf("too many targets: want at most %d", maxTerms)
		}
		side = append(side, t)
	}
	return side, nil
}

func parseTarget(text string, k *Kind) (Target, error) {
	word, value, named := strings.Cut(text, "=")
	name := strings.TrimRight(word, "0123456789")
	digits := word[len(name):]
	index, err := strconv.ParseInt(digits, 10, 32)
	role := slices.Index(roleNames, strings.ToLower(name))
	t := Target{Role: Role(role), Index: int(index), Name: zones.Name(value)}
	switch {
	case role < 0 || t.Role.indexed() && err != nil || !t.Role.indexed() && digits != "",
		t.Role.named() && t.Name == "", !t.Role.named() && named:
		return t, fmt.Errorf("target %q is unknown%s: want %s", text, suggestTarget(name, digits, k.Scope), k.Scope.Allowed())
	case !k.Scope.allows(t.Role):
		return t, fmt.Errorf("%s cannot target %s: want %s", k.Name, text, k.Scope.Allowed())
	case t.Role == RoleNode && index == 0:
		return t, fmt.Errorf("there is no node %s: nodes are numbered from n1", text)
	case t.Role == RoleNode:
		t.Index--
	}
	return t, nil
}

func suggestTarget(name, digits string, s Scope) string {
	var known []string
	for _, r := range s.roles() {
		switch {
		case !r.indexed():
			if digits == "" {
				known = append(known, roleNames[r])
			}
		case digits != "":
			known = append(known, roleNames[r]+digits)
		default:
			known = append(known, Target{Role: r}.String())
		}
	}
	return names.Suggestion(name+digits, known)
}
