package spec

import (
	"strings"
	"testing"
)

func TestAGivenSettingSelectsWhatHonoursIt(t *testing.T) {
	const queued = "distribution=uniform classes=a:1;b:1 priority=a=1 "
	for _, c := range []struct{ settings, setting, want string }{
		{"distribution=uniform rate=100 clients=5000", "max-open", "10000"},
		{"distribution=uniform rate=100 clients=8000", "max-open", "16000"},
		{"distribution=uniform rate=100 clients=8000 max-open=10000", "max-open", "10000"},
		{"distribution=uniform rate=100 clients=8000 version=0.11.0", "max-open", "10000"},
		{"keys=10", "distribution", "uniform zipfian"},
		{"theta=0.9", "distribution", "zipfian"},
		{"theta=0.8 workload=bank", "distribution", "zipfian"},
		{"theta=0.9 mix=d", "distribution", "latest"},
		{"theta=0.9 distribution=uniform,zipfian", "distribution", "uniform zipfian"},
		{"theta=0.9 version=0.11.0", "distribution", "uniform zipfian"},
		{"theta=0.9 workload-param=salt=1", "distribution", "scrambled-zipfian"},
		{"workload-param=hot-ops=0.9", "distribution", "hotspot"},
		{"workload-param=hot-ops=0.9 workload-param=every=5", "distribution", "moving-hotspot"},
		{"theta=0.9 clock-skew=1ms", "timestamps", "clock"},
		{"theta=0.9 oracle-service=1ms", "timestamps", "oracle"},
		{"theta=0.9 oracle-service=10µs", "timestamps", "oracle"},
		{"theta=0.9 oracle-service=10µs timestamps=counter", "timestamps", "counter"},
		{"theta=0.9 oracle-service=10µs version=0.12.0 distribution=zipfian", "timestamps", "counter"},
		{"theta=0.9 clock-skew=0s", "timestamps", "counter"},
		{"theta=0.9 param=detect-after=100ms", "param", "2pl.detect=wait\n2pl.detect-after=100ms"},
		{"theta=0.9 param=detect-after=100ms version=0.12.0", "param", "2pl.detect-after=100ms"},
		{"theta=0.9 param=escalate-after=0", "param", "2pl.escalate-after=0"},
		{"theta=0.9 param=detect-after=10ms", "param", "2pl.detect=wait\n2pl.detect-after=10ms"},
		{"theta=0.9 param=detect-after=10ms version=0.11.0 distribution=zipfian", "param", "2pl.detect-after=10ms"},
		{"distribution=uniform,moving-hotspot", "requests", "2000 48000"},
		{"workload-param=every=5", "requests", "2000"},
		{"distribution=moving-hotspot version=0.11.0", "requests", "2000"},
		{queued + "mpl=0,4", "admission-order", "fifo priority"},
		{queued + "rate=100", "admission-order", "priority"},
		{queued + "mpl=4 version=0.11.0", "admission-order", "fifo"},
	} {
		runs, err := givenSpec(t, "protocol=2pl "+c.settings).Expand()
		var got []string
		for i := range runs {
			got = append(got, runs[i].Get(c.setting))
		}
		if err != nil || strings.Join(got, " ") != c.want {
			t.Errorf("%s: %s is %q, %v; want %q", c.settings, c.setting, got, err, c.want)
		}
	}
}

// Neither a link nor the command of a run may omit the usual default where another would take its place.
func TestAValueThatReplacesAnImpliedOneIsStated(t *testing.T) {
	for name, settings := range map[string]string{ // order: the cases are independent
		"distribution":    "theta=0.9 distribution=uniform,zipfian",
		"backoff-max":     "backoff=50ms backoff-max=100ms",
		"admission-order": "classes=a:1;b:1 priority=a=1 mpl=4 admission-order=fifo",
	} {
		s := givenSpec(t, settings)
		runs, err := s.Expand()
		if err != nil {
			t.Fatal(err)
		}
		if command := runs[0].Command(); s.AtDefault(name) || !strings.Contains(command, "--"+name) {
			t.Errorf("%s: at default: %v, command: %s", settings, s.AtDefault(name), command)
		}
	}
}

func TestAVersionSelectsNoFormerModel(t *testing.T) {
	for _, release := range releases {
		runs, err := givenSpec(t, "protocol=postgres distribution=uniform version="+release.version).Expand()
		if err != nil {
			t.Fatal(err)
		}
		if value := runs[0].Param["postgres.wakeup-time"]; value != "" {
			t.Errorf("version %s selects postgres.wakeup-time=%s", release.version, value)
		}
	}
}

func givenSpec(t *testing.T, settings string) *Spec {
	t.Helper()
	s := New()
	for pair := range strings.FieldsSeq(settings) {
		name, value, _ := strings.Cut(pair, "=")
		if err := s.Add(name, value); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func TestDefaultMaxOpenFollowsAddedClients(t *testing.T) {
	for _, c := range []struct{ given, clients, want int }{{10000, 3072, 10000}, {10000, 12288, 24576}, {500, 12288, 500}} {
		r := Run{Clients: 24, MaxOpen: c.given}
		if r.RaiseClients(c.clients); r.Clients != c.clients || r.MaxOpen != c.want {
			t.Errorf("%+v: %d clients and max-open %d", c, r.Clients, r.MaxOpen)
		}
	}
}
