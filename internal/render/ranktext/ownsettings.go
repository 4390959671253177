package ranktext

import (
	"slices"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/render/prose"
	"interleave/internal/render/runtext"
)

// OwnSettingRows returns pairs of protocols and their other own settings. Protocols with the same share a row.
func OwnSettingRows(a *rank.Comparison) (rows [][2]string) {
	others, items := runtext.OtherOwnSettings(a.Set), map[string][]string{}
	var ids []string
	for i := range a.Configurations {
		for _, c := range a.Configurations[i].Variants {
			for _, item := range others[c.Runs[0]] {
				if items[c.PlainName] == nil {
					ids = append(ids, c.PlainName)
				}
				items[c.PlainName] = append(items[c.PlainName], prose.Unbroken(item))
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

// OwnSettingLines shows ownSettingRows as text.
func OwnSettingLines(a *rank.Comparison, columns int) string {
	rows, width := OwnSettingRows(a), 0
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
