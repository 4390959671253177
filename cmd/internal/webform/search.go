package webform

import (
	"cmp"
	"strconv"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/weblink"
	"interleave/experiments/sensitivity"
	"interleave/experiments/tune"
	"interleave/internal/base/message"
	"interleave/sim/spec"
)

// searchAction is action for tuning and for the test of a ranking.
func searchAction(link live.Link, e weblink.Experiment) (string, error) {
	s, _ := link.Spec() // It has runs.
	if e.Command == "sensitivity" {
		_, _, err := PlanSensitivity(s, e)
		return "Run the test", err
	}
	plan, _, err := PlanTuning(s, e)
	if err != nil {
		return "", err
	}
	return "Run up to " + simulations(plan.Budget()), nil
}

// PlanTuning validates the settings and the fields of a link that tunes.
func PlanTuning(s *spec.Spec, e weblink.Experiment) (*tune.Plan, *tune.Options, error) {
	text := cmp.Or(e.Value("budget"), strconv.Itoa(tune.DefaultBudget))
	budget, err := strconv.Atoi(text)
	if err != nil || budget > weblink.MaxRuns {
		return nil, nil, message.ErrorIn("budget", "%q is not allowed: want a number of runs up to %d", text, weblink.MaxRuns)
	}
	runs, err := tune.Expand(s)
	if err != nil {
		return nil, nil, err
	}
	options := tune.Options{
		Maximize: e.Value("maximize"), Minimize: e.Value("minimize"), SubjectTo: e.Values("subject-to"), Vary: e.Values("vary"),
		Budget: budget,
	}
	plan, err := tune.New(s, runs, options)
	return plan, &options, err
}

// PlanSensitivity validates the settings and the fields of a link that tests a ranking.
func PlanSensitivity(s *spec.Spec, e weblink.Experiment) (*sensitivity.Plan, *sensitivity.Options, error) {
	runs, err := sensitivity.Expand(s)
	if err != nil {
		return nil, nil, err
	}
	options := sensitivity.Options{Metric: e.Value("metric"), Vary: e.Values("vary")}
	plan, err := sensitivity.New(s, runs, options)
	return plan, &options, err
}
