package spec

import "testing"

func TestStoppingRuleFollowsTheVersion(t *testing.T) {
	for settings, former := range map[string]bool{
		"protocol=2pl":                                 false,
		"version=0.8.0":                                true,
		"version=0.8.0 stopping-rule=v2":               false,
		"stopping-rule=v1":                             true,
		"seed=1..3 collapse-guard=always":              true,
		"version=0.3.0 rate=100 requests=50 warmup=0s": true,
	} {
		run, forms := formsOf(t, settings)
		for from, r := range forms {
			if PlanOf(&r).Former != former || r.Identity() != run.Identity() {
				t.Errorf("%s, from %s: %s has the rule %s", settings, from, r.Identity(), r.StoppingRule)
			}
		}
	}
}
