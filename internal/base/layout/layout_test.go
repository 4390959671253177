package layout

import (
	"slices"
	"strings"
	"testing"
)

func TestHang(t *testing.T) {
	for _, c := range []struct {
		lead, s string
		want    []string
	}{
		{"ab  ", "one two three", []string{"ab  one two", "    three"}},
		{"→ ", "é é é é é é", []string{"→ é é é é é", "  é"}},
		{"x ", "", []string{"x "}},
		{"長い ", "短い 短い", []string{"長い 短い", "     短い"}},
		{"x ", "a incomprehensible b", []string{"x a", "  incomprehensible", "  b"}},
	} {
		if got := Hang(c.lead, c.s, 11); !slices.Equal(got, c.want) {
			t.Errorf("Hang(%q, %q) = %q, want %q", c.lead, c.s, got, c.want)
		}
	}
}

func TestPad(t *testing.T) {
	for s, want := range map[string]string{"": "   ", "é": "é  ", "abc": "abc", "abcd": "abcd", "短": "短 ", "e\u0301": "e\u0301  "} {
		if got := Pad(s, 3); got != want {
			t.Errorf("Pad(%q, 3) = %q, want %q", s, got, want)
		}
	}
}

func TestText(t *testing.T) {
	var c Columns
	c.Fit("T1", "")
	c.Fit("T2", "r(x)")
	c.Fit("T1", "b")
	var text Text
	text.Line(c.Heads())
	text.Wrap(c.Cell("T1", "b"), "ok")
	text.Wrap(c.Cell("T2", "r(x)"), strings.Repeat("a ", 36))
	want := "T1  T2\nb         ok\n    r(x)  " + strings.Repeat("a ", 34) + "a\n          a\n"
	if got := text.String(); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
