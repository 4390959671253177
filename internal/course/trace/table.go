package trace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/course/schedule"
)

// Wording describes a step in the words that suit its kind of run. It is Simulated, Textbook or Exercise.
type Wording func(*Step, layout.Styler) string

// WriteTable writes a line for each step: the operation in its transaction's column, and what came of it.
func WriteTable(t *layout.Text, style layout.Styler, txns []schedule.Txn, steps []Step, describe Wording) {
	var columns layout.Columns
	for _, x := range txns {
		columns.Fit(x.String(), "")
	}
	steps = slices.DeleteFunc(slices.Clone(steps), func(s Step) bool { return s.ImplicitBegin() && s.Explanation == nil })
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
			t.Wrap("            ", x.describe(style))
		}
		for _, line := range s.Explanation {
			t.Wrap("          | ", line)
		}
	}
}

const timeWidth = 12

// ImplicitBegin reports whether the step is a first begin that the input does not have.
func (s *Step) ImplicitBegin() bool { return s.Decision == Begun && s.Number == 0 && s.Attempt == 1 }

func (x Intersection) describe(style layout.Styler) string {
	set := func(items []string) string { return "{" + strings.Join(items, ",") + "}" }
	common := set(x.Common)
	if len(x.Common) > 0 {
		common = style.Bad(common)
	}
	return fmt.Sprintf("%s(%v) ∩ %s(%v) = %s ∩ %s = %s (%s)",
		x.Own.Kind, x.Own.Txn, x.Other.Kind, x.Other.Txn, set(x.Own.Items), set(x.Other.Items), common, x.Because())
}

// resumes is the prefix of a step whose operation has waited.
func (s *Step) resumes() string {
	if s.Resumed {
		return "resumes: "
	}
	return ""
}

// deadlock is the suffix of a wait that closes a cycle.
func (s *Step) deadlock(style layout.Styler) string {
	if s.Reason.Cycle == nil {
		return ""
	}
	return "; " + style.Bad("DEADLOCK") + " " + schedule.JoinTxns(s.Reason.Cycle, " → ")
}

// Txns returns the blockers that the operation has wounded, or those that it has not.
func (r *Reason) Txns(wounded bool) (txns []schedule.Txn) {
	for _, b := range r.Blockers {
		if b.Wounded == wounded {
			txns = append(txns, b.Txn)
		}
	}
	return txns
}

// OnlyWounds reports whether the operation waits only for its own victims to roll back.
func (r *Reason) OnlyWounds() bool { return r.Txns(true) != nil && r.Txns(false) == nil }

// OwnWrite is the source of a value that its reader has written.
const OwnWrite = "own"

// Describe returns a value that has been read: x=5 from T2. from is the name of its writer, OwnWrite, or "" for
// the initial value.
func (v Value) Describe(from string) string {
	name, source := versionName(v.Item, v.Version), ""
	switch {
	case from == OwnWrite:
		source = " (own write)"
	case from != "":
		source = " from " + from
	case v.State == Unknown:
		source = " (initial value)"
	}
	switch v.State {
	case Known, Fraction:
		return name + "=" + v.Number() + source
	case Unknown:
		return name + source
	case Absent:
		return name + " (not found)"
	case Skipped:
		return name + " (locked, skipped)"
	default:
		panic("trace: unknown state of an item: " + v.State)
	}
}

// accessed describes what an operation has read or written, or returns "" if that is unknown.
func (s *Step) accessed() string {
	var reads []string
	for _, v := range s.Reads {
		from := ""
		if v.Writer != nil {
			if from = v.Writer.String(); *v.Writer == s.Txn {
				from = OwnWrite
			}
		}
		if v.State != Absent || s.Op.Action != Scan {
			reads = append(reads, v.Describe(from))
		}
	}
	switch {
	case len(reads) > 0:
		return "reads " + strings.Join(reads, ", ")
	case s.Op.Action == Scan:
		return "reads no rows"
	case s.Wrote != nil && s.Wrote.Number() != "":
		return "writes " + s.Wrote.Number()
	default:
		return ""
	}
}

// computed gives the result of a computation, or "" if it is unknown.
func (s *Step) computed() string {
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
	if s.Timestamps == nil && !InNumberOrder(stamps) {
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

// InNumberOrder reports whether a list of timestamps is in the order of the transactions' numbers.
func InNumberOrder(stamps []schedule.Timestamp) bool {
	return slices.IsSortedFunc(stamps, func(a, b schedule.Timestamp) int { return cmp.Compare(a.Txn, b.Txn) })
}
