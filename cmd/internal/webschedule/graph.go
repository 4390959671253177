package webschedule

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto/schedule"
)

// precedenceGraph labels an edge with its first conflict, or only with its items if several nodes leave little room.
func precedenceGraph(c *schedule.Classification) *Graph {
	g := &Graph{Title: "Precedence graph", Note: "No cycle: conflict serializable.", GrowsWithSteps: true}
	if len(c.Graph.Cycle) > 0 {
		g.Note = "A cycle: not conflict serializable."
	}
	for _, t := range c.Graph.Txns {
		g.Nodes = append(g.Nodes, Node{Name: t.String()})
	}
	withoutValue := func(s schedule.Step) string {
		op := c.Schedule.Ops[s.N-1]
		return schedule.Op{Kind: op.Kind, Txn: op.Txn, Item: op.Item, End: op.End}.String()
	}
	for _, e := range c.Graph.Edges {
		var conflicts []string
		var items []schedule.Item
		for _, k := range e.Conflicts {
			conflicts, items = append(conflicts, withoutValue(k.First)+" before "+withoutValue(k.Second)), appendNew(items, k.Item)
		}
		edge := Edge{
			From: slices.Index(c.Graph.Txns, e.From), To: slices.Index(c.Graph.Txns, e.To), Label: conflicts[0],
			Description: fmt.Sprintf("%v precedes %v: %s", e.From, e.To, strings.Join(conflicts, ", ")),
		}
		edge.First = &FirstConflict{e.Conflicts[0].Second.N, conflicts[0], fmt.Sprintf("%v precedes %v: %s", e.From, e.To, conflicts[0])}
		if len(g.Nodes) > 2 {
			edge.Label, edge.First.Label = listOrDash(items), listOrDash(items[:1])
		}
		if onCycle(c.Graph.Cycle, e.From, e.To) {
			edge.Tone = Bad
		}
		g.Edges = append(g.Edges, edge)
	}
	return g
}

func onCycle(cycle []schedule.Txn, from, to schedule.Txn) bool {
	at := slices.Index(cycle, from)
	return at >= 0 && cycle[at+1] == to
}

// wait says that one lane waits for another. item may be empty.
type wait struct {
	from, to int
	item     string
}

// noVictim is the victim of a step that breaks no deadlock.
const noVictim = -1

// waitsForGraph has the given lanes as its nodes.
func waitsForGraph(lanes []Lane, shown []int, waits []wait, victim int) *Graph {
	g := &Graph{Title: "Waits-for graph", Note: "No transaction waits for another."}
	for _, lane := range shown {
		g.Nodes = append(g.Nodes, Node{Name: lanes[lane].Name, Victim: lane == victim})
	}
	var edges []schedule.WaitEdge
	for _, w := range waits {
		edges = append(edges, schedule.WaitEdge{From: schedule.Txn(w.from), To: schedule.Txn(w.to)})
		g.Note = "There is no cycle, and so no deadlock."
	}
	cycle := schedule.NewWaitsFor(edges).Cycle
	if len(cycle) > 0 {
		g.Note = "A cycle of waits is a deadlock."
	}
	for _, w := range waits {
		e := Edge{From: slices.Index(shown, w.from), To: slices.Index(shown, w.to), Label: w.item, Tone: Waits}
		e.Description = strings.TrimSuffix(fmt.Sprintf("%s waits for %s on %s", lanes[w.from].Name, lanes[w.to].Name, w.item), " on ")
		if len(shown) == 2 && w.item != "" {
			e.Label = "waits for " + w.item
		}
		if onCycle(cycle, schedule.Txn(w.from), schedule.Txn(w.to)) {
			e.Tone = Bad
		}
		if !slices.ContainsFunc(g.Edges, func(other Edge) bool { return other.From == e.From && other.To == e.To }) {
			g.Edges = append(g.Edges, e)
		}
	}
	return g
}

// stepWaits is the waits-for graph at one step.
type stepWaits struct {
	waits  []wait
	victim int
}

// maxIdleNodes is the number of lanes up to which a waits-for graph has room for those that never wait.
const maxIdleNodes = 8

// addWaitsFor gives the steps their graphs. Neither a graph nor its nodes may reveal a later wait. So a graph has the
// lanes that have taken part in a wait so far, and appears with the first. If the protocol is based on locks, a small
// graph has all lanes from the start.
func (r *Run) addWaitsFor(byStep []stepWaits, isLocking bool) {
	var shown []int
	if isLocking && len(r.Lanes) <= maxIdleNodes {
		for lane := range r.Lanes {
			shown = append(shown, lane)
		}
	}
	for i, s := range byStep {
		for _, w := range s.waits {
			shown = appendNew(appendNew(shown, w.from), w.to)
		}
		if slices.Sort(shown); shown != nil {
			r.Steps[i].WaitsFor = waitsForGraph(r.Lanes, shown, s.waits, s.victim)
		}
	}
}
