package settings

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/rng"
)

func TestValuesAreTyped(t *testing.T) {
	v := Decode(Stored{Measured: true, Spec: ParseSpec([]byte(`{"protocol":"occ","theta":0,"clients":8,"rate":1e+06,"logic":"node",
		"pipeline":true,"warmup":"1.5s","extend":"requests","seed":18446744073709551615}`))})
	got := []any{v.Protocol, v.ProtocolLabel, v.WorkloadParam["theta"], v.Clients, v.Rate, v.StoredProcedures(), v.Pipeline, v.Warmup, v.ExtendsRequests(), v.Seed}
	want := []any{"occ", "occ measured", "0", 8, 1e6, true, true, 1500 * time.Millisecond, true, rng.Seed(1<<64 - 1)}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestAbsentSettings(t *testing.T) {
	v := Decode(Stored{
		Spec:  ParseSpec([]byte(`{"later":1,"clients":"a later syntax"}`)),
		Fixed: map[string]string{"read-path": "read-index"}, Record: Record{Unused: []string{"log-writes"}},
	})
	for name, want := range map[string]string{"later": "1", "log-batch": "64", "max-open": "10000", "cpu-message": "0s", "read-path": "", "log-writes": ""} {
		if got := v.Text(name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
	got := []any{v.Commit, v.ReadPath, v.LogWrites, v.Clients, v.Ignores("log-writes"), v.Ignores("read-path")}
	if want := []any{"default", "read-index", "", 0, true, false}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestMalformedSpecStatesNothing(t *testing.T) {
	for _, text := range []string{"", "null", `["a"]`, `{"a":`, "{}"} {
		if names := Decode(Stored{Spec: ParseSpec([]byte(text))}).Names(); names != nil {
			t.Errorf("%s states %q", text, names)
		}
	}
}
