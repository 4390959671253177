package settings

import (
	"slices"
	"testing"
	"time"
)

func TestValuesAreTyped(t *testing.T) {
	v := Decode(Stored{Measured: true, Spec: []byte(`{"protocol":"occ","theta":0,"clients":8,"rate":1e+06,"logic":"node",
		"pipeline":true,"warmup":"1.5s","extend":"requests","seed":18446744073709551615}`)})
	got := []any{v.Protocol, v.ProtocolLabel, *v.Theta, v.Clients, v.Rate, v.StoredProcedures, v.Pipeline, v.Warmup, v.ExtendsRequests, v.Seed}
	want := []any{"occ", "occ measured", 0.0, 8, 1e6, true, true, 1500 * time.Millisecond, true, Seed(1<<64 - 1)}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestAbsentSettings(t *testing.T) {
	v := Decode(Stored{Spec: []byte(`{"later":1}`), Fixed: map[string]string{"read-path": "read-index"}, Unused: []string{"leader-sync"}})
	for name, want := range map[string]string{"later": "1", "log-batch": "64", "cpu-message": "0s", "read-path": "", "leader-sync": ""} {
		if got := v.Text(name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
	if v.Theta != nil || v.Commit != "default" {
		t.Errorf("theta is %v and commit is %q, want nil and default", v.Theta, v.Commit)
	}
}

func TestConfigurationOmitsOnlyTheSeed(t *testing.T) {
	const start = `simulate run --cpu-op 20µs --invariant 'select '\''a'\'' --seed 1'`
	for _, seed := range []string{"", " --seed 12"} {
		v := Decode(Stored{Command: start + seed + " --check=false"})
		if want := start + " --check=false"; v.Configuration != want {
			t.Errorf("got %q, want %q", v.Configuration, want)
		}
		if v.WasGiven("seed") != (seed != "") || v.Given[1] != (Assignment{"holds", "select 'a' --seed 1"}) {
			t.Errorf("%v gives %q", v.Command, v.Given)
		}
	}
}
