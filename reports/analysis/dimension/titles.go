package dimension

import (
	"strings"
	"unicode/utf8"

	"interleave/internal/base/settingtable"
)

// Title returns the title of the axis and the unit of its numbers. The unit is "" for a count or a fraction, and for a
// duration, whose unit depends on its size.
func (a Axis) Title() (title, unit string) {
	name := a.Name()
	if row := settingtable.LabelsOf(name); row.AxisTitle != "" && a.Within != ProtocolParam {
		return row.AxisTitle, row.AxisUnit
	}
	_, first := utf8.DecodeRuneInString(name)
	return strings.ToUpper(name[:first]) + strings.ReplaceAll(name[first:], "-", " "), ""
}
