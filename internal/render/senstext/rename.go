package senstext

import (
	"slices"

	"interleave/internal/analysis/sensreport"
)

// Renamed returns a copy of the report whose sentences and tables have other names for the protocols.
func Renamed(r *sensreport.Report, name func(protocol string) string) *sensreport.Report {
	n := renamer(name)
	out := *r
	out.Reversals, out.Questions = n.reversals(r.Reversals), slices.Clone(r.Questions)
	for i := range out.Questions {
		n.question(&out.Questions[i])
	}
	return &out
}

type renamer func(string) string

func (n renamer) one(protocol string) string {
	if protocol == "" {
		return ""
	}
	return n(protocol)
}

func (n renamer) list(protocols []string) (names []string) {
	for _, p := range protocols {
		names = append(names, n(p))
	}
	return names
}

func (n renamer) reversals(all []sensreport.Reversal) []sensreport.Reversal {
	all = slices.Clone(all)
	for i := range all {
		all[i].Winner, all[i].Loser = n(all[i].Winner), n(all[i].Loser)
	}
	return all
}

// question changes nothing that q shares with the original.
func (n renamer) question(q *sensreport.Question) {
	q.First, q.Second = n.one(q.First), n.one(q.Second)
	q.Ranking, q.Alternatives = slices.Clone(q.Ranking), slices.Clone(q.Alternatives)
	for i := range q.Ranking {
		q.Ranking[i].Protocol = n(q.Ranking[i].Protocol)
	}
	for i := range q.Alternatives {
		q.Alternatives[i].Skipped = n.list(q.Alternatives[i].Skipped)
	}
	q.Caveats = slices.Clone(q.Caveats)
	for i, c := range q.Caveats {
		q.Caveats[i].Side, q.Caveats[i].Rival = n.one(c.Side), n.one(c.Rival)
	}
	if q.Tie != nil {
		q.Tie = &sensreport.Tie{Protocols: n.list(q.Tie.Protocols), Leads: n.reversals(q.Tie.Leads), Untested: q.Tie.Untested}
	}
	if q.Load != nil {
		load := *q.Load
		load.Winner, load.Losers, q.Load = n.one(load.Winner), n.list(load.Losers), &load
	}
}
