package fault

import "time"

// Record is a fault that was applied. Times count from the start of the clients.
type Record struct {
	Fault    Fault  // Fault.String() is its text, and Fault.Kind.Name its kind
	Targets  string // with roles resolved, such as n1, n1/n2+n3 or c0+c4
	Nodes    []int  // the nodes of side A, from 0
	NoEffect bool   // its sides resolved to the same node
	Start    time.Duration
	End      time.Duration // when it healed or, if it has not, when the log was read
	Healed   bool
}

// LargestSetback returns the furthest that jumps moved one node's clock backward within any
// period of the given length, and that node. A forward jump moves it backward when it heals.
func LargestSetback(log []Record, within time.Duration) (node int, setback time.Duration) {
	type step struct {
		node   int
		at, by time.Duration
	}
	var steps []step
	for _, r := range log {
		at := r.Start
		if r.Fault.Value > 0 {
			at = r.End
		}
		if r.Fault.Kind == ClockJump && (r.Healed || r.Fault.Value < 0) {
			for _, n := range r.Nodes {
				steps = append(steps, step{n, at, ClockJump.Value.span(r.Fault.Value)})
			}
		}
	}
	for _, first := range steps {
		var sum time.Duration
		for _, s := range steps {
			if s.node == first.node && first.at <= s.at && s.at <= first.at+within {
				sum += s.by
			}
		}
		if sum > setback {
			node, setback = first.node, sum
		}
	}
	return node, setback
}
