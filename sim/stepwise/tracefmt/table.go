// Package tracefmt renders the steps of package trace as text and as SVG timelines. It knows no engine, so that the
// engines' released report methods can use it.
//
// A Wording describes a step in a few words, for a table of steps. Sentence describes it in full, for a reader who
// sees one step at a time.
package tracefmt

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto/schedule"
)

// Wording describes a step in the words that suit its kind of run. It is Simulated, Textbook or Exercise.
type Wording func(*trace.Step, layout.Styler) string

// WriteTable writes a line for each step: the operation in its transaction's column, and what came of it.
func WriteTable(t *layout.Text, style layout.Styler, txns []schedule.Txn, steps []trace.Step, describe Wording) {
	var columns layout.Columns
	for _, x := range txns {
		columns.Fit(x.String(), "")
	}
	steps = slices.DeleteFunc(slices.Clone(steps), func(s trace.Step) bool { return s.ImplicitBegin() && s.Explanation == nil })
	head := "  step  "
	for i := range steps {
		if columns.Fit(steps[i].Txn.String(), steps[i].Op.Short); steps[i].Time != "" {
			head = "  step  " + layout.Pad("time", timeWidth)
		}
	}
	t.Line(head + columns.Heads())
	for i := range steps {
		s := &steps[i]
		lead := fmt.Sprintf("  %4s  ", s.Label)
		if s.Time != "" {
			lead += layout.Pad(s.Time, timeWidth)
		}
		t.Wrap(lead+columns.Cell(s.Txn.String(), s.Op.Short), describe(s, style))
		for _, x := range s.Reason.Intersections {
			t.Wrap("            ", describeIntersection(x, style))
		}
		for _, line := range s.Explanation {
			t.Wrap("          | ", line)
		}
	}
}

const timeWidth = 12

func describeIntersection(x trace.Intersection, style layout.Styler) string {
	set := func(items []string) string { return "{" + strings.Join(items, ",") + "}" }
	common := set(x.Common)
	if len(x.Common) > 0 {
		common = style.Bad(common)
	}
	return fmt.Sprintf("%s(%v) ∩ %s(%v) = %s ∩ %s = %s (%s)",
		x.Own.Kind, x.Own.Txn, x.Other.Kind, x.Other.Txn, set(x.Own.Items), set(x.Other.Items), common, OverlapText(x))
}

// resumes is the prefix of a step whose operation has waited.
func resumes(s *trace.Step) string {
	if s.Resumed {
		return "resumes: "
	}
	return ""
}

// deadlock is the suffix of a wait that closes a cycle.
func deadlock(s *trace.Step, style layout.Styler) string {
	if s.Reason.Cycle == nil {
		return ""
	}
	return "; " + style.Bad("DEADLOCK") + " " + schedule.JoinTxns(s.Reason.Cycle, " → ")
}

// unseen is the suffix of a read that does not return the last write.
func unseen(r *trace.Reason) string {
	if r.Unseen == nil {
		return ""
	}
	return "; " + strings.Join(r.Unseen, ", and ")
}

// OwnWrite is the source of a value that its reader has written.
const OwnWrite = "own"

// DescribeRead returns a value that has been read: x=5 from T2. from is the name of its writer, OwnWrite, or "" for
// the initial value.
func DescribeRead(v trace.Value, from string) string {
	name, source := trace.VersionName(v.Item, v.Version), ""
	switch {
	case from == OwnWrite:
		source = " (own write)"
	case from != "":
		source = " from " + from
	case v.State == trace.Unknown:
		source = " (initial value)"
	}
	switch v.State {
	case trace.Known, trace.Fraction:
		return name + "=" + v.Number() + source
	case trace.Unknown:
		return name + source
	case trace.Absent:
		return name + " (not found)"
	case trace.Skipped:
		return name + " (locked, skipped)"
	default:
		panic("tracefmt: unknown state of an item: " + v.State)
	}
}

