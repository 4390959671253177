package webcluster

import (
	"fmt"
	"slices"
	"time"

	"interleave/nodes/runevent"
	"interleave/reports/analysis/replay"
	"interleave/txnproto"
)

// addFaults adds the beginning and the end of each fault that concerns the transaction. REQUIRES: all lanes exist.
func (s *teller) addFaults() {
	for i := range s.Faults {
		f := &s.Faults[i]
		if !s.isStruckBy(f) {
			continue
		}
		marks := func(at time.Duration, shape Shape) (all []Mark) {
			for lane, e := range s.lanes {
				if slices.Contains(f.Nodes, e.Node) {
					all = append(all, Mark{At: at, Lane: lane, Shape: shape})
				}
			}
			return all
		}
		if s.covers(f.Begin) {
			s.add(f.Begin, Step{At: f.Begin, Title: capitalize(onset(f)) + ".", Text: s.faultText(f), Label: onset(f), Tone: bad, Marks: marks(f.Begin, cross)})
		}
		if s.covers(f.End) {
			step := s.describeRecovery(f)
			step.At, step.Marks = f.End, marks(f.End, ring)
			s.add(f.End, step)
		}
	}
}

// overlapped reports whether another fault of the same kind is in effect on one of a fault's nodes.
func (h *history) overlapped(f *replay.Fault, at time.Duration) bool {
	return slices.ContainsFunc(h.Faults, func(other replay.Fault) bool {
		shared := slices.ContainsFunc(other.Nodes, func(n txnproto.NodeID) bool { return slices.Contains(f.Nodes, n) })
		return other.ID != f.ID && other.Fault.Kind == f.Fault.Kind && shared && other.Begin <= at && at < other.End
	})
}

func (s *teller) describeRecovery(f *replay.Fault) Step {
	kind := f.Fault.Kind.Name
	if s.overlapped(f, f.End) {
		return Step{Title: fmt.Sprintf("One %s of %s ends.", kind, list(f.Nodes)), Text: "Another one is still in effect."}
	}
	step := Step{Title: capitalize(recovery(f)) + ".", Text: fmt.Sprintf("The %s has lasted %s.", kind, lengthText(f.End-f.Begin)), Label: recovery(f)}
	if kind == "crash" {
		step.Text = sentences(step.Text, "A replica restarts as a follower, and leads again only if it wins an election.")
	}
	return step
}

func (s *teller) faultText(f *replay.Fault) string {
	if s.overlapped(f, f.Begin-1) {
		return fmt.Sprintf("An earlier %s is still in effect.", f.Fault.Kind.Name)
	}
	subject := agree(len(f.Nodes), "It", "Each")
	effect := map[string]string{
		"crash":     subject + " loses its memory, and keeps what is on its disk.",
		"partition": "Messages across the partition are lost from now on, and nobody is told.",
		"pause":     subject + " keeps its state, but does nothing until it resumes.",
	}[f.Fault.Kind.Name]
	return sentences(effect, s.decisionState(f))
}

// decisionState says how far the decision has come when a fault strikes the coordinator. It is "" for other faults.
func (s *teller) decisionState(f *replay.Fault) string {
	l, d := s.coordination(), s.decision()
	if l == nil || !slices.Contains(f.Nodes, l.Node) || f.Begin < s.CommitAt || f.Begin > l.End {
		return ""
	}
	if d == nil || d.proposed >= f.Begin {
		return fmt.Sprintf("No decision to commit %v has been logged.", s.Txn)
	}
	noun := "decision"
	if d.Kind == runevent.EntryStaging {
		noun = "staging record"
	}
	var holders []txnproto.NodeID
	for _, c := range d.copies {
		if c.at < f.Begin {
			holders = append(holders, c.node)
		}
	}
	slices.Sort(holders)
	switch {
	case d.committed < f.Begin:
		return fmt.Sprintf("The %s is already committed in the log of %v.", noun, d.Shard)
	case len(holders) > 0:
		return fmt.Sprintf("%v has announced no outcome, but %s already %s a copy of the %s.", d.Node, list(holders), agree(len(holders), "has", "have"), noun)
	case slices.ContainsFunc(s.appendsOf(d), func(m *replay.Message) bool { return m.Begin < f.Begin && m.Loss == "" }):
		return fmt.Sprintf("The %s is already on its way to the followers.", noun)
	case d.appended < f.Begin:
		return fmt.Sprintf("The %s is only in the log of %v.", noun, d.Node)
	default:
		return fmt.Sprintf("The %s has not yet reached any log.", noun)
	}
}
