package schedule

import (
	"fmt"
	"strconv"
	"time"
)

// TimelineSVG returns the schedule as a picture: one lane a transaction, its
// operations as boxes in the order of the schedule, numbered by step, with their times
// when it has them. A long schedule continues in further bands.
func TimelineSVG(s *Schedule) string {
	p := &lanes{head: bandHead, height: 44, names: laneName, name: Txn.String, margin: boxGap}
	if s.Timed {
		p.head += bandHead
	}
	// stamped reports whether operation i is the first of its time.
	stamped := func(i int) bool { return s.Timed && (i == 0 || s.Ops[i-1].At != s.Ops[i].At) }
	for i, op := range s.Ops {
		w := boxWidth(short(op))
		if stamped(i) {
			w = max(w, smallFont.width(time.Duration(op.At).String())+4)
		}
		p.add(op.Txn, w)
	}
	p.step = func(i int, y, laneMid float64) {
		op, at := s.Ops[i], p.centre(i)
		smallFont.centre(&p.canvas, faint, at, y+bandHead/2, strconv.Itoa(i+1))
		if stamped(i) {
			smallFont.centre(&p.canvas, ink, at, y+bandHead*1.4, time.Duration(op.At).String())
		}
		colour, class := boxStyle(op.Kind)
		p.operation(colour, class, at, laneMid, short(op))
	}
	name := "Schedule"
	if s.Name != "" {
		name += " " + s.Name
	}
	if s.Timestamps != nil {
		p.name = func(t Txn) string { return fmt.Sprintf("%v (TS %d)", t, s.Timestamp(t)) }
		for _, t := range s.Timestamps {
			p.names = max(p.names, nameFont.width(p.name(t.Txn))+boxGap)
		}
	}
	return p.svg(name, "one lane per transaction, time from left to right", 220)
}
