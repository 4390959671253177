package runtext

import (
	"maps"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/units"
	"interleave/reports/result"
)

// PhaseSettings lists the settings of a phase, as in "read=0.2, theta=0.99".
func PhaseSettings(p *result.Phase) string {
	var terms []string
	for _, name := range slices.Sorted(maps.Keys(p.Settings)) {
		terms = append(terms, name+"="+p.Settings[name])
	}
	return strings.Join(terms, ", ")
}

// phasesOf describes the phases of a run for a heading, which can only count them if they are many, or have many settings.
func phasesOf(r *result.Result) string {
	const mostListed, longest = 6, 150
	var all []string
	for i := range r.Phases {
		p := &r.Phases[i]
		text := p.Name + " " + units.Duration(time.Duration(p.ToNS-p.FromNS))
		if p.Settings != nil {
			text += " (" + PhaseSettings(p) + ")"
		}
		all = append(all, text)
	}
	if text := "phases " + strings.Join(all, ", "); len(all) <= mostListed && len(text) <= longest {
		return text
	}
	return units.Plural(len(all), "phase")
}
