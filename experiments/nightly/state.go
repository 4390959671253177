package nightly

import (
	"slices"

	"interleave/reports/analysis/regress"
)

// state is what the history says about the next night. Each metric of each configuration has a reference, which is
// the night that it is compared with, and is either passing or regressed:
//
//	event                         reference      status
//	first night, or acceptance    that night     passing
//	a night that does not pass    unchanged      regressed if the night says so, or else unchanged
//	a night that passes           unchanged      passing
//	  with a confirmed gain       that night     passing
//
// So only an acceptance makes a reference worse, and small losses add up until they exceed the tolerance. A night that
// does not pass protects no gain, because undoing the change that it rejects must make the job pass again.
type state struct {
	baselineID string
	passedID   string            // the latest night that passed or was accepted
	gains      map[string][]gain // by configuration, oldest first; a metric is in at most one
	regressed  metricsOf
	unstable   []string // the configurations that the user has accepted as unstable
}

// gain names the night that is the reference of some metrics, in place of the baseline's own.
type gain struct {
	night   string
	metrics []string
}

// metricsOf holds the names of some metrics for each configuration.
type metricsOf map[string][]string

// apply makes the transition for the next entry of the history.
func (s *state) apply(e *entry) {
	switch {
	case s.baselineID == "", e.Accepted != "":
		*s = state{baselineID: e.ID, passedID: e.ID, gains: map[string][]gain{}, regressed: metricsOf{}}
		if e.Accepted != "" {
			s.unstable = e.Unstable
		}
	case e.Verdict != passed:
		for key, metrics := range e.Regressed { // order: into a map
			s.regressed[key] = append(without(s.regressed[key], metrics), metrics...)
		}
	default:
		s.passedID = e.ID
		clear(s.regressed)
		for key, metrics := range e.Improved { // order: into a map
			var kept []gain
			for _, g := range s.gains[key] {
				if rest := without(g.metrics, metrics); len(rest) > 0 {
					kept = append(kept, gain{g.night, rest})
				}
			}
			s.gains[key] = append(kept, gain{e.ID, metrics})
		}
	}
}

// reference returns the ID of the night that a metric of a configuration is compared with.
func (s *state) reference(key, metric string) string {
	for _, g := range s.gains[key] {
		if slices.Contains(g.metrics, metric) {
			return g.night
		}
	}
	return s.baselineID
}

func without(names, unwanted []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(unwanted, name) })
}

// assessedAs returns the metrics of a comparison that have the assessment.
func assessedAs(a regress.Assessment, rep *regress.Report) metricsOf {
	found := metricsOf{}
	for _, changed := range rep.Changed {
		key := keyOf(changed.New[0])
		for _, c := range changed.Changes {
			if c.Assessment == a {
				found[key] = append(found[key], c.Name)
			}
		}
	}
	return found
}

// confirmed returns those of the improved metrics of m that fresh, a sample on new seeds, confirms. It must show
// the improvement too, and must not be a regression from m.New, or later nights would be held to a lucky draw.
// Waiting for the next night would confirm nothing, because it repeats the same draws.
func confirmed(m regress.Match, fresh regress.Sample, improved []string, tolerance regress.Tolerance) []string {
	since := func(old []regress.Reference, a regress.Assessment) []string {
		return assessedAs(a, regress.CompareMatched([]regress.Match{{Old: old, New: fresh}}, tolerance))[keyOf(fresh.Runs[0])]
	}
	unrepeated := without(improved, since(m.Old, regress.Improvement))
	overstated := since([]regress.Reference{{Sample: m.New}}, regress.Regression)
	return without(improved, slices.Concat(unrepeated, overstated))
}
