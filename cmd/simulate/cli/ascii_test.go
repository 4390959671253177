package cli

import (
	"io"
	"strings"
	"testing"
)

// escapeJSON prints text a byte at a time, which splits every character other than ASCII.
func escapeJSON(text string) string {
	var out strings.Builder
	_ = (&environment{out: &out}).printJSON(func(w io.Writer) error {
		for i := range len(text) {
			_, _ = w.Write([]byte{text[i]})
		}
		return nil
	})
	return out.String()
}

func TestEscapeJSON(t *testing.T) {
	for text, want := range map[string]string{`"5µs ≥ 𝄞"`: `"5\u00b5s \u2265 \ud834\udd1e"`, "\"\xe2\x89\"": `"\ufffd\ufffd"`} {
		if got := escapeJSON(text); got != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}
