package svgtext

import (
	"strings"
	"testing"

	"interleave/reports/render/draw"
)

func TestWrap(t *testing.T) {
	for text, want := range map[string]string{
		"ops 4":                    "ops 4",
		"ops 4, mpl 32":            "ops 4,|mpl 32",
		"network a/very/long/path": "network|a/very/lon|g/path",
	} {
		if got := strings.Join(Wrap(text, draw.TextWidth("0123456789")+1), "|"); got != want {
			t.Errorf("%q is wrapped as %q, want %q", text, got, want)
		}
	}
}
