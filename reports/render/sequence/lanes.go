package sequence

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/netsim"
	"interleave/nodes/causality"
)

// A chart with more than maxShardLanes shards gives a lane only to the first keptShardLanes that the transaction
// reaches, and folds the others into one. Its size is then proportional to its steps.
const maxShardLanes, keptShardLanes = 12, 4

// laneSet assigns the parties of a trace to the lanes of a chart.
type laneSet struct {
	lanes   []lane // from left to right
	columns map[causality.Lane]int
	folded  int // the number of shards that share the last lane; 0 if each has its own
}

type lane struct {
	causality.Lane
	zone  string           // "" if the network has only one zone
	holds []causality.Hold // disjoint, and in order
	held  time.Duration    // the longest total time for which one of its shards holds locks
}

func newLaneSet(trace *causality.Trace, network *netsim.Config) laneSet {
	set := laneSet{columns: map[causality.Lane]int{}}
	var others, shards []causality.Lane // in order of appearance
	add := func(l causality.Lane) {
		if _, seen := set.columns[l]; seen {
			return
		}
		if set.columns[l] = 0; l.Role == causality.Shard {
			shards = append(shards, l)
		} else {
			others = append(others, l)
		}
	}
	for _, s := range trace.Steps {
		add(s.From)
		add(s.To)
	}
	for _, h := range trace.Holds {
		add(h.Lane)
	}
	var folded []causality.Lane
	if len(shards) > maxShardLanes {
		shards, folded = shards[:keptShardLanes], shards[keptShardLanes:]
	}
	slices.SortStableFunc(others, func(a, b causality.Lane) int { return cmp.Compare(a.Role, b.Role) })
	slices.SortStableFunc(shards, func(a, b causality.Lane) int {
		return cmp.Or(cmp.Compare(len(a.Name), len(b.Name)), cmp.Compare(a.Name, b.Name))
	})
	for i, l := range slices.Concat(others, shards) {
		set.columns[l], set.lanes = i, append(set.lanes, lane{Lane: l})
		if len(network.Zones) > 1 {
			set.lanes[i].zone = network.Zones[network.Sites[l.Site]]
		}
	}
	for _, l := range folded {
		set.columns[l] = len(set.lanes)
	}
	if set.folded = len(folded); set.folded > 0 {
		set.lanes = append(set.lanes, lane{Lane: causality.Lane{Role: causality.Shard, Name: fmt.Sprint(set.folded, " other shards")}})
	}
	set.addHolds(trace.Holds)
	return set
}

// addHolds gives each lane the intervals in which one of its shards holds locks. REQUIRES: holds are by Start.
func (set *laneSet) addHolds(holds []causality.Hold) {
	held := map[causality.Lane]time.Duration{}
	for _, h := range holds {
		l := &set.lanes[set.column(h.Lane)]
		held[h.Lane] += h.End - h.Start
		l.held = max(l.held, held[h.Lane])
		if n := len(l.holds); n > 0 && h.Start < l.holds[n-1].End {
			l.holds[n-1].End = max(l.holds[n-1].End, h.End)
		} else {
			l.holds = append(l.holds, h)
		}
	}
}

// column returns the index of the lane that shows l.
func (set *laneSet) column(l causality.Lane) int { return set.columns[l] }

// isFolded reports whether l shares its lane with other shards.
func (set *laneSet) isFolded(l causality.Lane) bool {
	return set.folded > 0 && set.column(l) == len(set.lanes)-1
}

// lockedAt reports whether the lane holds locks at time t.
func (l *lane) lockedAt(t time.Duration) bool {
	next, _ := slices.BinarySearchFunc(l.holds, t+1, func(h causality.Hold, t time.Duration) int { return cmp.Compare(h.Start, t) })
	return next > 0 && t < l.holds[next-1].End
}
