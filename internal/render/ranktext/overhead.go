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

// OverheadCell is for example "lock wait 72%", or "".
func OverheadCell(c *rank.Variant, style layout.Styler) string {
	o := c.MainOverhead()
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

// OverheadNote returns the footnotes that the overhead cells of the variants need, one per line.
func OverheadNote(shown []rank.Variant) string {
	var notes []string
	for i := range shown {
		note := ""
		if o := shown[i].MainOverhead(); o.AllWaits {
			note = "All lock waits include those of aborted attempts.\n"
		} else if o.Part == wire.PartLostAttempts {
			note = "Time in aborted attempts includes their lock waits.\n"
		}
		if !slices.Contains(notes, note) {
			notes = append(notes, note)
		}
	}
	return strings.Join(notes, "")
}

// Overheads lists the overhead of the fastest protocols in the last scene, for output that has no
// such column.
func Overheads(a *rank.Comparison) []string {
	if len(a.Configurations) == 0 || len(a.Swept) > 1 || a.Faulted() {
		return nil
	}
	last := &a.Configurations[len(a.Configurations)-1]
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
	return []string{strings.TrimSpace("Main overhead" + scope(a, last) + ", as a share of latency: " + strings.Join(items, ", ") + ". " + strings.ReplaceAll(OverheadNote(shown), "\n", " "))}
}
