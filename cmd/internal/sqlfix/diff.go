package sqlfix

import (
	"fmt"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/sim/spec"
	"interleave/workloads/pgbench"
	"interleave/workloads/sql/sqltext"
)

// scriptDiffs returns a line diff for each script that differs from its original in r.
func scriptDiffs(r *spec.Run, scripts []pgbench.File) string {
	var b strings.Builder
	texts := pgbench.Unpack(r.WorkloadParam[pgbench.FilesName])
	for _, f := range scripts {
		old, ok := texts[f.Name]
		if !ok {
			old, _ = pgbench.Builtin(f.Name)
		}
		if decoded, err := input.Decode(f.Name, []byte(old), sqltext.MaxBytes); err == nil {
			old = sqltext.Plain(string(decoded)) // The fix was applied to this normalized text.
		}
		if old == f.Text {
			continue
		}
		fmt.Fprintf(&b, "\n  %s\n", f.Name)
		writeDiff(&b, printableLines(old), printableLines(f.Text))
	}
	return b.String()
}

func printableLines(text string) []string {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	for i, line := range lines {
		lines[i] = input.Printable(strings.ReplaceAll(line, "\t", "    "))
	}
	return lines
}

// writeDiff writes a line diff from a to b, which is based on their longest common subsequence.
// Removed lines begin with -, and added lines with +.
func writeDiff(w *strings.Builder, a, b []string) {
	const maxLines = 5000 // The table below needs quadratic space.
	if max(len(a), len(b)) > maxLines {
		fmt.Fprintf(w, "    (changes are not shown for scripts of more than %d lines)\n", maxLines)
		return
	}
	// common[i][j] is the length of the longest common subsequence of a[i:] and b[j:].
	common := make([][]int, len(a)+1)
	for i := range common {
		common[i] = make([]int, len(b)+1)
	}
	for i := len(a) - 1; i >= 0; i-- {
		for j := len(b) - 1; j >= 0; j-- {
			if common[i][j] = max(common[i+1][j], common[i][j+1]); a[i] == b[j] {
				common[i][j] = common[i+1][j+1] + 1
			}
		}
	}
	styler := layout.StylerFor(&layout.Styled{})
	for i, j := 0, 0; i < len(a) || j < len(b); {
		switch {
		case i < len(a) && j < len(b) && a[i] == b[j]:
			fmt.Fprintf(w, "    %s\n", a[i])
			i, j = i+1, j+1
		case j == len(b) || i < len(a) && common[i+1][j] >= common[i][j+1]:
			fmt.Fprintf(w, "  %s\n", styler.Bad("- "+a[i]))
			i++
		default:
			fmt.Fprintf(w, "  %s\n", styler.Good("+ "+b[j]))
			j++
		}
	}
}
