package sensreport

import (
	"cmp"
	"slices"

	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// Upsets returns the reversals of a question and the leads that break its tie, the most important first. Assumptions
// precede design choices, and within each, first place precedes the other places.
func (r *Report) Upsets(q *Question) []Reversal {
	all := r.ReversalsOf(q)
	if q.Tie != nil {
		all = append(all, q.Tie.Leads...)
	}
	order := func(x Reversal) (n int) {
		if x.DesignChoice {
			n += 2
		}
		if !x.FirstPlace {
			n++
		}
		return n
	}
	slices.SortStableFunc(all, func(a, b Reversal) int { return cmp.Compare(order(a), order(b)) })
	return all
}

// Between reports whether x concerns the two protocols, in either direction.
func (x *Reversal) Between(a, b string) bool {
	return x.Winner == a && x.Loser == b || x.Winner == b && x.Loser == a
}

// ReversedPair returns a copy of the question in which First, Second and the margins are those of the two protocols of
// its most important upset. It returns nil if there is no upset, or if the question already has that pair.
func (r *Report) ReversedPair(q *Question) *Question {
	upsets := r.Upsets(q)
	if len(upsets) == 0 || upsets[0].Between(q.First, q.Second) {
		return nil
	}
	rows := slices.DeleteFunc(slices.Clone(q.Ranking), func(row Row) bool { return row.Protocol != upsets[0].Winner && row.Protocol != upsets[0].Loser })
	if len(rows) != 2 { // The report is damaged.
		return nil
	}
	pair, given := *q, result.Interval{Mean: 1, Half: stats.NoInterval}
	if a, b := rows[0].Value.Mean, rows[1].Value.Mean; a != b { // The first row is better, whether it is higher or lower.
		given.Mean = max(a, b) / min(a, b)
	}
	pair.First, pair.Second = rows[0].Protocol, rows[1].Protocol
	pair.Margin, pair.Alternatives = NewRatio(given, q.Margin.Seeds), slices.Clone(q.Alternatives)
	for i := range pair.Alternatives {
		a := &pair.Alternatives[i]
		a.Margin = a.ReversedMargin
		for _, x := range upsets { // A confirmed lead takes precedence.
			if x.Flags != a.Flags || !x.Between(pair.First, pair.Second) {
				continue
			}
			a.Margin = &x.Lead
			if x.Winner == pair.Second {
				a.Margin = &Ratio{1 / x.Lead.Value, 1 / x.Lead.High, 1 / x.Lead.Low, x.Lead.Seeds}
			}
		}
	}
	return &pair
}
