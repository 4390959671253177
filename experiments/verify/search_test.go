package verify

import (
	"strings"
	"testing"
)

func TestReportsOfTwoBuildsDifferOnlyInAddedFieldsAndWording(t *testing.T) {
	const stored = `{"best": [{"status": "improved", "command": "a", "value": {"mean": 1}}], "leads": [{"mean": 3}]}`
	for _, c := range []struct {
		old, now string
		same     bool
	}{
		{`"best"`, `"new": 1, "best"`, true},
		{`"a"`, `"b"`, true},
		{`"mean": 1`, `"mean": 1.0000000000000002`, true},
		{`"mean": 1`, `"mean": 1.00000001`, false},
		{`improved`, `not-significant`, false},
		{`"best": [`, `"best": [{}, `, false},
		{`"best"`, `"other"`, false},
		{`{"mean": 3}`, ``, false},
	} {
		if same := sameReport(stored, strings.Replace(stored, c.old, c.now, 1)); same != c.same {
			t.Errorf("%+v: got %v", c, same)
		}
	}
}
