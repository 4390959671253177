package sqltext

import "testing"

func TestPlain(t *testing.T) {
	const literals = "'“a” − b\u00a0' \"’\" $$‘$$ l’an /* ‘ */ -- ‘"
	for text, want := range map[string]string{
		"select\u00a0−1, “N”":          `select -1, "N"`,
		"‘O’Neil – a;b’, ‘O'Neil’, ‘’": "'O’Neil – a;b', 'O''Neil', ''",
		"5−−3":   "5- -3",
		literals: literals,
	} {
		if got := Plain(text); got != want {
			t.Errorf("%q gives %q, want %q", text, got, want)
		}
	}
}
