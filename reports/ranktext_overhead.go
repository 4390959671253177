package reports

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/label"
	"interleave/txnproto/wire"
)

// overheadCell is for example "lock wait 72%", or "".
func overheadCell(c *contestant, style layout.Styler) string {
	o := c.mainOverhead()
	text := label.Part(o.part) + " " + units.Share(o.share)
	switch {
	case o.share == 0:
		return ""
	case o.allWaits:
		return style.Wait("all lock waits " + units.Share(o.share))
	case o.part == wire.PartLockWait:
		return style.Wait(text)
	default:
		return style.Bad(text)
	}
}

// overheadNote returns the footnotes that the overhead cells of the variants need, one per line.
func overheadNote(shown []contestant) string {
	var notes []string
	for i := range shown {
		note := ""
		if o := shown[i].mainOverhead(); o.allWaits {
			note = "All lock waits include those of aborted attempts.\n"
		} else if o.part == wire.PartLostAttempts {
			note = "Time in aborted attempts includes their lock waits.\n"
		}
		if !slices.Contains(notes, note) {
			notes = append(notes, note)
		}
	}
	return strings.Join(notes, "")
}

// overheads lists the overhead of the fastest protocols in the last scene, for output that has no
// such column.
func overheads(a *answer) []string {
	if len(a.scenes) == 0 || len(a.heads) > 1 || a.faulted() {
		return nil
	}
	last := &a.scenes[len(a.scenes)-1]
	shown := last.rivals()
	shown = shown[:min(len(shown), maxListed)]
	var items []string
	for i := range shown {
		if cell := overheadCell(&shown[i], layout.Styler{}); cell != "" {
			items = append(items, cell+" ("+quoted(shown[i].plain)+")")
		}
	}
	if items == nil {
		return nil
	}
	return []string{strings.TrimSpace("Main overhead" + scope(a, last) + ", as a share of latency: " + strings.Join(items, ", ") + ". " + strings.ReplaceAll(overheadNote(shown), "\n", " "))}
}
