package live

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/cmd/internal/repcrec"
	"interleave/cmd/internal/webtext"
	"interleave/internal/base/layout"
	"interleave/internal/base/webcore"
	"interleave/internal/course/textbook"
	"interleave/sim/stepwise"
	"interleave/txnproto/schedule"
)

// A Question is what the page asks. Ask says which of the other fields count.
type Question struct {
	Ask string `json:"ask"` // open, compare, explain, meet or steps

	Link string `json:"link"` // open, compare, explain, meet

	Run    int     `json:"run"` // meet: a place in its picture
	Across float64 `json:"across"`
	Down   float64 `json:"down"`

	Schedule string `json:"schedule"` // steps
	Protocol string `json:"protocol"`
}

// Answer answers a question in JSON with JSON: what was asked for, or an object with the
// field error, which says in a sentence what is wrong with the question.
func (p *Page) Answer(ctx context.Context, question string, progress func(done, total float64)) string {
	var q Question
	var answer any
	err := json.Unmarshal([]byte(question), &q)
	if err == nil {
		switch q.Ask {
		case "open", "compare":
			answer, err = p.compare(ctx, &q, progress)
		case "explain":
			answer, err = explain(ctx, q.Link)
		case "meet":
			answer, err = p.meet(ctx, &q)
		case "steps":
			answer, err = StepThrough(q.Schedule, q.Protocol)
		default:
			err = fmt.Errorf("ask: %q is not allowed: want open, compare, explain, meet or steps", q.Ask)
		}
	}
	if err != nil {
		answer = map[string]string{"error": webtext.Error(err)}
	}
	text, err := json.Marshal(answer)
	if err != nil {
		panic("live: " + err.Error()) // all answers are plain data
	}
	return string(text)
}

// compare answers with a Comparison. If the question is open and the link needs a chart, it says only that.
func (p *Page) compare(ctx context.Context, q *Question, progress func(done, total float64)) (any, error) {
	l, err := ParseLink(q.Link)
	if err != nil {
		return nil, err
	}
	if q.Ask == "open" && l.needsChart() {
		return map[string]bool{"sweep": true}, nil
	}
	return p.Compare(ctx, l, progress)
}

// meet first repeats the runs of the timelines if this Page did not make them, as after a restart of the worker.
func (p *Page) meet(ctx context.Context, q *Question) (*Meeting, error) {
	if webcore.Enabled {
		return nil, webcore.Exit()
	}
	if q.Link != "" && q.Link != p.link {
		if _, err := p.compare(ctx, q, nil); err != nil {
			return nil, err
		}
	}
	return p.Meet(q.Run, q.Across, q.Down)
}

// Steps is a schedule as a protocol carries it out.
type Steps struct {
	Picture string `json:"picture"` // SVG
	Report  string `json:"report"`  // each step, with what the protocol holds after it
	Notes   string `json:"notes"`   // possible misreadings of the text, one per line
}

// StepThrough carries out a textbook schedule or a RepCRec test under a protocol.
func StepThrough(text, protocol string) (*Steps, error) {
	if webcore.Enabled {
		return nil, webcore.Exit()
	}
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
