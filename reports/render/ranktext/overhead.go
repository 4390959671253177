package ranktext

import (
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/label"
	"interleave/txnproto/engine/wire"
)

// OverheadCell formats the main overhead of a variant, as in "lock wait 72%", or returns "".
func OverheadCell(v *rank.Variant, style layout.Styler) string {
	o := v.MainOverhead()
	text := label.Part(o.Part) + " " + units.Share(o.Share)
	switch {
	case o.Share == 0:
		return ""
	case o.Part == wire.PartLockWait, o.Part == wire.PartAdmission:
		return style.Wait(text)
	default:
		return style.Bad(text)
	}
}
