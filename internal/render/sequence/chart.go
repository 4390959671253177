// Package sequence draws the message sequence chart of one uncontended transaction, and counts what is on
// its critical path: the chain of causes that ends with the client's reply. sim.ExplainAll returns charts.
//
// A round of replication is one step, at the shard's leader. The chart continues after the reply, until
// the locks are released and the last log entry is written.
package sequence

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"interleave/internal/engine/causality"
	"interleave/sim/netsim"
	"interleave/txnproto/client"
)

// Examples are the charts of a report's configurations.
type Examples struct {
	Charts  []*Chart
	Omitted int // further configurations, which have no chart
}

// Chart is the message sequence chart of one transaction.
type Chart struct {
	Title string // names the run

	trace   causality.Trace
	lanes   []lane // from left to right
	outcome string // "committed"
	class   string // the transaction class; "" if the workload has only one class
}

type lane struct {
	causality.Lane
	zone string // "" if the network has only one zone
}

// New returns the chart of a request in a workload with the given classes.
func New(trace causality.Trace, network *netsim.Config, request *client.RequestRecord, classes []string) *Chart {
	c := &Chart{trace: trace, outcome: request.Ending.String()}
	if request.Attempts > 1 {
		c.outcome += fmt.Sprint(" in attempt ", request.Attempts)
	}
	if len(classes) > 1 {
		c.class = classes[request.Class]
	}
	add := func(l causality.Lane) {
		if c.column(l) < 0 {
			c.lanes = append(c.lanes, lane{Lane: l})
			if len(network.Zones) > 1 {
				c.lanes[len(c.lanes)-1].zone = network.Zones[network.Sites[l.Site]]
			}
		}
	}
	for _, s := range trace.Steps {
		add(s.From)
		add(s.To)
	}
	for _, h := range trace.Holds {
		add(h.Lane)
	}
	// Services stay in order of appearance.
	slices.SortStableFunc(c.lanes, func(a, b lane) int {
		if a.Role == causality.Shard && b.Role == causality.Shard {
			return cmp.Or(cmp.Compare(len(a.Name), len(b.Name)), cmp.Compare(a.Name, b.Name))
		}
		return cmp.Compare(a.Role, b.Role)
	})
	return c
}

// column returns the index of a lane, or -1.
func (c *Chart) column(l causality.Lane) int {
	return slices.IndexFunc(c.lanes, func(o lane) bool { return o.Lane == l })
}

// row is a line of the chart: a step, or a note across all lanes.
type row struct {
	causality.Step
	note string
}

// maxRows is the number of rows beyond which the middle of a chart is omitted.
const maxRows = 80

// rows returns the lines of the chart. A CPU step gets a line only if it exceeds a tenth of the latency.
func (c *Chart) rows(all bool) []row {
	var before, after []row
	for _, s := range c.trace.Steps {
		switch {
		case s.Kind == causality.CPU && 10*(s.End-s.Start) <= c.trace.Latency:
		case s.Critical || s.Start < c.trace.Latency:
			before = append(before, row{Step: s})
		default:
			after = append(after, row{Step: s})
		}
	}
	note := func(at time.Duration, text string) row { return row{causality.Step{Start: at, End: at}, text} }
	shorten := func(rows []row) []row {
		if all || len(rows) <= maxRows {
			return rows
		}
		head, tail := rows[:maxRows/4], rows[len(rows)-maxRows/2:]
		omitted := note(rows[len(head)].Start, fmt.Sprint(len(rows)-len(head)-len(tail), " steps omitted"))
		return slices.Concat(head, []row{omitted}, tail)
	}
	return slices.Concat(shorten(before), []row{note(c.trace.Latency, c.outcome)}, shorten(after))
}

// label names a step.
func label(s *causality.Step) string {
	switch s.Kind {
	case causality.Message:
		return s.Name
	case causality.LogWrite:
		return "log: " + s.Name
	case causality.Heartbeats:
		return "heartbeats"
	case causality.Wait:
		return "wait: " + s.Name
	case causality.DataDisk:
		return "data disk"
	case causality.CPU:
		return "CPU"
	default:
		panic("sequence: unknown kind of step")
	}
}

// millis writes a time in milliseconds, with as many decimals as suit the chart's latency.
func (c *Chart) millis(d time.Duration) string {
	decimals := 3
	for limit := 10 * time.Millisecond; decimals > 1 && c.trace.Latency >= limit; limit *= 100 {
		decimals--
	}
	return strconv.FormatFloat(float64(d)/1e6, 'f', decimals, 64)
}

// heading is the title with the transaction's class.
func (c *Chart) heading() string {
	if c.class == "" {
		return c.Title
	}
	return c.Title + ": " + c.class
}
