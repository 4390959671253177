package ranktext

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
)

// OwnSettingRows returns rows of two cells: a protocol, and the settings that it chose itself. It omits the use
// of stored procedures, which a suffix of the protocol's name already shows. Protocols with the same settings
// share a row.
func OwnSettingRows(c *rank.Comparison) (rows [][2]string) {
	others, items := runtext.OtherOwnSettings(c.Set), map[string][]string{}
	var ids []string
	for i := range c.Configurations {
		for _, v := range c.Configurations[i].Variants {
			for _, item := range others[v.Runs[0]] {
				if items[v.PlainName] == nil {
					ids = append(ids, v.PlainName)
				}
				items[v.PlainName] = append(items[v.PlainName], prose.Unbroken(item))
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

// OwnSettingLines lays out OwnSettingRows as text.
func OwnSettingLines(c *rank.Comparison, columns int) string {
	rows, width := OwnSettingRows(c), 0
	if rows == nil {
		return ""
	}
	for _, row := range rows {
		width = max(width, min(layout.Width(row[0]), columns/3))
	}
	text := "Settings that a protocol chooses itself:\n"
	for _, row := range rows {
		lead := "  " + layout.Pad(row[0], width) + "  "
		text += strings.Join(layout.Fill(lead, strings.Repeat(" ", width+4), strings.Split(row[1], " "), columns), "\n") + "\n"
	}
	return strings.ReplaceAll(text, layout.NoBreak, " ")
}
