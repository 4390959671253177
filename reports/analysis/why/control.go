package why

import (
	"cmp"
	"math"
	"slices"

	"interleave/reports/analysis/rank"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// Control repeats the runs of a pair with one cost removed for both rows, or with another load.
type Control struct {
	Kind    Kind
	Cost    Cost            // the one that it reduces most directly; "" if it changes the load
	Changes [2]note.Changes // of the first run of the leader, and of the rival
	Effect  Effect
	// Pair has its runs if they have all been made. A row that does not have the cost keeps its own runs.
	Pair
	Lead   *result.Lead // the lead that remains; nil unless the runs of both rows are valid
	Wanted []Run        // the runs that are missing, if the effect is NotRun
}

// Run identifies a follow-up run.
type Run struct {
	Of      *result.Result
	Changes note.Changes
}

// HasRuns reports whether the control has been run.
func (c Control) HasRuns() bool { return c.Leader != nil }

// Shrinks reports whether the lead is significantly smaller in the control.
func (c Control) Shrinks() bool {
	return c.Effect == Reverses || c.Effect == Removes || c.Effect == Reduces
}

// IsCause reports whether the control shows a cause of the lead. A heavy load shows only where the lead ends.
func (c Control) IsCause() bool { return c.Shrinks() && c.Kind != HeavyLoad }

// ExplainsMostOf reports whether the control is a cause that removes at least half of a lead.
func (c Control) ExplainsMostOf(lead result.Lead) bool {
	switch {
	case !c.IsCause() || c.Effect != Reduces:
		return c.IsCause()
	case c.Lead.Factor != nil && lead.Factor != nil:
		return 2*(c.Lead.Factor.Mean-1) <= lead.Factor.Mean-1
	default:
		return 2*c.Lead.Difference.Mean <= lead.Difference.Mean
	}
}

// controlsOf returns the controls that concern a pair, with the causes first.
func controlsOf(p Pair) (all []Control) {
	// Rows at their peaks have different numbers of clients. Once a control has removed their bottleneck, their throughputs
	// would only reflect those numbers. All controls therefore get an equal load, and are judged against the lead at that load.
	reference, common := p.lead(), changer(noChanges)
	if equal := equalLoad(p); equal != nil {
		c := newControl(p, design{kind: EqualLoad}, withAutomaticLength(equal), reference)
		all, common = append(all, c), equal
		if c.Lead == nil || !c.Leader.IsAheadOf(c.Rival) {
			return all // There is no lead at that load for the other controls to explain.
		}
		reference = *c.Lead
	}
	for _, d := range designsFor(p) {
		applies := func(v *rank.Variant) bool { return d.changes(v.Runs[0]) != nil }
		if obstacle := d.obstacleIn(p); obstacle != "" {
			all = append(all, Control{Kind: d.kind, Cost: d.cost, Effect: obstacle})
		} else if applies(p.Leader) || applies(p.Rival) {
			changes := func(r *result.Result) note.Changes {
				return slices.Concat(common(r), d.changes(r))
			}
			all = append(all, newControl(p, d, withAutomaticLength(changes), reference))
		}
	}
	if heavy := heavyLoad(p); heavy != nil {
		// Stored runs are shared by commands that give the same clients and by those that do not.
		if c := newControl(p, design{kind: HeavyLoad}, heavy, reference); c.HasRuns() || !givesClients(p) {
			all = append(all, c)
		}
	}
	return causesFirst(all, GapOf(p))
}

// causesFirst moves the causes to the front, beginning with the one whose removal leaves the smallest lead. Several controls may
// leave none, as when a lead comes from locks that are held during log writes. Their shares of the gap then decide.
func causesFirst(all []Control, gap []Share) []Control {
	weight := func(c Control) float64 {
		if c.Effect == Reduces {
			return math.Inf(-1)
		}
		if at := slices.IndexFunc(gap, func(s Share) bool { return s.Cost == c.Cost }); at >= 0 {
			return gap[at].Share
		}
		return 0
	}
	causes := slices.DeleteFunc(slices.Clone(all), func(c Control) bool { return !c.IsCause() })
	slices.SortStableFunc(causes, func(a, b Control) int {
		return cmp.Or(cmp.Compare(weight(b), weight(a)), compareLeads(*a.Lead, *b.Lead))
	})
	return append(causes, slices.DeleteFunc(all, Control.IsCause)...)
}

// newControl looks up the runs of a control, and compares their lead with the reference.
func newControl(p Pair, d design, changes changer, reference result.Lead) Control {
	c := Control{Kind: d.kind, Cost: d.cost, Effect: NotRun}
	var made [2][]*result.Result
	for i, v := range p.sides() {
		runs := slices.SortedStableFunc(slices.Values(v.Runs), func(a, b *result.Result) int { return cmp.Compare(a.Settings().Seed, b.Settings().Seed) })
		c.Changes[i] = changes(runs[0])
		for _, r := range runs[:min(len(runs), MaxSeeds)] {
			if run := r.FollowUp(changes(r)); run != nil {
				made[i] = append(made[i], run)
			} else {
				c.Wanted = append(c.Wanted, Run{r, changes(r)})
			}
		}
	}
	if c.Wanted != nil {
		return c
	}
	c.Leader = rank.NewVariant(p.Leader.Name, p.Leader.By, made[0])
	c.Rival = rank.NewVariant(p.Rival.Name, p.Rival.By, made[1])
	if !c.Leader.Ranked() || !c.Rival.Ranked() {
		c.Effect = Failed
		return c
	}
	c.Lead = new(c.lead())
	if reference.Factor == nil {
		c.Lead.Factor = nil
	}
	c.Effect = c.effectOn(reference)
	if c.Kind == HeavyLoad && (c.Leader.Unsteady() || c.Rival.Unsteady()) {
		c.Effect = TooShort // Its length is fixed, and its values may be far from those of a steady state.
	}
	if c.Kind == NoConflicts && !c.Shrinks() && (isContended(c.Leader) || isContended(c.Rival)) {
		c.Effect = Ineffective // A table lock, or a class with keys of its own, conflicts among any number of keys.
	}
	return c
}

func isContended(v *rank.Variant) bool {
	return slices.ContainsFunc(CostsOf(v), func(s Share) bool { return s.Cost == Conflicts && s.Share >= result.Contended })
}
