//go:build !webcore

package live

import (
	"errors"
	"slices"
	"strings"

	"interleave/cmd/internal/repcrec"
	"interleave/internal/base/layout"
	"interleave/internal/course/textbook"
	"interleave/sim/stepwise"
	"interleave/txnproto/schedule"
)

// Steps is a schedule as a protocol carries it out.
type Steps struct {
	Picture string `json:"picture"` // SVG
	Report  string `json:"report"`  // each step, with what the protocol holds after it
	Notes   string `json:"notes"`   // possible misreadings of the text, one per line
}

// StepThrough carries out a textbook schedule or a RepCRec test under a protocol.
func StepThrough(text, protocol string) (*Steps, error) {
	var notes []string
	switch kind := repcrec.Detect(text); {
	case kind == repcrec.Certain:
		return stepThroughRepCRec(text, protocol, "")
	case kind == repcrec.Ambiguous && slices.Contains(repcrec.Protocols(), protocol):
		return stepThroughRepCRec(text, protocol, "Read as a RepCRec test, with its sites and initial values. For a textbook schedule, write r1(x) w2(x) c1 c2.")
	case kind != repcrec.Other:
		notes = append(notes, "Read as a textbook schedule, without RepCRec's sites and initial values. A RepCRec test has a begin for "+
			"every transaction, has only its own instructions on x1 to x20, and runs under 2pl, 2pl-waitdie or ssi.")
	}
	s, err := schedule.Parse(text)
	if err != nil {
		var answered *Steps
		if s, answered, err = stepThroughExercise(text, protocol); s == nil {
			return answered, err
		}
	}
	if len(s.Ops) == 0 {
		return nil, errors.New("the schedule is empty: want operations such as r1(x) w2(x) c1 c2")
	}
	notes = append(notes, s.Warnings()...)
	if protocol == textbook.CommitBit {
		r := textbook.Run(protocol, s, textbook.Options{Explain: true})
		return &Steps{Picture: r.TimelineSVG(), Report: r.Report(layout.Styler{}), Notes: strings.Join(notes, "\n")}, nil
	}
	r, err := stepwise.Run(protocol, nil, s, stepwise.Options{Explain: true})
	if err != nil {
		return nil, err
	}
	return &Steps{Picture: r.TimelineSVG(), Report: r.Report(), Notes: strings.Join(notes, "\n")}, nil
}

// stepThroughRepCRec returns a report without a picture.
func stepThroughRepCRec(text, protocol, note string) (*Steps, error) {
	file, err := repcrec.Parse(text)
	if err != nil {
		return nil, err
	}
	results, err := file.Run([]string{protocol}, false)
	if err != nil {
		return nil, err
	}
	return &Steps{Report: repcrec.Report(results, layout.Styler{}), Notes: note}, nil
}
