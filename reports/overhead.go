package reports

import (
	"slices"
	"strings"

	"interleave/internal/layout"
	"interleave/reports/internal/label"
	"interleave/txnproto/wire"
)

// minOverhead is the share of latency that conflicts must take, in total, to be reported.
const minOverhead = 0.2

// abortedTimeNote is needed because the breakdown does not divide the time of aborted attempts.
const abortedTimeNote = "Time in aborted attempts includes their lock waits."

// overhead returns the largest part of latency that is due to conflicts, and its share. The share
// is 0 if conflicts are negligible.
func (c *contestant) overhead() (part wire.Part, share float64) {
	sum := 0.0
	for _, p := range []wire.Part{wire.PartLockWait, wire.PartBackoff, wire.PartLostAttempts} {
		s := c.mean(func(r *Result) float64 { return r.Breakdown.Share(p) })
		if sum += s; s > share {
			part, share = p, s
		}
	}
	if sum < minOverhead {
		return 0, 0
	}
	return part, share
}

// overheadCell is for example "lock wait 72%", or "".
func (c *contestant) overheadCell(style layout.Styler) string {
	part, share := c.overhead()
	text := label.Part(part) + " " + formatShare(share)
	switch {
	case share == 0:
		return ""
	case part == wire.PartLockWait:
		return style.Wait(text)
	default:
		return style.Bad(text)
	}
}

// overheadNote is the footnote that the overhead cells of the contestants need, or "".
func overheadNote(shown []contestant) string {
	if slices.ContainsFunc(shown, func(c contestant) bool { part, _ := c.overhead(); return part == wire.PartLostAttempts }) {
		return abortedTimeNote + "\n"
	}
	return ""
}

// overheads lists the overhead of the fastest protocols in the last scene, for output that has no
// such column.
func (a *answer) overheads() []string {
	if len(a.scenes) == 0 || len(a.heads) > 1 {
		return nil
	}
	last := &a.scenes[len(a.scenes)-1]
	shown := last.rivals()
	shown = shown[:min(len(shown), maxListed)]
	var items []string
	for i := range shown {
		if cell := shown[i].overheadCell(layout.Styler{}); cell != "" {
			items = append(items, cell+" ("+quoted(shown[i].name)+")")
		}
	}
	if items == nil {
		return nil
	}
	return []string{strings.TrimSpace("Main overhead" + a.scope(last) + ", as a share of latency: " + strings.Join(items, ", ") + ". " + overheadNote(shown))}
}
