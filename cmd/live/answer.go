package live

import (
	"context"
	"encoding/json"
	"fmt"

	"interleave/cmd/internal/timelines"
	"interleave/cmd/internal/webtext"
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
	if q.Link != "" && q.Link != p.link {
		if _, err := p.compare(ctx, q, nil); err != nil {
			return nil, err
		}
	}
	return p.Meet(q.Run, q.Across, q.Down)
}

// needsChart reports whether a link is better shown as a chart. An exercise is judged on its timelines.
func (l Link) needsChart() bool {
	s, runs, err := l.Open()
	return err == nil && l.Goal == "" && timelines.NeedChart(s, runs)
}

func explain(ctx context.Context, link string) (*timelines.Sequences, error) {
	l, err := ParseLink(link)
	if err != nil {
		return nil, err
	}
	_, runs, err := l.Open()
	if err != nil {
		return nil, err
	}
	return timelines.Follow(ctx, runs)
}
