package sqltext

import (
	"slices"
	"testing"
)

func TestSplitDetectsSyntax(t *testing.T) {
	for text, want := range map[string][]string{
		`a 'it\'s; b'; c`:                       {`a 'it\'s; b'`, "c"},
		`a 'c:\'; b 'd:\'`:                      {`a 'c:\'`, `b 'd:\'`},
		"a `;` 'c:\\'; b":                       {"a `;` 'c:\\'", "b"},
		"# it's;\na; # b;\nc":                   {"a", "c"},
		"a #> b; c":                             {"a #> b", "c"},
		"/*M!999999\\- x */ /*!40101 a */; b":   {"/*!40101 a */", "b"},
		"`a` /* /* */; b":                       {"`a` /* /* */", "b"},
		"a /* /* */ ; */; $$ # ; $$":            {"a /* /* */ ; */", "$$ # ; $$"},
		"copy t from stdin;\n#`\\'\n\\.\n$$;$$": {"copy t from stdin;\n#`\\'\n\\.", "$$;$$"},
	} {
		parts, err := Split(text, 1, nil)
		var got []string
		for _, p := range parts {
			got = append(got, p.Text)
		}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("%q: got %q, %v, want %q", text, got, err, want)
		}
	}
}
