//go:build !webcore

package webform

import (
	"cmp"
	"strconv"

	"interleave/cmd/internal/weblink"
	"interleave/cmd/live"
	"interleave/internal/base/message"
	"interleave/internal/experiment/sensitivity"
	"interleave/internal/experiment/tune"
	"interleave/sim/spec"
)

// searchAction is action for tuning and for the test of a ranking.
func searchAction(link live.Link, e weblink.Experiment) (string, error) {
	s, _ := link.Spec() // It has runs.
	if e.Command == "sensitivity" {
		_, err := PlanSensitivity(s, e)
		return "Run the test", err
	}
	plan, err := PlanTuning(s, e)
	if err != nil {
		return "", err
	}
	return "Run up to " + simulations(plan.Budget()), nil
}

// PlanTuning validates the settings and the fields of a link that tunes.
func PlanTuning(s *spec.Spec, e weblink.Experiment) (*tune.Plan, error) {
	text := cmp.Or(e.Value("budget"), strconv.Itoa(tune.DefaultBudget))
	budget, err := strconv.Atoi(text)
	if err != nil || budget > weblink.MaxRuns {
		return nil, message.ErrorIn("budget", "%q is not allowed: want a number of runs up to %d", text, weblink.MaxRuns)
	}
	runs, err := tune.Expand(s)
	if err != nil {
		return nil, err
	}
	return tune.New(s, runs, tune.Options{
		Maximize: e.Value("maximize"), Minimize: e.Value("minimize"), SubjectTo: e.Values("subject-to"), Vary: e.Values("vary"),
		Budget: budget,
	})
}

// PlanSensitivity validates the settings and the fields of a link that tests a ranking.
func PlanSensitivity(s *spec.Spec, e weblink.Experiment) (*sensitivity.Plan, error) {
	runs, err := sensitivity.Expand(s)
	if err != nil {
		return nil, err
	}
	return sensitivity.New(s, runs, sensitivity.Options{Metric: e.Value("metric"), Vary: e.Values("vary")})
}
