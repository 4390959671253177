package result

import (
	"strings"
	"testing"
)

func TestStoredHistogramsAreChecked(t *testing.T) {
	const valid = `{"runs": [{"spec": {"protocol": "2pl"}, "digest": "d", "classes": [
		{"name": "long", "committed": 3, "unfinished": 0, "latency": {"max_ns": 4}, "latency_histogram": "BQQC"}]}]}` // 3, 3 and 4 ns
	for _, c := range []struct{ from, to, want string }{
		{"", "", ""},
		{"BQQC", "", ""}, // an older result
		{"BQQC", "B?QC", `run 1, latency_histogram of class "long" is damaged: it is not base64`},
		{"BQQC", "BQQ=", "it counts 2 requests: want 3"},
		{`"BQQC"`, "[3]", "latency_histogram: unexpected array"},
		{`"max_ns": 4`, `"max_ns": 3`, "it ends at 4 ns: want at most 3"},
		{`"max_ns": 4`, `"max_ns": 5`, "it ends at 4 ns: want at least 5"},
		{`"unfinished": 0`, `"unfinished": 1`, "unfinished_histogram"},
	} {
		_, err := ReadJSON(strings.NewReader(strings.Replace(valid, c.from, c.to, 1)))
		if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s for %s: got %v, want %q", c.to, c.from, err, c.want)
		}
	}
}
