package sequence

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/nodes/causality"
)

// Counts summarizes a chart. It is public, as sim.ExplainCounts.
type Counts struct {
	Latency time.Duration

	// These three fields count the steps on the critical path.
	RoundTrips float64 // half the messages between machines, plus the rounds of heartbeats
	LogWrites  int     // each includes its round of replication
	Waits      int     // for timers and periodic tasks

	// These durations break down the time on the critical path, and sum to Latency. Network includes the rounds
	// of heartbeats.
	Network, Log, Wait, DataDisk, CPU time.Duration

	// LocksHeld is the longest time for which a shard holds locks. LogWritesToRelease is the number of
	// sequential log writes until the last lock is released. If LocksBound is true, both are only upper bounds,
	// because a controller does not implement txnproto.LockReporter.
	LocksHeld          time.Duration
	LogWritesToRelease int
	LocksBound         bool

	// Messages and LogEntries count all steps, on and off the critical path. Messages excludes replication
	// messages.
	Messages, LogEntries int
}

// Counts returns the chart's summary.
func (c *Chart) Counts() Counts {
	n := Counts{Latency: c.trace.Latency}
	for _, s := range c.trace.Steps {
		remote := s.Kind == causality.Message && s.From.Site != s.To.Site
		if remote {
			n.Messages++
		}
		if s.Kind == causality.LogWrite {
			n.LogEntries++
			if s.Releasing {
				n.LogWritesToRelease++
			}
		}
		if s.Critical {
			n.addCritical(&s, remote)
		}
	}
	for _, l := range c.lanes {
		n.LocksHeld = max(n.LocksHeld, l.held)
	}
	n.LocksBound = slices.ContainsFunc(c.trace.Holds, func(h causality.Hold) bool { return h.Bound })
	return n
}

func (n *Counts) addCritical(s *causality.Step, remote bool) {
	switch d := s.End - s.Start; s.Kind {
	case causality.Message:
		if n.Network += d; remote {
			n.RoundTrips += 0.5
		}
	case causality.Heartbeats:
		n.RoundTrips, n.Network = n.RoundTrips+1, n.Network+d
	case causality.LogWrite:
		n.LogWrites, n.Log = n.LogWrites+1, n.Log+d
	case causality.Wait:
		n.Waits, n.Wait = n.Waits+1, n.Wait+d
	case causality.DataDisk:
		n.DataDisk += d
	case causality.CPU:
		n.CPU += d
	default:
		panic("sequence: unknown kind of step")
	}
}

func (n *Counts) roundTrips() string { return strconv.FormatFloat(n.RoundTrips, 'f', -1, 64) }

func duration(d time.Duration) string { return units.Time(int64(d)) }

// summary returns the lines below a chart, as pairs of a name and a text.
func (c *Chart) summary() [][2]string {
	n := c.Counts()
	var parts []string
	for _, p := range []struct {
		name string
		time time.Duration
	}{{"network", n.Network}, {"log", n.Log}, {"waits", n.Wait}, {"data disk", n.DataDisk}, {"CPU", n.CPU}} {
		if p.time > 0 {
			parts = append(parts, p.name+" "+duration(p.time))
		}
	}
	trips := n.roundTrips() + " round trips"
	if n.RoundTrips == 1 {
		trips = "1 round trip"
	}
	entries := strconv.Itoa(n.LogEntries) + " log entries"
	if n.LogEntries == 1 {
		entries = "1 log entry"
	}
	lines := [][2]string{
		{"Latency", duration(n.Latency)},
		{"Critical path", trips + ", " + units.Plural(n.LogWrites, "log write") + ", " + units.Plural(n.Waits, "wait")},
		{"", strings.Join(parts, ", ")},
		{"Locks held", c.locks(&n)},
	}
	if len(c.trace.Holds) > 0 {
		lines = append(lines, [2]string{"", c.release(&n)})
	}
	return append(lines, [2]string{"In all", units.Plural(n.Messages, "message") + ", " + entries})
}

// locks says for how long each shard holds locks.
func (c *Chart) locks(n *Counts) string {
	var shards []string
	for i, l := range c.lanes {
		switch {
		case l.holds == nil:
		case c.folded > 0 && i == len(c.lanes)-1:
			shards = append(shards, "at most "+duration(l.held)+" at each of "+l.Name)
		default:
			shards = append(shards, n.bound()+duration(l.held)+" at "+l.Name)
		}
	}
	if shards == nil {
		return "none"
	}
	return strings.Join(shards, ", ")
}

// release says when the last lock is released.
func (c *Chart) release(n *Counts) string {
	last := slices.MaxFunc(c.trace.Holds, func(a, b causality.Hold) int { return cmp.Compare(a.End, b.End) })
	if last.Open {
		return "not released within " + duration(last.End)
	}
	return "last release at " + duration(last.End) + ", after " + units.Plural(n.LogWritesToRelease, "log write")
}

func (n *Counts) bound() string {
	if n.LocksBound {
		return "≤"
	}
	return ""
}

// Table returns the comparison of several charts, as headings and one row of cells for each.
func Table(charts []*Chart) (heads []string, rows [][]string) {
	heads = []string{"protocol", "latency", "round trips", "log writes", "waits", "locks held", "log writes to release"}
	for _, c := range charts {
		n := c.Counts()
		waits, held, release := strconv.Itoa(n.Waits), "none", "-"
		if n.Waits > 0 {
			waits += " (" + duration(n.Wait) + ")"
		}
		if len(c.trace.Holds) > 0 {
			held, release = n.bound()+duration(n.LocksHeld), strconv.Itoa(n.LogWritesToRelease)
		}
		rows = append(rows, []string{c.heading(), duration(n.Latency), n.roundTrips(), strconv.Itoa(n.LogWrites), waits, held, release})
	}
	return heads, rows
}

// TableNote explains the columns of Table.
const TableNote = "Round trips, log writes and waits are those on the critical path. A log write includes its round of replication."

// TableText formats Table as text, in lines of at most width columns.
func TableText(charts []*Chart, width int) string {
	t := layout.Table{Names: 1}
	t.Heads, t.Rows = Table(charts)
	return t.Text(width) + "\n" + strings.Join(layout.Hang("", TableNote, width), "\n") + "\n"
}
