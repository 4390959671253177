package timelines

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/timeline"
	"interleave/txnproto"
)

// ticks is the number of units into which Segments divides the span.
const ticks = 10_000

// Segments is a timeline in compact form, with the segments of each state of a client.
type Segments struct {
	From  time.Duration `json:"from"` // since the clients started
	Rows  int           `json:"rows"`
	Ticks int           `json:"ticks"` // the length of a row

	Work       []Segment `json:"work"`  // of attempts that commit, or that their programs roll back
	Abort      []Segment `json:"abort"` // of attempts that abort
	Unfinished []Segment `json:"unfinished"`
	Wait       []Segment `json:"wait"`    // for other transactions
	Epoch      []Segment `json:"epoch"`   // waits for the end of a sequencer's epoch
	Backoff    []Segment `json:"backoff"` // from an abort to the client's next attempt

	// Requests says to which request the segments belong, in the order of their rows and starts.
	Requests []RequestSegment `json:"requests"`
	Marks    []Mark           `json:"marks"`
}

// A RequestSegment is a Segment, followed by the ID of its request.
type RequestSegment [4]int

// A Segment is a row, a start and a length.
type Segment [3]int

// Segments returns the timeline of the recording.
func (r *Recording) Segments() Segments {
	clients := timeline.Shown(r.Run.Clients)
	s := Segments{From: time.Duration(r.From), Rows: len(clients), Ticks: ticks}
	if r.Result != nil && r.From == 0 { // The marks count from the start of the clients.
		s.Marks = marksOf(r.Result)
	}
	tick := func(t event.Time) int {
		return int(ticks * float64(min(max(t, r.From), r.To).Sub(r.From)) / float64(max(r.Span(), 1)))
	}
	for row, client := range clients {
		add := func(list *[]Segment, request txnproto.RequestID, from, to event.Time) {
			if length := tick(to) - tick(from); length > 0 {
				segment := Segment{row, tick(from), length}
				*list = append(*list, segment)
				s.assign(segment, request)
			}
		}
		at, retrying := r.From, r.retrying[client]
		for _, a := range slices.DeleteFunc(slices.Clone(r.Attempts), func(a *timeline.Attempt) bool { return a.Client != client }) {
			if retrying != 0 {
				add(&s.Backoff, retrying, at, a.Begin)
			}
			at = a.Begin
			for _, w := range a.Waits { // The waits at several shards can overlap.
				add(s.workOf(a), a.Request, at, w.Begin)
				list := &s.Wait
				if w.Epoch {
					list = &s.Epoch
				}
				add(list, a.Request, max(at, w.Begin), w.End)
				at = max(at, w.End)
			}
			add(s.workOf(a), a.Request, at, a.End)
			at, retrying = a.End, r.retried(a)
		}
		if retrying != 0 {
			add(&s.Backoff, retrying, at, r.end())
		}
	}
	return s
}

// assign records the request of a segment, which follows all earlier ones.
func (s *Segments) assign(segment Segment, request txnproto.RequestID) {
	row, start, length := segment[0], segment[1], segment[2]
	if n := len(s.Requests); n > 0 && s.Requests[n-1][3] == int(request) {
		last := &s.Requests[n-1]
		last[2] = start + length - last[1]
		return
	}
	s.Requests = append(s.Requests, RequestSegment{row, start, length, int(request)})
}

// workOf returns the list for the time in which an attempt does not wait.
func (s *Segments) workOf(a *timeline.Attempt) *[]Segment {
	switch a.Ending {
	case timeline.Aborted:
		return &s.Abort
	case timeline.Unfinished:
		return &s.Unfinished
	default:
		return &s.Work
	}
}
