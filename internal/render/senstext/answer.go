package senstext

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/sensreport"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/render/answer"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
)

// Answer returns the first screen of a report, for all its questions. The series of a row is its protocol.
func Answer(r *sensreport.Report, wording message.Renderer) answer.Answer {
	detail := Brief
	detail.Wording = wording
	a := answer.Answer{Sentence: sentence(r, detail), Facts: answer.StoredFacts(r.Facts, r.Version)}
	t := answer.Table{Heads: []string{"protocol", r.Title, "against the next", "under the alternatives"}, Names: 1, Prose: 2}
	undecided := 0
	for i := range r.Questions {
		q := &r.Questions[i]
		rows := answer.TableOf(rankingTable(r, q)).Rows
		for j, ranked := range q.Ranking {
			row := &rows[len(rows)-len(q.Ranking)+j] // A subheading may come first.
			row.Series, row.Cells = ranked.Protocol, append(row.Cells, answer.Cell{Text: prospects(r, q, ranked.Protocol, detail)})
			row.Cells[0].Text = label.Series(row.Cells[0].Text)
		}
		t.Rows = append(t.Rows, rows...)
		if q.Count(sensreport.Reverses) > 0 { // The sentence then counts only the reversals.
			undecided += q.Count(sensreport.Undecided)
		}
	}
	a.Caveats = slices.Concat(caveatsOf(r.Questions, detail))
	if undecided > 0 {
		a.Caveats = append(a.Caveats, "The ranking is undecided under "+units.Plural(undecided, "other alternative")+".")
	}
	a.Tables = []answer.Table{t}
	return a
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
		part, q := counted(r, &r.Questions[i])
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

// counted returns the part of a question that its answer rests on: the assumptions, or else the design choices.
func counted(r *sensreport.Report, q *sensreport.Question) (*sensreport.Report, *sensreport.Question) {
	return partOf(r, q, len(only(q, false).Alternatives) == 0)
}

// sentenceOf answers a question. It names the pair of protocols that the first chart shows.
func sentenceOf(r *sensreport.Report, q *sensreport.Question, detail Detail) string {
	name := func(protocol string) string { return prose.Quoted(label.Series(protocol)) }
	r, q = counted(r, q)
	switch upsets := r.Upsets(q); {
	case len(upsets) > 0:
		x, verb, count := upsets[0], " overtakes ", label.InSentence(conclusion(r, q))
		if q.Tie != nil && slices.Contains(q.Tie.Protocols, x.Winner) && slices.Contains(q.Tie.Protocols, x.Loser) {
			verb, count = " leads ", fmt.Sprintf("first place is undecided as given, and a lead appears under %d of %s.", q.Tie.CountBreaking(), units.Plural(q.CountTried(), "alternative"))
		}
		return name(x.Winner) + verb + name(x.Loser) + " with " + render(q, x.Flags, detail) + "; " + count
	case q.Outcome() == sensreport.Moved:
		return "The " + r.Title + " of " + name(q.First) + " moves most with " + render(q, q.MainEffects()[0].Flags, detail) + "."
	default:
		return conclusion(r, q)
	}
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
			items = append(items, "leads "+label.Series(x.Loser)+with+render(q, x.Flags, detail))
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
