package ranktext

import (
	"slices"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
	"interleave/txnproto/wire"
)

// OverheadCell formats the main overhead of a variant, as in "lock wait 72%", or returns "".
func OverheadCell(v *rank.Variant, style layout.Styler) string {
	o := v.MainOverhead()
	text := label.Part(o.Part) + " " + units.Share(o.Share)
	switch {
	case o.Share == 0:
		return ""
	case o.AllWaits:
		return style.Wait("all lock waits " + units.Share(o.Share))
	case o.Part == wire.PartLockWait:
		return style.Wait(text)
	default:
		return style.Bad(text)
	}
}

// overheadNote returns the sentences that the overheads of the variants need.
func overheadNote(shown []rank.Variant) string {
	var notes []string
	for i := range shown {
		note := ""
		if o := shown[i].MainOverhead(); o.AllWaits {
			note = "All lock waits include those of aborted attempts. "
		} else if o.Part == wire.PartLostAttempts {
			note = "Time in aborted attempts includes their lock waits. "
		}
		if !slices.Contains(notes, note) {
			notes = append(notes, note)
		}
	}
	return strings.Join(notes, "")
}

// Overheads lists the main overhead of the best protocols in the last configuration. It is for output that has
// no overhead column.
func Overheads(c *rank.Comparison) []string {
	if len(c.Configurations) == 0 || len(c.Swept) > 1 || c.Faulted() {
		return nil
	}
	last := &c.Configurations[len(c.Configurations)-1]
	shown := last.Contenders()
	shown = shown[:min(len(shown), prose.MaxListed)]
	var items []string
	for i := range shown {
		if cell := OverheadCell(&shown[i], layout.Styler{}); cell != "" {
			items = append(items, cell+" ("+prose.Quoted(shown[i].PlainName)+")")
		}
	}
	if items == nil {
		return nil
	}
	return []string{strings.TrimSpace("Main overhead" + scope(c, last) + ", as a share of latency: " + strings.Join(items, ", ") + ". " + overheadNote(shown))}
}
