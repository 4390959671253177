package spec

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/reports/result"
	"interleave/txnproto"
)

// dump formats everything about runs that a simulation depends on, which leaves out most of their origins.
func dump(runs ...Run) (text string) {
	for _, r := range runs {
		identity := r.Identity()
		r.origin, r.StarvationRule = origin{}, r.Get(starvationRuleName)
		text += fmt.Sprintf("%s\n%+v\n", identity, r)
	}
	return text
}

func TestGivenSettings(t *testing.T) {
	for _, c := range []struct{ settings, want string }{
		{"protocol=2pl", "protocol"},
		{"protocol=2pl clients=24 max-open=10000 seed=1", "protocol clients max-open seed"},
		{"protocol=2pl param=victim=youngest keys=100000", "protocol param keys"},
		{"protocol=2pl,calvin clients=256", "protocol clients"},
		{"protocol=tapir version=0.13.0", "protocol"},
		{"protocol=2pl version=0.4.0", "protocol"},
		{"protocol=2pl fault=none fault=crash:n1@1s", "protocol fault"},
	} {
		runs, err := givenSpec(t, c.settings).Expand()
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range runs {
			if got := strings.Join(r.Given(), " "); got != c.want {
				t.Errorf("%s: %s gives %q, want %q", c.settings, r.Command(), got, c.want)
			}
		}
	}
}

func TestEverySourceGivesSettings(t *testing.T) {
	const file = "distribution: uniform\nmpl: 0\nrows: [A = 2pl clients=24, B = occ]\nconditional: [protocol=occ => cpus=4]\n"
	s := New()
	if err := s.Load("s.yaml", []byte(file)); err != nil {
		t.Fatal(err)
	}
	if err := s.AddStored("shards", "3"); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	varied, err := s.Vary(&runs[1], Change{Setting: "loss", Value: "0"})
	if err != nil {
		t.Fatal(err)
	}
	changed := runs[1].Clone()
	changed.Jitter = 1
	if err := changed.Set("loss", "0"); err != nil {
		t.Fatal(err)
	}
	for i, r := range append(runs, varied, changed) {
		want := []string{
			"distribution clients mpl shards", "distribution mpl shards cpus",
			"distribution mpl shards loss cpus", "distribution mpl jitter shards loss cpus",
		}[i]
		if got := strings.Join(r.Given(), " "); got != want {
			t.Errorf("%s gives %q, want %q", r.Command(), got, want)
		}
	}
}

// A default that would follow the number of clients holds if it is given, however the run is stored or repeated.
func TestAGivenDefaultDoesNotFollowTheLoad(t *testing.T) {
	const clients = 12288
	for _, c := range []struct{ settings, name, value, following string }{
		{"rate=100", "max-open", "10000", "24576"},
		{"clients=peak extend=both", "warmup", "100ms", "10s"},
		{"clients=peak extend=both", "requests", "2000", "100000"},
	} {
		identities := map[string]bool{}
		for given, want := range map[string]string{"": c.following, c.name + "=" + c.value: c.value} { // order: the cases are independent
			r := mustExpand(t, strings.Fields("protocol=2pl distribution=uniform "+c.settings+" "+given)...)[0]
			identities[r.Identity()] = true
			text, err := json.Marshal(r)
			var decoded Run
			asSpec := New()
			if err != nil || json.Unmarshal(text, &decoded) != nil || asSpec.Load("run.json", text) != nil {
				t.Fatalf("%s cannot be read back: %v", text, err)
			}
			loaded, err := asSpec.Expand()
			if err != nil {
				t.Fatal(err)
			}
			for i, repeated := range []Run{r, decoded, loaded[0], mustExpand(t, parseCommand(t, r.Command())...)[0]} {
				if repeated.Peak {
					repeated = AtLoad(&repeated, clients)
				} else {
					repeated.RaiseClients(clients)
				}
				if got := repeated.Get(c.name); got != want {
					t.Errorf("%s %s, copy %d: %s is %s, want %s", c.settings, given, i, c.name, got, want)
				}
			}
		}
		if len(identities) != 2 {
			t.Errorf("%s: giving %s does not change the identity", c.settings, c.name)
		}
	}
}

