package ranktext

import (
	"strconv"
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/rank"
	"interleave/internal/render/answer"
	"interleave/internal/render/caveattext"
)

// MarkedCell returns a variant's value with its place in a standing. If it has no rank, the reason takes the place of
// its confidence interval.
func MarkedCell(s rank.Standing, v *rank.Variant) answer.Cell {
	cell := answer.Cell{Text: ValueCell(v), Mark: map[rank.Mark]answer.Mark{rank.MarkBest: answer.Best, rank.MarkShared: answer.Tied}[s.Mark(v)]}
	switch reason := Disqualification(s, v); {
	case v.Exclusion() == rank.Undefined:
	case reason != "":
		cell.Interval, cell.Mark = reason, answer.Warning
	case v.TooShort():
		cell.Interval, cell.Mark = caveattext.Mark(caveat.TooShort), answer.Warning
	case v.Value.Known() && v.Value.Half > 0:
		cell.Interval = "±" + FormatCell(v.By, v.Value.Half)
	}
	return cell
}

// LeaderCell names the leaders of a standing, or says why it has none, and gives the best value. Unless the table has
// rivals anywhere, it gives only the value.
func LeaderCell(s rank.Standing, rivals bool) answer.Cell {
	const maxNamed = 2
	top := &s.Contenders()[0]
	cell := answer.Cell{Interval: ValueCell(top)}
	switch {
	case !top.Valid():
		return MarkedCell(s, top)
	case !rivals:
		return answer.Cell{Text: ValueCell(top)}
	case len(s.Leaders) > maxNamed:
		cell.Text = "top " + strconv.Itoa(len(s.Leaders))
	case s.Outcome == rank.Decided:
		var names []string
		for _, v := range s.Leaders {
			names = append(names, v.Name)
		}
		cell.Text = strings.Join(names, ", ")
	default:
		cell.Text = leaderless[s.Outcome]
	}
	return cell
}

var leaderless = map[rank.Outcome]string{
	rank.Tie: "tie", rank.Undecided: "no lead", rank.Untested: "untested", rank.Unlike: "no winner", rank.Uncontested: "no rival",
}
