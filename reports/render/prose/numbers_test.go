package prose

import "testing"

func TestFormats(t *testing.T) {
	for _, c := range []struct{ got, want string }{
		{Fraction(0), "0"},
		{Fraction(0.0001), "<0.001"},
		{Fraction(1), "1.000"},
		{Wrap("aa bb cc", 5, "  "), "aa bb\n  cc"},
	} {
		if c.got != c.want {
			t.Errorf("%q, want %q", c.got, c.want)
		}
	}
}
