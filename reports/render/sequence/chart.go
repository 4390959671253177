// Package sequence draws the message sequence chart of one uncontended transaction, and counts what is on
// its critical path: the chain of causes that ends with the client's reply. sim.ExplainAll returns charts.
//
// A round of replication is one step, at the shard's leader. The chart continues after the reply, until
// the locks are released and the last log entry is written.
package sequence

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"interleave/internal/kernel/netsim"
	"interleave/nodes/causality"
	"interleave/txnproto/engine/client"
)

// Examples are the charts of a report's configurations.
type Examples struct {
	Charts  []*Chart
	Omitted int // further configurations, which have no chart
}

// Chart is the message sequence chart of one transaction.
type Chart struct {
	Title string // names the run

	trace causality.Trace
	laneSet
	outcome string // "committed"
	class   string // the transaction class; "" if the workload has only one class
}

// New returns the chart of a request in a workload with the given classes.
func New(trace causality.Trace, network *netsim.Config, request *client.RequestRecord, classes []string) *Chart {
	c := &Chart{trace: trace, laneSet: newLaneSet(&trace, network), outcome: request.Ending.String()}
	if request.Attempts > 1 {
		c.outcome += fmt.Sprint(" in attempt ", request.Attempts)
	}
	if len(classes) > 1 {
		c.class = classes[request.Class]
	}
	return c
}

// row is a line of the chart: a step, or a note across all lanes.
type row struct {
	causality.Step
	note string
}

// maxRows is the number of rows beyond which the middle of a chart is omitted.
const maxRows = 80

// rows returns the lines of the chart. A CPU step gets a line only if it exceeds a tenth of the latency. Unless all
// is set, the folded shards have lines only for the steps that the reply or the last release of a lock waits for.
func (c *Chart) rows(all bool) []row {
	var before, after []row
	hidden := 0
	for _, s := range c.trace.Steps {
		switch {
		case s.Kind == causality.CPU && 10*(s.End-s.Start) <= c.trace.Latency:
		case !all && !s.Critical && !s.Releasing && (c.isFolded(s.From) || c.isFolded(s.To)):
			hidden++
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
	rows := slices.Concat(shorten(before), []row{note(c.trace.Latency, c.outcome)}, shorten(after))
	if hidden > 0 {
		rows = append(rows, note(rows[len(rows)-1].Start, fmt.Sprint(hidden, " parallel steps omitted")))
	}
	return rows
}

// label names a step, and the shards that its lanes do not identify.
func (c *Chart) label(s *causality.Step) string {
	switch from, to := c.isFolded(s.From), c.isFolded(s.To); {
	case from && to && s.From != s.To:
		return stepName(s) + " (" + s.From.Name + " to " + s.To.Name + ")"
	case from:
		return stepName(s) + " (" + s.From.Name + ")"
	case to:
		return stepName(s) + " (" + s.To.Name + ")"
	default:
		return stepName(s)
	}
}

func stepName(s *causality.Step) string {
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
