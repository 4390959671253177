package schedule

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
)

const declareItemStamps = "declare initial read and write timestamps before the first operation, as in RTS(A)=7 WTS(A)=5"

// itemStampParts splits RTS(A) into r and A, and TSw_A into w and A.
var itemStampParts = lazyregexp.New(`^(?i:([rw])(?:ead|rite)?[-_ ]?(?:` + stampWord + `|tm|t)|ts_?([rw]))[ _(\[]*([\w₀-₉]*)`)

// committedStampItem finds A in WTS-c(A).
var committedStampItem = lazyregexp.New(`^` + committedStampWord + ` *[(\[] *([\w₀-₉]+)`)

// itemStampValue is a declaration of an initial read or write timestamp.
type itemStampValue struct {
	item      Item // empty in RTS=5
	write     bool
	committed bool // WTS-c
	value     uint64
	at        span
}

// itemChain records RTS(A)=7 or RTS(A)=WTS(A)=5.
func (sc *stampScanner) itemChain(tokens []string, at span) error {
	value, err := strconv.ParseUint(tokens[len(tokens)-1], 10, 64)
	if err != nil || value > maxTimestamp {
		return errorAt(sc.text, at.from, at.to, "expected a timestamp from 0 to 10^15: %s", declareItemStamps)
	}
	for i := 0; i+1 < len(tokens); i += 2 {
		m := itemStampParts().FindStringSubmatch(tokens[i])
		if m == nil || tokens[i+1] == "<" || tokens[i+1] == ">" {
			return errorAt(sc.text, at.from, at.to, declareItemStamps)
		}
		d := itemStampValue{item: Item(ordinary(m[3])), write: strings.EqualFold(m[1]+m[2], "w"), value: value, at: at}
		if c := committedStampItem().FindStringSubmatch(tokens[i]); c != nil {
			d.item, d.committed = Item(ordinary(c[1])), true
		}
		sc.facts.items = append(sc.facts.items, d)
	}
	return nil
}

// commitBit reads C(A)=true or cb(A)=true. Every item starts with a committed value, so this only confirms the default.
func (sc *stampScanner) commitBit(m []int) error {
	if m[2] > sc.ops {
		return nil
	}
	if value := sc.text[m[4]:m[5]]; value == "0" || strings.EqualFold(value, "false") {
		return errorAt(sc.text, m[2], m[3], "an initial commit bit must be true: for an uncommitted value, begin the schedule with its write")
	}
	sc.take(m[0], m[1])
	return nil
}

// declareItems sets the schedule's initial timestamps from the facts. Transactions must then have
// timestamps on the same scale, which are their numbers unless the text declares others.
func (p *parser) declareItems() error {
	s, f, items := &p.out, &p.stamps, p.out.Items()
	for n := range f.items {
		d := &f.items[n]
		if d.item == "" && len(items) == 1 {
			d.item = items[0]
		}
		if d.item == "" && d.value != 0 {
			return p.fail(d.at.from, d.at.to, "this timestamp names no item: %s", declareItemStamps)
		}
		for _, o := range f.items[:n] {
			if o.item == d.item && o.write == d.write && o.committed == d.committed && o.value != d.value {
				return p.fail(d.at.from, d.at.to, "item %s has two such timestamps, %d and %d: want one", d.item, o.value, d.value)
			}
		}
		if d.value == 0 || d.committed {
			continue // the default, or only a confirmation of WTS
		}
		i := slices.IndexFunc(s.InitialTimestamps, func(o ItemTimestamps) bool { return o.Item == d.item })
		if i < 0 {
			i, s.InitialTimestamps = len(s.InitialTimestamps), append(s.InitialTimestamps, ItemTimestamps{Item: d.item})
		}
		stamp := &s.InitialTimestamps[i].Read
		if d.write {
			stamp = &s.InitialTimestamps[i].Write
		}
		*stamp = d.value
	}
	if err := p.checkCommittedStamps(); err != nil {
		return err
	}
	switch {
	case f.items == nil || f.values != nil || f.byNumber:
	case s.InitialTimestamps == nil && p.ordersOtherwise():
	case f.orders != nil:
		return p.fail(f.last.from, f.last.to, "an order cannot be compared with the timestamps of items: %s", declareStamps)
	default:
		f.byNumber, f.last = true, f.items[0].at
	}
	return nil
}

// checkCommittedStamps refuses a WTS-c that differs from its item's WTS, because every item starts with a committed value.
func (p *parser) checkCommittedStamps() error {
	for _, d := range p.stamps.items {
		var wts uint64
		if i := slices.IndexFunc(p.out.InitialTimestamps, func(o ItemTimestamps) bool { return o.Item == d.item }); i >= 0 {
			wts = p.out.InitialTimestamps[i].Write
		}
		if d.committed && d.value != wts {
			return p.fail(d.at.from, d.at.to, "WTS-c(%s)=%d, the timestamp of the last committed write, must equal WTS(%[1]s)=%[3]d: "+
				"declare WTS(%[1]s)=%[2]d, and begin the schedule with any uncommitted write", d.item, d.value, wts)
		}
	}
	return nil
}

// ordersOtherwise reports whether the text orders its transactions by a declared order or by start events,
// or does not give them numbers that could be timestamps. Any such order fits items that start at 0.
func (p *parser) ordersOtherwise() bool {
	return p.stamps.orders != nil || p.stamps.lettered ||
		slices.ContainsFunc(p.out.Ops, func(op Op) bool { return op.Kind == Begin || op.Txn == 0 })
}

// checkItemTimestamps says what is wrong with the initial timestamps, or nothing.
func (s *Schedule) checkItemTimestamps() string {
	for _, in := range s.InitialTimestamps {
		if !validName(string(in.Item)) || max(in.Read, in.Write) > maxTimestamp || s.Timestamps == nil && len(s.Ops) > 0 {
			return fmt.Sprintf("%s: want an item's name, timestamps of at most 10^15, and a timestamp for every transaction", in.text())
		}
	}
	return ""
}

func (t ItemTimestamps) text() string {
	return fmt.Sprintf("RTS(%s)=%d WTS(%[1]s)=%[3]d", t.Item, t.Read, t.Write)
}