// accessed describes what an operation has read or written, or returns "" if that is unknown.
func accessed(s *trace.Step) string {
	var reads []string
	for _, v := range s.Reads {
		from := ""
		if v.Writer != nil {
			if from = v.Writer.String(); *v.Writer == s.Txn {
				from = OwnWrite
			}
		}
		if v.State != trace.Absent || s.Op.Action != trace.Scan {
			reads = append(reads, DescribeRead(v, from))
		}
	}
	switch {
	case len(reads) > 0:
		return "reads " + strings.Join(reads, ", ")
	case s.Op.Action == trace.Scan:
		return "reads no rows"
	case s.Wrote != nil && s.Wrote.Number() != "":
		return "writes " + s.Wrote.Number()
	default:
		return ""
	}
}

// computed gives the result of a computation, or "" if it is unknown.
func computed(s *trace.Step) string {
	switch {
	case s.Result == nil:
		return ""
	case s.Op.Variable != "":
		return string(s.Op.Variable) + "=" + s.Result.Number()
	default:
		return "displays " + s.Result.Number()
	}
}

// WriteFact writes a labelled line above or below the table of steps.
func WriteFact(t *layout.Text, name, words string) { t.Wrap("  "+layout.Pad(name, 14), words) }

// WriteTimestamps writes the transactions' timestamps, which are in ascending order, with their origin and a
// remark on their use. If they follow neither a declaration nor the transactions' numbers, it says how to change them.
func WriteTimestamps(t *layout.Text, s *schedule.Schedule, stamps []schedule.Timestamp, remark string) {
	var order []string
	origin := "the transactions' numbers"
	for _, ts := range stamps {
		if order = append(order, ts.String()); ts.Value != uint64(ts.Txn) {
			origin = "as declared"
		}
	}
	if s.Timestamps == nil {
		origin = "in order of first operation"
	}
	WriteFact(t, "timestamps", fmt.Sprintf("%s (%s%s)", strings.Join(order, " < "), origin, remark))
	if s.Timestamps == nil && !trace.InNumberOrder(stamps) {
		WriteNumberingHint(t, s.Txns())
	}
}

// WriteNumberingHint says how to give the transactions, which are in ascending order, timestamps in that order.
func WriteNumberingHint(t *layout.Text, txns []schedule.Txn) {
	if txns[0] != 0 {
		WriteFact(t, "", "to use the transactions' numbers, start with TS(Ti)=i")
		return
	}
	var stamps []string // 0 is not a timestamp
	for i, x := range txns {
		stamps = append(stamps, schedule.Timestamp{Txn: x, Value: uint64(i + 1)}.String())
	}
	WriteFact(t, "", "to change them, start the schedule with "+strings.Join(stamps, " "))
}

// FinalText lists the final values, or returns "" if all are unknown.
func FinalText(final []schedule.ItemValue) string {
	var out []string
	unknown := 0
	for _, v := range final {
		switch v.State {
		case trace.Known, trace.Fraction:
			out = append(out, string(v.Item)+"="+v.Number())
		case trace.Unknown:
			out = append(out, string(v.Item)+"=unknown")
			unknown++
		default:
			out = append(out, string(v.Item)+" absent")
		}
	}
	if unknown == len(out) {
		return ""
	}
	return strings.Join(out, ", ")
}

// OverlapText gives the overlap in words.
func OverlapText(x trace.Intersection) string {
	switch x.Overlap {
	case trace.InReadPhase:
		return fmt.Sprintf("%v is in its read phase", x.Other.Txn)
	case trace.Unfinished:
		return fmt.Sprintf("%v has not finished", x.Other.Txn)
	case trace.FinishedAfterStart:
		return fmt.Sprintf("%v finished after %v started", x.Other.Txn, x.Own.Txn)
	default:
		panic("tracefmt: unknown overlap " + string(x.Overlap))
	}
}
