package render

import (
	"interleave/course"
	"interleave/course/exercise"
	"interleave/internal/base/exit"
	"interleave/reports/render/schedulesvg"
	"interleave/txnproto/schedule"
)

// A Diagram is drawn only on request. DOT is nil unless it is a graph.
type Diagram struct {
	Name     string // of its files, without the extension
	SVG, DOT func() string
}

func precedenceOf(prefix string, c *schedule.Classification) Diagram {
	return Diagram{prefix + "precedence", func() string { return schedulesvg.Precedence(c) }, c.GraphDOT}
}

func waitsOf(protocol string, w *schedule.WaitsFor) Diagram {
	return Diagram{protocol + "-waits", func() string { return schedulesvg.WaitsFor(w) }, w.DOT}
}

func timelineOf(s *schedule.Schedule) Diagram {
	return Diagram{Name: "timeline", SVG: func() string { return schedulesvg.Timeline(s) }}
}

// Diagrams returns every diagram of a schedule or an exercise: those of the input as it is written, and those of each run.
func Diagrams(a *course.Answer) (all []Diagram) {
	if a.Exercise != nil {
		return exerciseDiagrams(a.Exercise)
	}
	all = append(all, precedenceOf("", a.Classification), timelineOf(a.Classification.Schedule))
	addRun := func(protocol string, timeline func() string, waits *schedule.WaitsFor) {
		all = append(all, Diagram{Name: protocol + "-timeline", SVG: timeline})
		if len(waits.Edges) > 0 {
			all = append(all, waitsOf(protocol, waits))
		}
	}
	if r := a.CommitBit; r != nil {
		addRun(r.Protocol, r.TimelineSVG, &r.Waits)
	}
	for _, r := range a.Simulated {
		addRun(r.Protocol, r.TimelineSVG, &r.Waits)
		if r.Class != nil {
			all = append(all, precedenceOf(r.Protocol+"-", r.Class))
		}
	}
	return all
}

// exerciseDiagrams returns those of a lock exercise. A validation exercise has none.
func exerciseDiagrams(e *exercise.Answer) (all []Diagram) {
	if e.Discipline == nil {
		return nil
	}
	if e.Discipline.Class != nil {
		all = append(all, precedenceOf("", e.Discipline.Class))
	}
	for _, r := range e.Runs {
		all = append(all, waitsOf(r.Protocol, r.Waits))
	}
	return all
}

// Precedence returns the precedence graph of a schedule as the named protocol has executed it. Without a protocol,
// and for an exercise, it is that of the input as it is written. Like Timeline and Waits, it requires that the
// request has asked for the diagram, and so has named at most one protocol.
func Precedence(a *course.Answer) (Diagram, error) {
	switch {
	case a.Exercise != nil:
		return precedenceOf("", a.Exercise.Discipline.Class), nil
	case !a.Request.Named():
		return precedenceOf("", a.Classification), nil
	case a.CommitBit != nil:
		return Diagram{}, exit.Badf("precedence: does not apply to %s: omit --protocol for the graph of the schedule as written", a.CommitBit.Protocol)
	case a.Simulated[0].Class == nil:
		return Diagram{}, exit.Badf("precedence: the execution under %s is not a single-version schedule, so it has no precedence graph", a.Simulated[0].Protocol)
	default:
		return precedenceOf("", a.Simulated[0].Class), nil
	}
}

// Timeline returns the timeline of a schedule as the named protocol has executed it, or otherwise as it is written.
func Timeline(a *course.Answer) (Diagram, error) {
	switch {
	case !a.Request.Named():
		return timelineOf(a.Classification.Schedule), nil
	case a.CommitBit != nil:
		return Diagram{Name: "timeline", SVG: a.CommitBit.TimelineSVG}, nil
	default:
		return Diagram{Name: "timeline", SVG: a.Simulated[0].TimelineSVG}, nil
	}
}

// Waits returns the waits-for graph of the only run.
func Waits(a *course.Answer) (Diagram, error) {
	switch {
	case a.Exercise != nil:
		return waitsOf(a.Exercise.Runs[0].Protocol, a.Exercise.Runs[0].Waits), nil
	case a.CommitBit != nil:
		return waitsOf(a.CommitBit.Protocol, &a.CommitBit.Waits), nil
	default:
		return waitsOf(a.Simulated[0].Protocol, &a.Simulated[0].Waits), nil
	}
}
