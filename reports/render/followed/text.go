package followed

import (
	"fmt"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/render/prose"
)

// DoubtText returns a paragraph for each doubt of the request, after an empty line.
func (r *Request) DoubtText() string {
	var paragraphs []string
	for i, a := range r.Attempts {
		for _, d := range a.InDoubt {
			paragraphs = append(paragraphs, fmt.Sprintf("Attempt %d (%s) %s %s", i+1, a.Transaction, d.interval(), d.resolution()))
		}
	}
	if r.Truncated {
		paragraphs = append(paragraphs, "The request has too many events to say whether its later attempts were in doubt.")
	}
	var text layout.Text
	for _, p := range paragraphs {
		text.Line("")
		text.Wrap("", p)
	}
	return text.String()
}

func (d *Doubt) interval() string {
	text := fmt.Sprintf("was in doubt on %s for %s from %s", d.Shard, prose.Unbroken(units.Time(int64(d.End-d.Begin))), prose.Unbroken(units.Time(int64(d.Begin))))
	if n := len(d.Writes); n == 1 {
		text += ", holding " + prose.Unbroken(d.Writes[0]) + ","
	} else if n > 1 {
		text += fmt.Sprintf(", holding %s and %d more,", prose.Unbroken(d.Writes[0]), n-1)
	}
	text += " because of " + strings.Join(d.Faults, " and ")
	if e := d.Election; e != nil {
		text += fmt.Sprintf(", after which %s took another %s to elect a leader", e.Shard, prose.Unbroken(units.Time(int64(e.End-e.Begin))))
	}
	return text + "."
}

func (d *Doubt) resolution() string {
	by := d.ResolvedBy
	switch {
	case d.Outcome == unresolved:
		return "It was still in doubt when the run ended."
	case d.Outcome == lost:
		return fmt.Sprintf("The leader of %s then failed, and its successor had nothing to restore.", d.Shard)
	case by == nil:
		return "It was resolved as " + d.Outcome + "."
	}
	leader := "leader"
	if by.New {
		leader = "new leader"
	}
	text := fmt.Sprintf("Node %s, the %s of its coordinator %s in term %d, ", by.Node, leader, d.Coordinator, by.Term)
	switch {
	case d.Outcome == released:
		return text + "released it without an outcome, since a read-only transaction leaves no record."
	case by.Presumed:
		return text + "resolved it as aborted, having no record of a decision."
	default:
		return text + "resolved it as " + d.Outcome + "."
	}
}
