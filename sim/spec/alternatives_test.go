package spec

import (
	"slices"
	"strings"
	"testing"

	"interleave/txnproto"
)

// withoutAlternatives says why simulate sensitivity does not vary these settings unless --vary names them.
var withoutAlternatives = map[string]string{
	"mix read update insert scan classes": "they define the workload, whose share of writes rmw varies",
	"distribution":                        "each one has an analysis of its own, and theta varies the skew",
	"holds start-time":                    "they belong to the SQL scripts, and do not affect performance",
	"shared-cpus":                         "it describes a test bench rather than a deployment; cpus varies how scarce CPUs are",
	"admission-order attempt-timeout":     "they are remedies and causes of overload, and so the subject of an experiment",
	"backoff-factor":                      "backoff and backoff-max vary the same delays",
	"cpu-wakeup":                          "cpu-message varies the CPU time of the same messages",
	"deadline":                            "it defines the metric by which runs are ranked",
	"priority":                            "its values name the classes of one workload",
	"rate":                                "the search over load varies it in an open loop",
	"max-open":                            "it bounds only the backlog of an unstable run, which is not ranked",
	"dedicated-clients":                   "it changes what the weights of the classes mean, and so the work that is compared",
	"per-client":                          "it sets the length of a run",
	"replication initial-leaders":         "they select how Raft is simulated; replicas varies the replication",
	"fault crash failure-detection":       "a fault plan is the subject of an experiment",
}

// alternativeProbes are runs that between them use every setting while it has its default.
var alternativeProbes = []string{
	"protocol=to distribution=zipfian",
	"protocol=to timestamps=oracle page-io=1ms mpl=4 loss=0.01 pipeline=true logic=node",
	"protocol=spanner network=five-regions machines=5",
	"protocol=slog regions=five-regions",
	"protocol=calvin",
	"protocol=silo machines=1 shards=1 replication=none fsync=0s",
	"protocol=si read-path=follower",
	"protocol=postgres sql=tpcb-like",
	"protocol=tidb network=three-zones fault=partition:zone=tokyo-1@1s+1s",
}

func specWith(t *testing.T, settings string) (*Spec, *Run) {
	t.Helper()
	s := New()
	for pair := range strings.FieldsSeq(settings) {
		name, value, _ := strings.Cut(pair, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	return s, &runs[0]
}

func TestEverySettingHasAlternativesOrAReason(t *testing.T) {
	varied := map[string]bool{}
	for _, probe := range alternativeProbes {
		s, r := specWith(t, probe)
		all := s.Alternatives(r)
		if r.Regions != "" { // The setting has alternatives only if it is given.
			others, _ := s.AlternativesTo(r, regionsName, "")
			all = append(all, others...)
		}
		for _, a := range all {
			if name := a.Changes[0].Setting; !varied[name] {
				changed, err := s.Vary(r, a.Changes...)
				varied[name] = err == nil && changed.Identity() != r.Identity()
			}
		}
	}
	exempt := map[string]bool{}
	for settings := range withoutAlternatives {
		for name := range strings.FieldsSeq(settings) {
			exempt[name] = true
		}
	}
	for _, name := range fieldTable.names((*Field).variable) {
		if varied[name] == exempt[name] {
			t.Errorf("%s: has alternatives: %t, is listed in withoutAlternatives: %t; want one of the two (a default of 0 needs usualOr)", name, varied[name], exempt[name])
		}
		delete(exempt, name)
	}
	for name := range exempt {
		t.Errorf("%s is not a setting that can vary", name)
	}
}

func TestAlternativesOfZeros(t *testing.T) {
	for settings, want := range map[string]string{
		"protocol=to":                  "--clock-skew 20ms --timestamps clock",
		"protocol=to timestamps=clock": "--clock-skew 20ms",
		"protocol=spanner":             "--clock-skew 16ms",
		"protocol=to version=0.5.0":    "--cpu-message 5µs",
		"network=five-regions":         "--bandwidth 12500kB",
	} {
		s, r := specWith(t, settings)
		var all []string
		for _, a := range s.Alternatives(r) {
			var flags []string
			for _, c := range a.Changes {
				flags = append(flags, "--"+c.Setting+" "+c.argument())
			}
			all = append(all, strings.Join(flags, " "))
		}
		if !slices.Contains(all, want) {
			t.Errorf("%s: want %s in %q", settings, want, all)
		}
	}
}

func TestSettingsVaryUnderEveryVersion(t *testing.T) {
	for _, name := range []string{"cpu-row", "local-latency", "gc-interval", "log-batch", "innodb.purge-delay"} {
		for _, settings := range []string{"protocol=innodb", "protocol=innodb version=0.6.0"} {
			s, r := specWith(t, settings)
			if !slices.ContainsFunc(s.Alternatives(r), func(a Alternative) bool { return a.Changes[0].Name() == name }) {
				t.Errorf("%s: %s does not vary", settings, name)
			}
		}
	}
}

func TestDesignChoices(t *testing.T) {
	for _, c := range []struct {
		settings string
		change   Change
		want     bool
	}{
		{"protocol=2pl", Change{"param", "2pl.granularity", "table"}, true},
		{"protocol=occ", Change{"param", "2pl.granularity", "table"}, false},
		{"protocol=calvin", Change{"logic", "", "client"}, true},
		{"protocol=calvin logic=client", Change{"logic", "", "node"}, false},
		{"protocol=2pl", Change{"logic", "", "node"}, false},
		{"protocol=spanner", Change{leaderSyncName, "", syncSerial}, true},
		{"protocol=spanner", Change{logWritesName, "", writesBlocking}, true},
		{"protocol=spanner", Change{rpcsInFlightName, "", "2"}, true},
		{"protocol=2pl", Change{logWritesName, "", writesAsync}, false},
		{"protocol=2pl", Change{rpcsInFlightName, "", "0"}, false},
		{"protocol=spanner", Change{"read-path", "", "read-index"}, true},
		{"protocol=2pl", Change{"read-path", "", "read-index"}, false},
		{"protocol=aria", Change{"commit", "", "two-phase"}, true},
		{"protocol=calvin", Change{"commit", "", "two-phase"}, false},
		{"protocol=calvin", Change{fullReplicationName, "", copiesAsync}, true},
		{"protocol=2pl", Change{fullReplicationName, "", copiesAsync}, false},
	} {
		if _, r := specWith(t, c.settings); r.Design().IsAlteredBy(c.change) != c.want {
			t.Errorf("%s: %v is a design choice: want %t", c.settings, c.change, c.want)
		}
	}
	var assumptions []string
	for _, p := range txnproto.AllProtocols() {
		for _, d := range p.Params {
			if r := (Run{Protocol: p.Name}); !r.Design().IsAlteredBy(Change{"param", p.Name + "." + d.Name, d.Default}) {
				assumptions = append(assumptions, p.Name+"."+d.Name)
			}
		}
	}
	if want := []string{"foundationdb.spread-logs", "innodb.purge-delay", "postgres.plan", "postgres.wakeup-time", "spanner.epsilon-ratio", "sqlite.busy-sleep"}; !slices.Equal(assumptions, want) {
		t.Errorf("the parameters %q are assumptions, want %q", assumptions, want)
	}
}
