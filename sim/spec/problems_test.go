package spec

import (
	"regexp"
	"strings"
	"testing"
)

func TestAllErrorsOfAFileAtOnce(t *testing.T) {
	position := regexp.MustCompile(`(?m)^a.yaml:(\d+):.*$`)
	for text, want := range map[string]string{ // order: independent cases
		"clients: abc\nprotocol: 2pl\nthetta: 0.9\nshards: -1\n":                        "1 3 4",
		"thetta: 0.9\nversion: 99.0.0\n":                                                "2", // A newer release may have the setting.
		"a1: 1\na2: 1\na3: 1\na4: 1\na5: 1\na6: 1\na7: 1\na8: 1\na9: 1\nb1: 1\nb2: 1\n": "1 2 3 4 5 6 7 8 9 10",
	} {
		err := New().Load("a.yaml", []byte(text))
		if err == nil || strings.ReplaceAll(position.ReplaceAllString(err.Error(), "$1"), "\n", " ") != want {
			t.Errorf("%q: want errors in the lines %s, got %v", text, want, err)
		}
	}
}
