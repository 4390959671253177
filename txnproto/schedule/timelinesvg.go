package schedule

import (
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
		w := max(textWidthOf(short(op), boxText)+14, 34)
		if stamped(i) {
			w = max(w, textWidthOf(time.Duration(op.At).String(), 11)+4)
		}
		p.add(op.Txn, w)
	}
	p.anchor = func(i int) float64 { return p.x[i] }
	p.step = func(i int, y, laneMid float64) {
		op, at := s.Ops[i], p.centre(i)
		p.text(at, y+bandHead/2, 11, faint, "normal", strconv.Itoa(i+1))
		if stamped(i) {
			p.text(at, y+bandHead*1.4, 11, ink, "normal", time.Duration(op.At).String())
		}
		fill, stroke := boxColours(op.Kind)
		p.box(p.x[i], laneMid-boxHeight/2, p.w[i], boxHeight, 5, fill, stroke)
		p.text(at, laneMid, boxText, ink, "normal", short(op))
	}
	name := "Schedule"
	if s.Name != "" {
		name += " " + s.Name
	}
	return p.svg(name, "one lane per transaction, time from left to right", 220)
}
