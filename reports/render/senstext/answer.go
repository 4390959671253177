package senstext

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/render/answer"
	"interleave/reports/render/label"
)

// Answer returns the first screen of a report, for all its questions. The series of a row is its protocol.
func Answer(r *sensreport.Report, wording message.Renderer) answer.Answer {
	detail := Brief
	detail.Wording = wording
	return answerIn(r, detail)
}

func answerIn(r *sensreport.Report, detail Detail) answer.Answer {
	a := answer.Answer{Sentence: sentence(r, detail), Facts: r.Facts}
	a.Critical, a.Caveats = caveatsOf(r.Questions, detail)
	t := answer.Table{Heads: []string{"protocol", r.Title, "against the next", "under the alternatives"}, Names: 1, Prose: 2}
	undecided := 0
	for i := range r.Questions {
		q := &r.Questions[i]
		t.Rows = append(t.Rows, ranking(r, q, detail)...)
		if q.Count(sensreport.Reverses) > 0 { // The sentence then counts only the reversals.
			undecided += q.Count(sensreport.Undecided)
		}
	}
	if detail.terminal { // The tables of the alternatives follow directly.
		t.Remove("under the alternatives")
	} else if undecided > 0 {
		a.Caveats = append(a.Caveats, "The ranking is undecided under "+units.Plural(undecided, "other alternative")+".")
	}
	if !slices.ContainsFunc(r.Questions, func(q sensreport.Question) bool { return len(q.Ranking) > 1 }) {
		t.Remove("against the next")
	}
	a.Tables = []answer.Table{t}
	return a
}

// ranking lists the protocols under the given settings, the best first.
func ranking(r *sensreport.Report, q *sensreport.Question, detail Detail) (rows []answer.Row) {
	if q.Scenario != "" {
		rows = []answer.Row{{Heading: q.Scenario}}
	}
	for i, row := range q.Ranking {
		name, relation := detail.name(row.Protocol)+row.Qualifier, "level"
		if row.Weaker {
			name += " (weaker: " + row.Isolation + ")"
		}
		switch {
		case row.LeadsNext:
			relation = "ahead"
		case i == len(q.Ranking)-1 || !q.Ranking[i+1].Ranked():
			relation = "–"
		case row.Untested:
			relation = "untested"
		}
		cells := answer.Cells(name, cmp.Or(row.Unranked, r.Format(row.Value.Mean)), relation, prospects(r, q, row.Protocol, detail))
		rows = append(rows, answer.Row{Series: row.Protocol, Cells: cells})
	}
	return rows
}

// sentence answers a single question. Of several, it counts those whose result depends on the assumptions.
func sentence(r *sensreport.Report, detail Detail) string {
	if len(r.Questions) == 1 {
		return sentenceOf(r, &r.Questions[0], detail)
	}
	subject, changed, open := "ranking", 0, 0
	if r.Questions[0].Second == "" {
		subject = r.Title
	}
	for i := range r.Questions {
		part, q := partOf(r, &r.Questions[i], lacksAssumptions(&r.Questions[i]))
		switch outcome := q.Outcome(); {
		case len(part.Upsets(q)) > 0 || outcome == sensreport.Moved:
			changed++
		case outcome != sensreport.Robust && outcome != sensreport.Unmoved:
			open++
		}
	}
	text := fmt.Sprintf("The alternatives change the %s in %d of %d scenarios", subject, changed, len(r.Questions))
	if open > 0 {
		text += fmt.Sprintf(", and leave it undecided in %d", open)
	}
	return text + "."
}

// lacksAssumptions reports whether the answer to a question must rest on its design choices.
func lacksAssumptions(q *sensreport.Question) bool { return len(only(q, false).Alternatives) == 0 }

// sentenceOf answers a question. It names the pair of protocols that the first chart shows.
func sentenceOf(r *sensreport.Report, q *sensreport.Question, detail Detail) string {
	r, q = partOf(r, q, lacksAssumptions(q))
	upsets, verdict := r.Upsets(q), mainVerdict(r, q, detail)
	if len(upsets) == 0 {
		return verdict
	}
	x := upsets[0]
	return fmt.Sprintf("`%s` overtakes `%s` with %s; %s", detail.name(x.Winner), detail.name(x.Loser), renderFlags(x.Assumption, detail), label.InSentence(verdict))
}

// mainVerdict is that on the tie if there is no ranking or the most important upset breaks it, and else that on the ranking.
func mainVerdict(r *sensreport.Report, q *sensreport.Question, detail Detail) string {
	upsets := r.Upsets(q)
	tied := func(protocol string) bool { return slices.Contains(q.Tie.Protocols, protocol) }
	if hasTie(q) && (q.Leads == 0 || len(upsets) > 0 && tied(upsets[0].Winner) && tied(upsets[0].Loser)) {
		return tieText(q, detail)
	}
	return conclusion(r, q, detail)
}

// prospects says which rivals a protocol comes to lead under the alternatives or, if it is alone, what moves it most.
func prospects(r *sensreport.Report, q *sensreport.Question, protocol string, detail Detail) string {
	var items []string
	for _, row := range effectTable(r, q, detail).Rows {
		items = append(items, row[1]+" with "+row[0])
	}
	for _, x := range r.Upsets(q) {
		with := " with "
		if x.DesignChoice {
			with = " with the design choice "
		}
		if x.Winner == protocol {
			items = append(items, "leads "+label.Series(x.Loser)+with+renderFlags(x.Assumption, detail))
		}
	}
	const shown = 2
	return cmp.Or(firstOf(items, shown), "–")
}

// firstOf lists the first n items, and counts the others.
func firstOf(items []string, n int) string {
	if more := len(items) - n; more > 0 {
		items = append(items[:n:n], "and "+strconv.Itoa(more)+" more")
	}
	return strings.Join(items, "; ")
}
