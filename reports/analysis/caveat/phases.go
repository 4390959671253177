package caveat

import (
	"slices"

	"interleave/internal/base/note"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

// phaseBacklog returns a caveat for the largest backlog that a phase leaves behind on at least half of the seeds.
func (s Side) phaseBacklog() (worst List) {
	for i := range s.Runs[0].Phases {
		c := Caveat{Kind: PhaseBacklog, Group: metric.PhasePrefix + s.Runs[0].Phases[i].Name, Drained: true}
		for _, r := range s.Runs {
			if b := r.Phases[i].Backlog; b != nil {
				c.Affected++
				c.Value += float64(b.After)
				c.LastsNS += b.LastsNS
				c.Drained = c.Drained && b.Drained
			}
		}
		if c.Affected == 0 || 2*c.Affected < len(s.Runs) && c.Drained {
			continue
		}
		c.Value /= float64(c.Affected)
		c.LastsNS /= int64(c.Affected)
		if c.Seeds = len(s.Runs); c.Affected == c.Seeds {
			c.Affected, c.Seeds = 0, 0
		}
		if worst == nil || c.Value > worst[0].Value {
			worst = List{c}
		}
	}
	return worst
}

// phaseChange returns a caveat if runs that did not recover from their faults have ended in another phase than the one that
// they are compared with.
func (s Side) phaseChange() List {
	for _, r := range s.Runs {
		if verdict := r.RecoveryVerdict(); r.ChangesOverTime() && verdict != "" && verdict != result.Recovered && verdict != result.NoBaseline {
			return List{{Kind: PhaseChange}}
		}
	}
	return nil
}

// conflictsWithPhases reports whether a run with phases would refuse some advice.
func conflictsWithPhases(advice note.Changes) bool {
	return slices.ContainsFunc(advice, func(c note.Change) bool {
		return slices.Contains([]string{"duration", "requests", "precision", "extend", "dedicated-clients"}, c.Setting) && c.Value != ""
	})
}

// ownHotSets returns a caveat if each client of a closed loop moved its own hot set.
func (s Side) ownHotSets() List {
	r := s.Runs[0]
	moves := r.Settings().Distribution == "moving-hotspot" || slices.ContainsFunc(r.Phases, func(p result.Phase) bool { return p.Settings["distribution"] == "moving-hotspot" })
	if !moves || !r.Deviations().OwnHotSets || r.Settings().Rate > 0 || r.Settings().Clients == 1 {
		return nil
	}
	return List{{Kind: OwnHotSets}}
}
