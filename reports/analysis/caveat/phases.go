package caveat

import (
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/finding"
	"interleave/reports/result/note"
)

// phaseBacklog returns a caveat for the largest backlog that a phase leaves behind on at least half of the seeds.
func (s Side) phaseBacklog() (worst finding.Caveats) {
	for i := range s.Runs[0].Phases {
		c := finding.Caveat{Kind: finding.PhaseBacklog, Group: metric.PhasePrefix + s.Runs[0].Phases[i].Name, Drained: true}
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
			worst = finding.Caveats{c}
		}
	}
	return worst
}

// conflictsWithPhases reports whether a run with phases would refuse some advice.
func conflictsWithPhases(advice note.Changes) bool {
	return slices.ContainsFunc(advice, func(c note.Change) bool {
		return slices.Contains([]string{"duration", "requests", "precision", "extend", "dedicated-clients"}, c.Setting) && c.Value != ""
	})
}
