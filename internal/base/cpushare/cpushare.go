// Package cpushare is the value of the setting shared-cpus, which says which nodes and clients run on the same CPUs.
package cpushare

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// MaxCPUs is the most CPUs that a node or a group can have.
const MaxCPUs = 4096

// Syntax describes the text that Parse accepts.
const Syntax = "none, all, or groups divided by /, each with members joined by + and an optional number of CPUs, as in clients+n1+n2/n3:4"

const (
	none    = "none"
	all     = "all"
	clients = "clients"
)

// Sharing says who shares CPUs. In the zero value, each node has its own, and the clients need none.
type Sharing struct {
	All    bool    // all nodes and the clients form one group, and Groups is ignored
	Groups []Group // no two have a member in common
}

// A Group has one pool of CPUs, and at least one member.
type Group struct {
	Clients bool
	Nodes   []int // numbered from 0, so that 0 is n1
	CPUs    int   // 0 means the value of the setting cpus
}

// IsOneNode reports whether a node has the group's CPUs to itself.
func (g Group) IsOneNode() bool { return !g.Clients && len(g.Nodes) == 1 }

// IsEveryone reports whether the group has the clients and all of a cluster's nodes.
func (g Group) IsEveryone(nodes int) bool { return g.Clients && len(g.Nodes) == nodes }

// Name returns the members, as in "clients+n1+n2".
func (g Group) Name() string {
	var members []string
	if g.Clients {
		members = append(members, clients)
	}
	for _, n := range slices.Sorted(slices.Values(g.Nodes)) {
		members = append(members, "n"+strconv.Itoa(n+1))
	}
	return strings.Join(members, "+")
}

// byFirstMember orders groups. The clients come before the nodes.
func byFirstMember(a, b Group) int {
	first := func(g Group) int {
		if g.Clients {
			return -1
		}
		return slices.Min(g.Nodes)
	}
	return cmp.Compare(first(a), first(b))
}

// String returns the value of the setting. It does not depend on the order of the groups or of their members.
func (s Sharing) String() string {
	if s.All {
		return all
	}
	var groups []string
	for _, g := range slices.SortedFunc(slices.Values(s.Groups), byFirstMember) {
		text := g.Name()
		if g.CPUs > 0 {
			text += ":" + strconv.Itoa(g.CPUs)
		}
		groups = append(groups, text)
	}
	return cmp.Or(strings.Join(groups, "/"), none)
}

// Parse reads a value of the setting. The empty text means none.
func Parse(text string) (Sharing, error) {
	if text == "" || text == none || text == all {
		return Sharing{All: text == all}, nil
	}
	var s Sharing
	named := map[string]bool{}
	for group := range strings.SplitSeq(text, "/") {
		g, err := parseGroup(group, named)
		if err != nil {
			return Sharing{}, err
		}
		s.Groups = append(s.Groups, g)
	}
	return s, nil
}

// parseGroup reads one group, and adds its members to named.
func parseGroup(text string, named map[string]bool) (g Group, err error) {
	members, count, hasCount := strings.Cut(text, ":")
	if hasCount {
		g.CPUs, err = strconv.Atoi(strings.TrimSpace(count))
		if err != nil || g.CPUs < 1 || g.CPUs > MaxCPUs {
			return g, fmt.Errorf("%q is not a number of CPUs from 1 to %d", count, MaxCPUs)
		}
	}
	for member := range strings.SplitSeq(members, "+") {
		member = strings.TrimSpace(member)
		n, _ := strconv.Atoi(strings.TrimPrefix(member, "n"))
		switch {
		case named[member]:
			return g, fmt.Errorf("%s is named twice", member)
		case member == clients:
			g.Clients = true
		case n >= 1 && member == "n"+strconv.Itoa(n):
			g.Nodes = append(g.Nodes, n-1)
		default:
			return g, fmt.Errorf("%q is neither %s nor a node", member, clients)
		}
		named[member] = true
	}
	return g, nil
}

// HasClients reports whether the clients are in a group, and so spend CPU time.
func (s Sharing) HasClients() bool {
	return s.All || slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Clients })
}

// In returns the groups of a cluster with the given number of nodes, in the order of their first members. Each of its
// nodes is in exactly one, which is its own if s does not name it.
func (s Sharing) In(nodes int) []Group {
	if s.All {
		everyone := Group{Clients: true}
		for n := range nodes {
			everyone.Nodes = append(everyone.Nodes, n)
		}
		return []Group{everyone}
	}
	var groups []Group
	named := make([]bool, nodes)
	for _, g := range s.Groups {
		g.Nodes = slices.DeleteFunc(slices.Sorted(slices.Values(g.Nodes)), func(n int) bool { return n >= nodes })
		for _, n := range g.Nodes {
			named[n] = true
		}
		if g.Clients || len(g.Nodes) > 0 {
			groups = append(groups, g)
		}
	}
	for n := range nodes {
		if !named[n] {
			groups = append(groups, Group{Nodes: []int{n}})
		}
	}
	slices.SortFunc(groups, byFirstMember)
	return groups
}

// Beyond returns the nodes that s names, but that a cluster with the given number of nodes lacks.
func (s Sharing) Beyond(nodes int) (missing []int) {
	for _, g := range s.Groups {
		missing = append(missing, g.Nodes...)
	}
	return slices.DeleteFunc(missing, func(n int) bool { return n < nodes })
}
