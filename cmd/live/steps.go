//go:build !webcore

package live

import (
	"errors"
	"strings"

	"interleave/cmd/internal/scheduleinput"
	"interleave/internal/base/layout"
	"interleave/internal/course/run/repcrec"
	"interleave/internal/course/run/stepwise"
	"interleave/internal/course/run/textbook"
	"interleave/internal/course/schedule"
)

// Steps is a schedule as a protocol carries it out.
type Steps struct {
	Picture string `json:"picture"` // SVG
	Report  string `json:"report"`  // each step, with what the protocol holds after it
	Notes   string `json:"notes"`   // possible misreadings of the text, one per line
}

// StepThrough carries out a textbook schedule or a RepCRec test under a protocol.
func StepThrough(text, protocol string) (*Steps, error) {
	reading := scheduleinput.Detect(text, scheduleinput.Options{Protocols: []string{protocol}})
	if reading.Kind == scheduleinput.RepCRec {
		return stepThroughRepCRec(text, protocol, reading.Note())
	}
	var notes []string
	if reading.Ambiguous {
		notes = append(notes, reading.Note())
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
