package calreport

import (
	"cmp"
	"iter"

	"interleave/reports/result"
)

// leadFactor is the ratio of two throughputs above which the higher one leads. Up to it, they tie.
const leadFactor = 1.2

// leader returns 1 if the throughput of a leads that of b, −1 if that of b leads, and 0 if they tie.
func leader(a, b Values) int {
	switch x, y := a[result.ThroughputMetric.Name], b[result.ThroughputMetric.Name]; {
	case x > leadFactor*y:
		return 1
	case y > leadFactor*x:
		return -1
	default:
		return 0
	}
}

// Scenario has the conditions under which a row competes with others. It leaves out the row's design: the protocol,
// and the other settings whose values a ranking compares, such as the commit protocol.
type Scenario struct {
	// Common has the settings that apply to every design.
	Common string
	// Optional has the settings that only some designs use, such as the staleness of follower reads, if this one
	// does. A row without one of them competes with the rows of all its values.
	Optional []Setting
}

// Setting is the value of a setting in a row.
type Setting struct{ Name, Value string }

// contradict reports whether a and b have different values of one setting.
func contradict(a, b []Setting) bool {
	for _, x := range a {
		for _, y := range b {
			if x.Name == y.Name && x.Value != y.Value {
				return true
			}
		}
	}
	return false
}

// Leads counts each pair of rows of one scenario once, by its measured and its predicted leader.
type Leads struct {
	Right    int `json:"right"`    // the measured leader is predicted to lead
	Missed   int `json:"missed"`   // a measured lead is predicted as a tie
	Reversed int `json:"reversed"` // the measured loser is predicted to lead
	False    int `json:"false"`    // a measured tie is predicted as a lead
	Tied     int `json:"tied"`     // a measured tie is predicted as a tie
}

// LeadsOf counts the leads among the rows that were not used for the fit.
func LeadsOf(rows []Row) (l Leads) {
	for a, b := range heldOutPairs(rows, func(r *Row) string { return r.Scenario.Common }) {
		if contradict(a.Scenario.Optional, b.Scenario.Optional) {
			continue
		}
		switch measured, predicted := leader(a.Measured, b.Measured), leader(a.Predicted, b.Predicted); {
		case measured == 0 && predicted == 0:
			l.Tied++
		case measured == 0:
			l.False++
		case predicted == 0:
			l.Missed++
		case predicted == measured:
			l.Right++
		default:
			l.Reversed++
		}
	}
	return l
}

// Pairs counts the measured leads between different protocols whose other settings are equal. It is more lenient than
// Leads, and is kept because released JSON has it.
type Pairs struct {
	Total   int `json:"total"`    // the measured leads between different protocols whose other settings are equal
	InOrder int `json:"in_order"` // those whose leader has the higher prediction, by however little
}

// PairsOf counts the pairs among the rows that were not used for the fit.
func PairsOf(rows []Row) (p Pairs) {
	throughput := result.ThroughputMetric.Name
	for a, b := range heldOutPairs(rows, func(r *Row) string { return r.Conditions }) {
		measured := leader(a.Measured, b.Measured)
		if measured == 0 || a.Protocol == b.Protocol {
			continue
		}
		p.Total++
		if cmp.Compare(a.Predicted[throughput], b.Predicted[throughput]) == measured {
			p.InOrder++
		}
	}
	return p
}

// heldOutPairs yields each pair of rows with equal keys once. It skips the rows of the fit, and those that lack a
// measured or a predicted throughput.
func heldOutPairs(rows []Row, key func(*Row) string) iter.Seq2[*Row, *Row] {
	return func(yield func(a, b *Row) bool) {
		earlier := map[string][]*Row{}
		for i := range rows {
			r := &rows[i]
			_, isMeasured := r.Measured[result.ThroughputMetric.Name]
			_, isPredicted := r.Predicted[result.ThroughputMetric.Name]
			if r.UsedForFit || !isMeasured || !isPredicted {
				continue
			}
			for _, other := range earlier[key(r)] {
				if !yield(other, r) {
					return
				}
			}
			earlier[key(r)] = append(earlier[key(r)], r)
		}
	}
}
