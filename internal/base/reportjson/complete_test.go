package reportjson

import (
	"encoding/json"
	"strings"
	"testing"
)

type (
	percentiles struct {
		P99 int `json:"p99"`
	}
	stored struct {
		percentiles
		Total   percentiles            `json:"total"`
		Peak    *percentiles           `json:"peak"`
		Classes []percentiles          `json:"classes"`
		Zones   map[string]percentiles `json:"zones,omitempty"`
		Spec    json.RawMessage        `json:"spec,omitzero"`
		Added   int                    `json:"added" former:"absent"`
		Hidden  int                    `json:"-"`
	}
)

func TestCheckComplete(t *testing.T) {
	const whole = `{"p99": 1, "total": {"p99": 2}, "peak": {"p99": 3}, "classes": [{"p99": 4}, {"p99": 5}], "zones": {"a": {"p99": 6}}, ` +
		`"spec": {"p": [{}]}, "added": 7, "unknown": [{}]}`
	for removed, want := range map[string]string{
		`"p99": 1, `: "p99", `"p99": 2`: "total.p99", `"total": {"p99": 2}, `: "total", `"p99": 3`: "peak.p99",
		`"p99": 5`: "classes.1.p99", `"p99": 6`: "zones.a.p99",
		"": "", `"peak": {"p99": 3}, `: "", `"zones": {"a": {"p99": 6}}, `: "", `"spec": {"p": [{}]}, `: "", `"added": 7, `: "",
	} {
		err := CheckComplete([]byte(strings.Replace(whole, removed, "", 1)), &stored{})
		if (err == nil) != (want == "") || err != nil && !strings.HasPrefix(err.Error(), want+": the field is missing") {
			t.Errorf("without %s: got %v, want the missing field %q", removed, err, want)
		}
	}
}
