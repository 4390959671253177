package causality

import (
	"cmp"
	"slices"
)

// Trace returns what the request did, and ends the recording. REQUIRES: Start and Reply were called.
func (r *Recorder) Trace() Trace {
	points := r.points[r.start.index:]
	for _, p := range points {
		if p.direct {
			r.direct[p.lane] = append(r.direct[p.lane], p)
		}
	}
	for _, p := range r.path(r.reply) {
		p.critical = true
	}
	t := Trace{Latency: r.reply.at.Sub(r.start.at)}
	var lastRelease *point
	for _, h := range r.holds {
		end := cmp.Or(h.end, points[len(points)-1])
		t.Holds = append(t.Holds, Hold{h.lane, h.start.at.Sub(r.start.at), end.at.Sub(r.start.at), h.bound, h.end == nil})
		if h.end != nil && (lastRelease == nil || h.end.at >= lastRelease.at) {
			lastRelease = h.end
		}
	}
	releasing := map[*point]bool{}
	if lastRelease != nil {
		for _, p := range r.path(lastRelease) {
			releasing[p] = true
		}
	}
	shown := r.concerning(points, releasing)
	for _, p := range points[1:] {
		if shown[p] {
			t.Steps = r.appendSteps(t.Steps, p, Step{Critical: p.critical, Releasing: releasing[p]})
		}
	}
	slices.SortStableFunc(t.Steps, func(a, b Step) int { return cmp.Compare(a.Start, b.Start) })
	return t
}

// path returns the points from end back to the start, without the start.
func (r *Recorder) path(end *point) []*point {
	var path []*point
	for p := end; p != r.start; p = p.parent {
		if !p.parent.caused {
			r.adopt(p)
		}
		for p.waits() && p.parent != r.start && p.parent.caused && p.parent.waits() && !p.parent.critical && p.parent.wait == p.wait {
			p.parent = p.parent.parent // the ticks of a periodic timer are one wait
		}
		path = append(path, p)
	}
	return path
}

// adopt connects p, which a periodic task has caused, to the request. It finds p's nearest ancestor in a
// lane that the request had reached, and there the first ancestor that ran after the request's arrival.
func (r *Recorder) adopt(p *point) {
	first, arrival := p, r.start
	for a := p; a != nil && a.at >= arrival.at; a = a.parent {
		if arrival == r.start && a != p {
			arrival = r.latestBefore(a)
		}
		if a.lane == arrival.lane && a.at >= arrival.at || arrival == r.start {
			first = a
		}
	}
	for a := p; a != first; a = a.parent {
		a.parent.caused = true
	}
	// first may be a message or a log write, of which only the end concerns the request.
	first.parent = arrival
	if first.kind != Wait {
		name := "background task"
		if first.kind == Message {
			name = first.name
		}
		first.edge = edge{kind: Wait, name: name, wait: waitID{background: true}}
	}
}

// latestBefore returns the request's latest point in a's lane that ran before a, or else the start.
func (r *Recorder) latestBefore(a *point) *point {
	inLane := r.direct[a.lane]
	i, _ := slices.BinarySearchFunc(inLane, a.index, func(p *point, index int) int { return cmp.Compare(p.index, index) })
	if i == 0 {
		return r.start
	}
	return inLane[i-1]
}

// concerning selects the points that concern the request: those on the two paths, those that name it, and
// their causes and immediate effects. A timer's effects are not immediate, or the periodic tasks that the
// request wakes would fill the chart. A timer that has no other reason is shown if it ends before the reply.
func (r *Recorder) concerning(points []*point, releasing map[*point]bool) map[*point]bool {
	shown, spreads := map[*point]bool{}, map[*point]bool{}
	for _, p := range points {
		if p.critical || p.named || releasing[p] {
			for a := p; a.caused && !shown[a]; a = a.parent {
				shown[a], spreads[a] = true, a == p
			}
			spreads[p] = true
		}
	}
	for _, p := range points {
		switch {
		case spreads[p] || !spreads[p.parent] || p.withinRound():
		case !p.waits():
			shown[p], spreads[p] = true, true
		case p.at <= r.reply.at:
			shown[p] = true
		}
	}
	return shown
}

// appendSteps appends the steps between p and its parent, with the flags of s.
func (r *Recorder) appendSteps(steps []Step, p *point, s Step) []Step {
	s.Start, s.End = max(p.parent.at.Sub(r.start.at), 0), p.at.Sub(r.start.at)
	if p.delay > 0 {
		cpu := s
		cpu.Kind, cpu.From, cpu.To, cpu.End = CPU, p.from, p.from, s.Start+p.delay
		steps, s.Start = append(steps, cpu), cpu.End
	}
	s.Kind, s.Name, s.From, s.To = p.kind, p.name, cmp.Or(p.from, p.lane), p.lane
	if s.Start == s.End && s.Kind > Heartbeats {
		return steps
	}
	return append(steps, s)
}