func TestIdentityIgnoresAGivenDefaultThatChangesNothing(t *testing.T) {
	const want = "simulate run --protocol 2pl --distribution uniform --clients 30 --rate 100 --log-writes blocking --local-latency 0s " +
		"--cpu-op 'exp:10µs' --cpu-message '5µs' --cpu-apply '3µs' --stopping-rule v2 --starvation-rule overtaken --extend both"
	for _, given := range []string{"", "max-open=10000 shards=3"} {
		r := mustExpand(t, strings.Fields("protocol=2pl distribution=uniform clients=30 rate=100 "+given)...)[0]
		if got := r.Identity(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestAStoredLimitOfOpenRequestsFollowedTheClients(t *testing.T) {
	const stored = `{"protocol":"2pl","workload":"ycsb","clients":24,"rate":100,"add-clients":true,"max-open":10000}`
	for version, want := range map[string]bool{"0.12.0": false, "0.13.0": true} { // order: the cases are independent
		r, err := StoredRun([]byte(stored), version)
		if err != nil || slices.Contains(r.Given(), maxOpenName) != want {
			t.Errorf("version %s: given %v, %v", version, r.Given(), err)
		}
	}
}

func TestADefaultThatIsSetOnARunHolds(t *testing.T) {
	r := mustExpand(t, "protocol=2pl", "distribution=uniform", "rate=100")[0]
	for _, s := range [][2]string{{"max-open", "10000"}, {"clients", "24"}, {"starvation-rule", "overtaken"}, {"starvation-after", "1s"}} {
		if err := r.Set(s[0], s[1]); err != nil {
			t.Fatal(err)
		}
	}
	if rule := r.Get(starvationRuleName); r.AddsClients() || rule != "overtaken" {
		t.Errorf("adds clients: %v, rule: %s", r.AddsClients(), rule)
	}
	if r.RaiseClients(12288); r.MaxOpen != 10000 {
		t.Errorf("max-open is %d", r.MaxOpen)
	}
}

func TestAtDefaultOnlyIfTheRunsAreTheSame(t *testing.T) {
	for _, c := range []struct {
		settings, name string
		want           bool
	}{
		{"clients=24", "clients", true},
		{"clients=24 rate=100", "clients", false},
		{"max-open=10000 rate=100", "max-open", false},
		{"max-open=10000 rate=100 clients=30", "max-open", true},
		{"clock-skew=0s protocol=tapir", "clock-skew", false},
		{"starvation-rule=overtaken starvation-after=1s", "starvation-rule", false},
		{"run-length=single seed=1..3", "run-length", false},
	} {
		if got := givenSpec(t, c.settings).AtDefault(c.name); got != c.want {
			t.Errorf("%s: %s is at its default: %v", c.settings, c.name, got)
		}
	}
}

// At a peak of few clients, the default warm-up is the same as the given one.
func TestAStoredPeakKeepsAGivenWarmup(t *testing.T) {
	for _, given := range []string{"extend=both", "warmup=100ms"} {
		asked := mustExpand(t, "protocol=2pl", "distribution=uniform", "clients=peak", "extend=both", given)[0]
		text, _ := json.Marshal(AtLoad(&asked, 8))
		stored, err := StoredRun(text, currentRelease())
		if back := AtPeak(&stored, &result.Peak{Command: asked.Command()}); err != nil || back.Identity() != asked.Identity() {
			t.Errorf("got %s, %v; want %s", back.Identity(), err, asked.Identity())
		}
	}
}

func TestHelpNamesTheDefaultsOfProtocols(t *testing.T) {
	for _, p := range txnproto.AllProtocols() {
		r := mustExpand(t, "protocol="+p.Name, "distribution=uniform")[0]
		for i := range fieldTable {
			f := &fieldTable[i]
			if f.Outside || f.shorthand || f.Default == "" || f.Name == "protocol" || f.get(&r) == f.Default {
				continue
			}
			want := p.Name
			if isFixed(&r, f.Name) {
				want = "fix it"
			} else if slices.Contains(machinery, f.Name) {
				want = "compared with"
			}
			if !strings.Contains(f.Help, want) {
				t.Errorf("%s has %s %s, but the help lacks %q: %s", p.Name, f.Name, f.get(&r), want, f.Help)
			}
		}
	}
}

func TestAnyGivenNumberOfClientsCanBeAMinimum(t *testing.T) {
	for _, r := range mustExpand(t, "protocol=2pl", "distribution=uniform", "rate=100", "clients=24,30", "add-clients=true") {
		data, err := json.Marshal(r)
		var read Run
		if err != nil || json.Unmarshal(data, &read) != nil {
			t.Fatal(err, string(data))
		}
		if !r.AddsClients() || !read.AddsClients() || read.Identity() != r.Identity() {
			t.Errorf("%s adds clients: %v, and after reading its JSON: %v", r.Command(), r.AddsClients(), read.AddsClients())
		}
		if r.RaiseClients(96); r.AddsClients() {
			t.Errorf("%s still adds clients", r.Command())
		}
	}
}
