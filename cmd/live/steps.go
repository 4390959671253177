package live

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/course"
	"interleave/internal/course/render"
)

// Steps is a schedule as a protocol carries it out.
type Steps struct {
	Picture string `json:"picture"` // SVG
	Report  string `json:"report"`  // each step, with what the protocol holds after it
	Notes   string `json:"notes"`   // possible misreadings of the text, one per line
}

// StepThrough carries out a textbook schedule or a RepCRec test under a protocol.
func StepThrough(text, protocol string) (*Steps, error) {
	reading := course.Detect(text, course.Hints{Protocols: []string{protocol}})
	kind := reading.Kind
	if kind == course.Sessions { // SQL gets the syntax error of a schedule.
		kind = course.Textbook
	}
	switch in, err := course.Read("schedule", text, kind); {
	case errors.Is(err, course.ErrNoOperations):
		return nil, errors.New("the schedule is empty: want operations such as r1(x) w2(x) c1 c2")
	case err != nil:
		return nil, err
	case in.Exercise != nil:
		return stepThroughExercise(in, protocol)
	case in.Tests != nil:
		x, err := in.Run(protocol, course.Options{})
		if err != nil {
			return nil, err
		}
		return &Steps{Report: render.RepCRec(x.Tests, layout.Styler{}), Notes: reading.Note()}, nil
	default:
		return stepThroughSchedule(in, protocol, reading)
	}
}

func stepThroughSchedule(in *course.Input, protocol string, reading course.Reading) (*Steps, error) {
	notes := in.Schedule.Warnings()
	if reading.Ambiguous {
		notes = slices.Insert(notes, 0, reading.Note())
	}
	x, err := in.Run(protocol, course.Options{Explain: true})
	if err != nil {
		return nil, err
	}
	if x.Simulated == nil {
		return &Steps{Picture: x.Textbook.TimelineSVG(), Report: x.Textbook.Report(layout.Styler{}), Notes: strings.Join(notes, "\n")}, nil
	}
	return &Steps{Picture: x.Simulated.TimelineSVG(), Report: x.Simulated.Report(), Notes: strings.Join(notes, "\n")}, nil
}

// stepThroughExercise returns a report without a picture. If the protocol cannot run the exercise, the default does.
func stepThroughExercise(in *course.Input, protocol string) (*Steps, error) {
	if in.Exercise.Exercise().Unordered {
		return &Steps{Report: in.Exercise.Report(layout.Styler{})}, nil
	}
	note := ""
	if allowed := in.Protocols(); !slices.Contains(allowed, protocol) {
		note = fmt.Sprintf("Run under %s instead of %s. A %s exercise runs under one of %s.", allowed[0], protocol, in.Exercise.Kind, strings.Join(allowed, ", "))
		protocol = allowed[0]
	}
	x, err := in.Run(protocol, course.Options{Explain: true})
	if err != nil {
		return nil, err
	}
	return &Steps{Report: x.Exercise.Report(layout.Styler{}), Notes: note}, nil
}
