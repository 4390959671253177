package reports

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
)

// ownSettingRows returns pairs of protocols and their other own settings. Protocols with the same share a row.
func ownSettingRows(a *answer) (rows [][2]string) {
	others, items := otherOwnSettings(a.comparison), map[string][]string{}
	var ids []string
	for i := range a.scenes {
		for _, c := range a.scenes[i].contestants {
			for _, item := range others[c.runs[0]] {
				if items[c.plain] == nil {
					ids = append(ids, c.plain)
				}
				items[c.plain] = append(items[c.plain], unbroken(item))
			}
		}
	}
	for _, id := range ids {
		text := strings.Join(slices.Compact(slices.Sorted(slices.Values(items[id]))), ", ")
		if at := slices.IndexFunc(rows, func(row [2]string) bool { return row[1] == text }); at >= 0 {
			rows[at][0] += ", " + id
		} else {
			rows = append(rows, [2]string{id, text})
		}
	}
	return rows
}

// ownSettingLines shows ownSettingRows as text.
func ownSettingLines(a *answer, columns int) string {
	rows, width := ownSettingRows(a), 0
	if rows == nil {
		return ""
	}
	for _, row := range rows {
		width = max(width, min(layout.Width(row[0]), columns/4))
	}
	text := "Settings that a protocol chooses itself:\n"
	for _, row := range rows {
		lead := "  " + layout.Pad(row[0], width) + "  "
		text += strings.Join(layout.Fill(lead, strings.Repeat(" ", width+4), strings.Split(row[1], " "), columns), "\n") + "\n"
	}
	return strings.ReplaceAll(text, layout.NoBreak, " ")
}
