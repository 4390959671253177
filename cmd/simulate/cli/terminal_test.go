package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/reports"
)

// TestScreen: a file has the same width everywhere, unless the user wants another one, and no
// colours whatever the variables say.
func TestScreen(t *testing.T) {
	f, err := os.Create(filepath.Join(t.TempDir(), "out"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	for columns, width := range map[string]int{"": reports.Width, "x": reports.Width, "40": reports.Width, "132": 132} {
		got := terminalOf(f, func(name string) string { return map[string]string{"COLUMNS": columns, "TERM": "xterm"}[name] })
		if got != (terminal{width: width}) {
			t.Errorf("COLUMNS=%s: %+v", columns, got)
		}
	}
}

// TestColours: each has one meaning, and nothing else changes.
func TestColours(t *testing.T) {
	text := styler.Good("best") + " best, ABORTED " + styler.Bad("ABORTED") + "\n"
	for colours, want := range map[bool]string{
		false: "best best, ABORTED ABORTED\n",
		true:  "\x1b[32mbest\x1b[0m best, ABORTED \x1b[31mABORTED\x1b[0m\n",
	} {
		var out strings.Builder
		(&environment{out: &out, terminal: terminal{colours: colours}}).show(text)
		if out.String() != want {
			t.Errorf("colours %v: %q, want %q", colours, out.String(), want)
		}
	}
}
