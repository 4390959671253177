package sqlfix

import (
	"fmt"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/sql/sqltext"
	"interleave/sim/spec"
	"interleave/workloads/pgbench"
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
		writeDiff(&b, printable(old), printable(f.Text))
	}
	return b.String()
}

// printable returns the lines of a script as a terminal can show them. Each ends with a line feed.
func printable(text string) string {
	return input.PrintableLines(strings.ReplaceAll(strings.TrimSpace(text), "\t", "    ")) + "\n"
}

// writeDiff writes all lines of a and b. Removed lines begin with -, and added lines with +.
func writeDiff(w *strings.Builder, a, b string) {
	styler := layout.StylerFor(&layout.Styled{})
	write := func(text string, mark func(line string) string) {
		for line := range strings.Lines(text) {
			fmt.Fprintf(w, "  %s\n", mark(strings.TrimSuffix(line, "\n")))
		}
	}
	kept := func(line string) string { return "  " + line }
	at := 0
	for _, edit := range udiff.Lines(a, b) {
		write(a[at:edit.Start], kept)
		write(a[edit.Start:edit.End], func(line string) string { return styler.Bad("- " + line) })
		write(edit.New, func(line string) string { return styler.Good("+ " + line) })
		at = edit.End
	}
	write(a[at:], kept)
}
