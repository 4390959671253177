package result

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestReadJSONLocatesDamage(t *testing.T) {
	const run = "{\"spec\": {\"protocol\": \"2pl\"}, \"digest\": \"ab\",\n\"abort_ratio\": 5,\n\"latency\": {\"count\": 1}\n}"
	// The second run begins on line 5006, far beyond the first read, and is followed by more than one read.
	space := strings.Repeat("    \n", 5000)
	for _, c := range []struct{ from, to, want string }{
		{"5,", "NaN,", "line 5007: invalid JSON"},
		{"1}", "1,}", "line 5008: invalid JSON"},
		{"{\"spec", "// a note\n{\"spec", "line 5006: invalid JSON"},
		{"5,", "5, \"abort_ratio\": 6,", "run 2, abort_ratio: the field is given twice"},
		{"1}", "1, \"count\": 2}", "run 2, latency.count: the field is given twice"},
		{"5,", "null,", "run 2, abort_ratio: unexpected null: want a number"},
		{"1}", "null}", "run 2, latency.count: unexpected null: want a whole number"},
		{"5,", `5, "confidence": {"throughput": {"mean": null}},`, "run 2, confidence.throughput.mean: unexpected null"},
		{"5,", `5, "breakdown": {"backoff_ns": null},`, "run 2, breakdown.backoff_ns: unexpected null"},
		{"\n}", `}], "runs": [` + run, "runs: the field is given twice"},
	} {
		text := "{\"version\": 1, \"runs\": [\n" + run + ",\n" + space + strings.Replace(run, c.from, c.to, 1) + space + "]}"
		if _, err := ReadJSON(strings.NewReader(text)); err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %s", c.to, err, c.want)
		}
	}
}

// A metric that a tool has removed would be 0, and so meet any upper bound.
func TestReadJSONRefusesARunWithoutOneOfItsMetrics(t *testing.T) {
	whole, err := json.Marshal(Result{Spec: []byte(`{"seed":1}`), Digest: "ab", Verdict: VerdictOK, Committed: 9, Throughput: 3})
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"", "throughput", "committed", "verdict", "abort_ratio", "latency", "latency.p99_ns", "confidence.throughput.mean"} {
		var run map[string]any
		if err := json.Unmarshal(whole, &run); err != nil {
			t.Fatal(err)
		}
		object, path := run, strings.Split(name, ".")
		for _, outer := range path[:len(path)-1] {
			object = object[outer].(map[string]any)
		}
		delete(object, path[len(path)-1])
		text, _ := json.Marshal(map[string]any{"runs": []any{run}})
		_, err := ReadJSON(strings.NewReader(string(text)))
		if (err == nil) != (name == "") || err != nil && !strings.HasPrefix(err.Error(), "run 1, "+name+": the field is missing") {
			t.Errorf("without %q: %v", name, err)
		}
	}
}
