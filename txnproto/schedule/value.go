package schedule

import (
	"fmt"
	"math/big"
	"slices"
	"strconv"
)

// ItemValue is an item's value after the schedule.
type ItemValue struct {
	Item Item `json:"item"` // the item
	// State is "known", "fraction", "unknown", "absent" (the item does not exist) or, in a read, "skipped" (by SKIP
	// LOCKED).
	State string `json:"state"`
	Value int64  `json:"value"` // the integer if the state is "known", and otherwise 0
	// Fraction is a value that is not an integer: 27.5 or 100/3.
	Fraction string `json:"fraction,omitempty"`
}

// NewItemValue describes an item that exists and has a value of a [Workspace].
func NewItemValue(item Item, v *big.Rat) ItemValue {
	switch {
	case v == nil:
		return ItemValue{Item: item, State: "unknown"}
	case v.IsInt():
		return ItemValue{Item: item, State: "known", Value: v.Num().Int64()}
	}
	text := v.RatString()
	if decimals, exact := v.FloatPrec(); exact {
		text = v.FloatString(decimals)
	}
	return ItemValue{Item: item, State: "fraction", Fraction: text}
}

// Number returns the value as text, or "" if it is unknown or absent.
func (v ItemValue) Number() string {
	if v.State == "known" {
		return strconv.FormatInt(v.Value, 10)
	}
	return v.Fraction
}

// values computes what each access read or wrote, as far as the schedule says. The notes give
// what is displayed, and why a value is not what the schedule expects.
func (a *analysis) values() (out []*big.Rat, notes []string) {
	out = make([]*big.Rat, len(a.acc))
	locals := make([]*Workspace, len(a.members))
	for t := range locals {
		locals[t] = a.s.NewWorkspace()
	}
	i := 0
	for step, op := range a.s.Ops {
		w := locals[a.index(op.Txn)]
		value, undefined := w.Apply(op)
		if undefined != "" && len(a.s.Initial) > 0 {
			notes = append(notes, fmt.Sprintf("%s is unknown: %v has not read or computed %s.", a.op(step), op.Txn, undefined))
		}
		if op.Kind == Compute && op.Variable == "" && value != nil {
			notes = append(notes, fmt.Sprintf("%s displays %s.", a.op(step), NewItemValue("", value).Number()))
		}
		for ; i < len(a.acc) && a.acc[i].step == step; i++ {
			switch x := a.acc[i]; {
			case x.write:
				out[i] = value
			case x.source == initial:
				out[i] = a.initialValue(x.item)
				w.Read(op, a.items[x.item], out[i], false)
			default:
				out[i] = out[x.source]
				w.Read(op, a.items[x.item], out[i], a.acc[x.source].txn == x.txn)
			}
			if op.Kind == Read && value != nil && out[i] != nil && value.Cmp(out[i]) != 0 {
				notes = append(notes, fmt.Sprintf("%s is annotated with %v, but a single-version execution reads %s. Classification uses only the order of operations.",
					a.op(step), op.Value, NewItemValue("", out[i]).Number()))
			}
		}
	}
	return out, notes
}

func (a *analysis) initialValue(item int) *big.Rat {
	if i := slices.IndexFunc(a.s.Initial, func(in Initial) bool { return in.Item == a.items[item] }); i >= 0 {
		return big.NewRat(a.s.Initial[i].Value, 1)
	}
	return nil
}

// StartsAbsent reports whether an item has no row at first: it has no initial value, and its first write is an insert.
func (s *Schedule) StartsAbsent(item Item) bool {
	first := slices.IndexFunc(s.Ops, func(op Op) bool { return op.Kind.Writes() && op.Item == item })
	return first >= 0 && s.Ops[first].Kind == Insert && !slices.ContainsFunc(s.Initial, func(in Initial) bool { return in.Item == item })
}

// final returns the values after the schedule, or nil when nothing is known of any, and the notes
// of values.
func (a *analysis) final() (out []ItemValue, notes []string) {
	values, notes := a.values()
	for it, item := range a.items {
		v := NewItemValue(item, a.initialValue(it))
		if a.s.StartsAbsent(item) {
			v.State = "absent"
		}
		out = append(out, v)
	}
	some := len(a.s.Initial) > 0
	for i, x := range a.acc {
		some = some || x.write && values[i] != nil
		if !x.write || x.undone != never {
			continue
		}
		if out[x.item] = NewItemValue(a.items[x.item], values[i]); a.s.Ops[x.step].Kind == Delete {
			out[x.item].State = "absent"
		}
	}
	if !some {
		return nil, notes
	}
	return out, notes
}
