package result

import (
	"strings"
	"testing"
)

func TestReadJSONLocatesDamage(t *testing.T) {
	const run = "{\"spec\": {\"protocol\": \"2pl\"}, \"digest\": \"ab\",\n\"throughput\": 5,\n\"latency\": {\"count\": 1}\n}"
	// The second run begins on line 5006, far beyond the first read, and is followed by more than one read.
	space := strings.Repeat("    \n", 5000)
	for _, c := range []struct{ from, to, want string }{
		{"5,", "NaN,", "line 5007: invalid JSON"},
		{"1}", "1,}", "line 5008: invalid JSON"},
		{"{\"spec", "// a note\n{\"spec", "line 5006: invalid JSON"},
		{"5,", "5, \"throughput\": 6,", "run 2, throughput: the field is given twice"},
		{"1}", "1, \"count\": 2}", "run 2, latency.count: the field is given twice"},
	} {
		text := "{\"version\": 1, \"runs\": [\n" + run + ",\n" + space + strings.Replace(run, c.from, c.to, 1) + space + "]}"
		if _, err := ReadJSON(strings.NewReader(text)); err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %s", c.to, err, c.want)
		}
	}
}
