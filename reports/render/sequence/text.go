package sequence

import (
	"io"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/nodes/causality"
)

const (
	minLaneGap, maxLaneGap = 2, 14 // columns from one lifeline to the next
	textLegend             = "* ═══► critical path   ───► other message   ■ log write   ○ wait   ┃ locks held"
)

// WriteText writes the chart and its summary in lines of at most width columns, unless the chart has too many
// lanes to fit. If all is false, the middle of a long chart is omitted.
func (c *Chart) WriteText(w io.Writer, width int, all bool) error {
	style, rows := layout.StylerFor(w), c.rows(all)
	const startHead, tookHead = "at ms", "took"
	startWidth, tookWidth, labelWidth := len(startHead), len(tookHead), 0
	for i := range rows {
		r := &rows[i]
		startWidth, tookWidth = max(startWidth, len(c.millis(r.Start))), max(tookWidth, len(c.millis(r.End-r.Start)))
		labelWidth = max(labelWidth, layout.Width(c.label(&r.Step)), layout.Width(r.note))
	}
	margin := func(mark, start, took string) string {
		return mark + " " + layout.PadLeft(start, startWidth) + "  " + layout.PadLeft(took, tookWidth) + "   "
	}
	left := len(margin(" ", "", ""))
	gap := min(max((width-left-labelWidth-3)/max(len(c.lanes)-1, 1), minLaneGap), maxLaneGap)

	var text layout.Text
	text.Wrap("", c.heading())
	text.Line("")
	heads := c.laneHeads(left, gap)
	heads[len(heads)-1] = margin(" ", startHead, tookHead)[:left-2] + heads[len(heads)-1][left-2:]
	for _, line := range heads {
		text.Line(line)
	}
	for i := range rows {
		switch r := &rows[i]; {
		case r.note != "":
			text.Line(margin(" ", c.millis(r.Start), "") + c.lifelines(r, gap) + "  " + style.Good(r.note))
		case r.Critical:
			text.Line(margin("*", c.millis(r.Start), c.millis(r.End-r.Start)) + c.lifelines(r, gap) + "  " + c.label(&r.Step))
		default:
			text.Line(style.Faint(margin(" ", c.millis(r.Start), c.millis(r.End-r.Start))) + c.lifelines(r, gap) + "  " + style.Faint(c.label(&r.Step)))
		}
	}
	text.Line("")
	text.Line(style.Faint(textLegend))
	text.Line("")
	for _, line := range c.summary() {
		if line[1] != "" {
			text.Wrap(layout.Pad(line[0], 15), line[1])
		}
	}
	_, err := io.WriteString(w, text.String())
	return err
}

// laneHeads returns the names and zones of the lanes. If they do not fit side by side, each has a line of
// its own, from which its lifeline descends.
func (c *Chart) laneHeads(left, gap int) []string {
	crowded := slices.ContainsFunc(c.lanes, func(l lane) bool { return max(layout.Width(l.Name), layout.Width(l.zone)) >= gap })
	var lines []string
	if crowded {
		line := strings.Repeat(" ", left)
		for _, l := range c.lanes {
			if l.zone != "" {
				l.Name += " (" + l.zone + ")"
			}
			lines = append(lines, line+l.Name)
			line += layout.Pad("│", gap)
		}
		return append(lines, line)
	}
	var names, zones string
	for i, l := range c.lanes {
		names, zones = layout.Pad(names, left-2+i*gap)+l.Name, layout.Pad(zones, left-2+i*gap)+l.zone
	}
	if strings.TrimSpace(zones) == "" {
		return []string{names}
	}
	return []string{names, zones}
}

// lifelines draws one row across the lanes.
func (c *Chart) lifelines(r *row, gap int) string {
	fill := " "
	if r.note != "" {
		fill = "╌"
	}
	cells := []rune(strings.Repeat(fill, max(len(c.lanes)-1, 0)*gap+1))
	for i, l := range c.lanes {
		cells[i*gap] = '│'
		if l.lockedAt(r.Start) {
			cells[i*gap] = '┃'
		}
	}
	if r.note != "" {
		return string(cells)
	}
	from, to := c.column(r.From)*gap, c.column(r.To)*gap
	if from == to {
		cells[from] = marks[r.Kind]
		return string(cells)
	}
	shaft := '─'
	if r.Critical {
		shaft = '═'
	}
	for x := min(from, to) + 1; x < max(from, to); x++ {
		if cells[x] != '┃' {
			cells[x] = shaft
		}
	}
	if from < to {
		cells[to-1] = '►'
	} else {
		cells[to+1] = '◄'
	}
	return string(cells)
}

// marks are the symbols for steps that stay on one lifeline.
var marks = [causality.NumKinds]rune{
	causality.Message: '●', causality.LogWrite: '■', causality.Heartbeats: '◊', causality.Wait: '○', causality.DataDisk: '□', causality.CPU: '•',
}
