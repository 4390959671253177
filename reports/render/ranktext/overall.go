package ranktext

import (
	"slices"

	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// Overall sums up conclusions about the same results, one for each metric, in a line without a full stop. For a single
// configuration, it names the leader in each metric, and covers the first metric even if that has no leader. For a sweep, it
// says what the best protocol depends on. REQUIRES: one of the conclusions is contested.
func (w Wording) Overall(conclusions ...*rank.Conclusion) Sentence {
	first := conclusions[0]
	t := w.text(conclusions...)
	leaders := leadersIn(conclusions, (*rank.Conclusion).SoleLeads)
	if leaders == nil && len(first.Standings) == 1 {
		leaders = leadersIn(conclusions, (*rank.Conclusion).SharedLeads)
	}
	var line Sentence
	switch {
	case leaders == nil:
		line = t.withoutLeader(conclusions)
	case len(first.Standings) == 1:
		line = w.leaderOfEachMetric(leaders)
		if leaders[0].metrics[0] != first.By {
			line = t.before(line)
		}
	case len(leaders) == 1:
		line = w.names(leaders[0].Leaders).add(" is the only clear leader, in " + titles(leaders[0].metrics))
	default:
		line = plain("the best " + t.rival() + " depends on the settings or the metric")
	}
	return t.opened(line).capitalized()
}

// before puts the outcome in the text's own metric before a line about the other metrics.
// REQUIRES: there is a single configuration, in which no variant leads alone.
func (t *conclusionText) before(others Sentence) Sentence {
	return slices.Concat(t.outcome(), plain("; "), others)
}

// leader is a variant, or a group of variants, with the metrics in which it leads somewhere.
type leader struct {
	rank.Lead
	metrics []rank.By
}

func leadersIn(conclusions []*rank.Conclusion, leadsOf func(*rank.Conclusion) []rank.Lead) (all []leader) {
	for _, c := range conclusions {
		for _, l := range leadsOf(c) {
			at := slices.IndexFunc(all, func(known leader) bool { return known.IsOf(l.Leaders) })
			if at < 0 {
				at, all = len(all), append(all, leader{Lead: l})
			}
			all[at].metrics = append(all[at].metrics, c.By)
		}
	}
	return all
}

func titles(metrics []rank.By) string {
	var all []string
	for _, by := range metrics {
		all = append(all, by.Metric().Title())
	}
	return prose.JoinAnd(all)
}

// leaderOfEachMetric returns a line such as "Calvin has the highest throughput, but Silo has the lowest p99 latency".
func (w Wording) leaderOfEachMetric(leaders []leader) Sentence {
	var clauses []Sentence
	for _, l := range leaders {
		if len(l.Leaders) > 1 {
			clauses = append(clauses, w.names(l.Leaders).add(" share the lead in "+titles(l.metrics)))
			continue
		}
		var bests []string
		for i, by := range l.metrics {
			if i > 0 && by.Sign() == l.metrics[i-1].Sign() {
				bests = append(bests, by.Metric().Title())
			} else {
				bests = append(bests, "the "+Superlative(by))
			}
		}
		clauses = append(clauses, w.names(l.Leaders).add(" has "+prose.JoinAnd(bests)))
	}
	if len(clauses) == 2 {
		return join(clauses, "", ", but ")
	}
	return joinClauses(clauses)
}

func (t *conclusionText) withoutLeader(conclusions []*rank.Conclusion) Sentence {
	everywhere := func(outcome rank.Outcome) bool {
		return !slices.ContainsFunc(conclusions, func(c *rank.Conclusion) bool { return len(c.Having(outcome)) < len(c.Standings) })
	}
	switch {
	case everywhere(rank.Tie) && isolationOf(t.Conclusion).outsiders: // the opening has named the protocols
		return plain("the differences are negligible in every metric")
	case everywhere(rank.Tie):
		return plain("the " + t.rivals() + " tie in every metric")
	case everywhere(rank.Withheld):
		return plain("there is no winner" + invalidatedBy(t.Standings[0]))
	case everywhere(rank.Unlike):
		return plain("there is no winner, because the " + t.rivals() + " did different work")
	case everywhere(rank.Untested) && slices.ContainsFunc(t.Results, func(r *result.Result) bool { return r.Peak != nil }):
		return plain("there is too little data to compare the " + t.rivals() + prefixed(", because ", whyUntested(t.Standings)))
	case everywhere(rank.Untested):
		return plain("there is too little data to compare the " + t.rivals() + ", because confidence intervals are missing")
	case len(t.Standings) == 1 && len(conclusions) > 1:
		return t.before(plain("no other metric has a clear leader"))
	default:
		return plain("none of the " + t.rivals() + " has a significant lead over all others")
	}
}
