package main

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"interleave/experiments/sensitivity"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/sensreport"
	"interleave/sim/spec"
)

const sensitivityHeader = "command,reversals,false,holding,missed,wrong_alternatives"

// checkSensitivity repeats the findings of sensitivity in longer runs. A reversal is false if its winner is not ahead there.
// It was missed if the lead is said to hold, but the loser is more than 5% ahead. Only the alternatives under which a short
// run leaves the loser within 10% get the longer ones.
func checkSensitivity(d drawer) []string {
	const missedLead, closeLead = 1.05, 1.1
	base, protocols := d.rivals(closeLead)
	asked := append([]string{"protocol=" + strings.Join(protocols, ",")}, base...)
	s := specOf(asked...)
	plan := must(sensitivity.New(s, must(sensitivity.Expand(s)), sensitivity.Options{}))
	report := must(plan.Run(executingWith(simulate)))

	under := func(s stage, a sensreport.Assumption, protocol string) float64 {
		settings := append([]string{"protocol=" + protocol, "max-virtual-time=100h"}, base...) // for slow networks
		v := rank.NewVariant(protocol, rank.By{}, s.run(settings, changesOf(a)...))
		if !v.Ranked() {
			return 0
		}
		return v.Value.Mean
	}
	var wrong []string
	for _, r := range report.Reversals {
		if under(judgement, r.Assumption, r.Winner) <= under(judgement, r.Assumption, r.Loser) {
			wrong = append(wrong, r.Flags)
		}
	}
	q, holding, falseReversals := &report.Questions[0], 0, len(wrong)
	for _, a := range q.Alternatives {
		if a.Status != sensreport.Holds || q.Tie != nil {
			continue
		}
		holding++
		if under(screening, a.Assumption, q.First) < closeLead*under(screening, a.Assumption, q.Second) &&
			under(judgement, a.Assumption, q.Second) > missedLead*under(judgement, a.Assumption, q.First) {
			wrong = append(wrong, a.Flags)
		}
	}
	counts := fmt.Sprint(len(report.Reversals), falseReversals, holding, len(wrong)-falseReversals)
	return slices.Concat([]string{commandOf("sensitivity", asked)}, strings.Fields(counts), []string{strings.Join(wrong, "; ")})
}

// rivals returns the settings of a system, and two serializable protocols whose throughputs differ there by at least a factor.
func (d drawer) rivals(factor float64) (base, protocols []string) {
	for {
		base, protocols = d.system()[1:], []string{d.protocol(), d.protocol()}
		throughput := func(i int) float64 {
			return screening.throughput(append([]string{"protocol=" + protocols[i]}, base...))
		}
		if !slices.Contains(protocols, "si") && math.Abs(math.Log(throughput(0)/throughput(1))) >= math.Log(factor) {
			return base, protocols
		}
	}
}

// changesOf returns the changes of an alternative. Only its flags say which of them are parameters.
func changesOf(a sensreport.Assumption) (changes []spec.Change) {
	for _, c := range a.Changes {
		change := spec.Change{Setting: c.Setting, Value: c.Value}
		for _, setting := range []string{"param", "workload-param"} {
			if strings.Contains(a.Flags, "--"+setting+" "+c.Setting+"=") {
				change = spec.Change{Setting: setting, Param: c.Setting, Value: c.Value}
			}
		}
		changes = append(changes, change)
	}
	return changes
}
