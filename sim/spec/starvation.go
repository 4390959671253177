package spec

import (
	"cmp"
	"fmt"
	"time"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

const starvationRuleName = "starvation-rule"

func starvationAfterField() Field {
	f := durationField(Field{
		Name: "starvation-after", Group: groupMeasure, Min: 1,
		Help: fmt.Sprintf("latency above which a request is late (default: %d times the uncontended latency of its class)", metric.StarvationFactor),
	}, func(r *Run) *time.Duration { return &r.StarvationAfter })
	f.get = unsetIfZero(f.get, "0s")
	return f
}

func starvationRuleField() Field {
	f := choiceField(Field{
		Name: starvationRuleName, Group: groupMeasure, single: true,
		Choices: oneOf(result.RuleOvertaken, result.RuleLate),
		Help:    "which late requests are starved: overtaken (those that were given up or passed over) or late (all), which is the default with starvation-after",
	}, func(r *Run) *string { return &r.StarvationRule })
	f.get = func(r *Run) string { return cmp.Or(r.StarvationRule, defaultStarvationRule(r)) }
	return f
}

// defaultStarvationRule treats a threshold that the user chose as a deadline.
func defaultStarvationRule(r *Run) string {
	if r.StarvationAfter > 0 {
		return result.RuleLate
	}
	return result.RuleOvertaken
}

// chooseStarvationRule clears a rule that was not given, so that it follows a threshold which a program sets later.
func (d defaults) chooseStarvationRule(r *Run) {
	if !d.given.has(starvationRuleName) {
		r.StarvationRule = ""
	}
}
