package ranktext

import (
	"slices"
	"strings"

	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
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

// OwnSettingLines returns each of OwnSettingRows as one line.
func OwnSettingLines(c *rank.Comparison) (lines []string) {
	for _, row := range OwnSettingRows(c) {
		lines = append(lines, row[0]+": "+row[1])
	}
	return lines
}

// OwnSettings returns OwnSettingRows as a list under a heading, or an empty part if there are none.
func OwnSettings(c *rank.Comparison) (part answer.Part) {
	for _, row := range OwnSettingRows(c) {
		part.Heading = "Settings that a protocol chooses itself:"
		part.Table.Add(row[0], row[1])
	}
	return part
}
