package layout

import (
	"strings"
	"testing"
)

func TestMarksDoNotChangeLayout(t *testing.T) {
	table := func(s Styler, width int) string {
		table := Table{Heads: []string{"protocol", "commits", "outcome"}, Names: 1, Prose: 1}
		table.Add(s.Faint("si"), s.Good("1"+NoBreak+"467"), s.Bad("aborted on a write-write conflict "))
		table.Add("2pl", s.Good(""), s.Wait("waits for 日本"))
		return table.Text(width)
	}
	for width := 20; width <= 80; width++ {
		if got, want := Plain(table(StylerFor(&Styled{}), width)), table(Styler{}, width); got != want {
			t.Errorf("width %d:\n%s\nwant\n%s", width, got, want)
		}
	}
}

func TestOnlyStyledWritersGetMarks(t *testing.T) {
	if got := StylerFor(&strings.Builder{}).Bad("failed"); got != "failed" {
		t.Errorf("plain writer: %q", got)
	}
	if got, want := ANSI(StylerFor(&Styled{}).Wait(" lock wait\n")), " \x1b[35mlock\x1b[0m \x1b[35mwait\x1b[0m\n"; got != want {
		t.Errorf("styled writer: %q, want %q", got, want)
	}
}
