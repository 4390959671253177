package spec

import (
	"errors"
	"slices"
	"strings"
	"testing"
)

func TestDefaultsOfAComparison(t *testing.T) {
	for _, c := range []struct{ settings, setting, want string }{
		{"protocol=2pl", "log-writes", "blocking"},
		{"protocol=2pl,postgres", "log-writes", "async async"},
		{"protocol=2pl,postgres log-writes=blocking", "log-writes", "blocking blocking"},
		{"protocol=2pl,postgres version=0.11.0", "log-writes", "blocking async"},
		{"protocol=calvin,spanner,foundationdb", "leader-sync", "parallel parallel serial"}, // the last has logs of its own
		{"protocol=calvin,spanner version=0.11.0", "leader-sync", "serial parallel"},
		{"protocol=2pl,calvin", "logic", "client node"},
		{"protocol=2pl network=lan,three-zones,five-regions,eight-regions", "machines", "3 3 5 8"},
		{"protocol=2pl network=five-regions version=0.11.0", "machines", "3"},
		{"protocol=spanner,detock network=five-regions", "shards", "5 5"},
		{"protocol=spanner,detock network=five-regions nodes=5 version=0.11.0", "shards", "3"},
		{"protocol=2pl,calvin network=rtt:a=0.1/60;b=60/0.1 full-replication=async", "shards", "4 4"},
		{"protocol=2pl,calvin network=five-regions", "shards", "3 3"},
		{"protocol=2pl,calvin write-path=immediate,buffered", "protocol", "2pl calvin 2pl"},
	} {
		s := regionalSpec(t, "distribution=uniform "+c.settings)
		runs, err := s.Expand()
		if err != nil {
			t.Fatalf("%s: %v", c.settings, err)
		}
		var got []string
		for i := range runs {
			got = append(got, runs[i].Get(c.setting))
			if same, err := s.Vary(&runs[i]); err != nil || same.Identity() != runs[i].Identity() {
				t.Errorf("%s: a search turns %s into %s (%v)", c.settings, runs[i].Command(), same.Command(), err)
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: %s is %v, want %s", c.settings, c.setting, got, c.want)
		}
	}
}

func TestNamedRowsHaveEqualLogs(t *testing.T) {
	s := regionalSpec(t, "distribution=uniform protocol=2pl,postgres")
	for _, row := range []string{"A = 2pl pipeline=true", "B = postgres"} {
		if err := s.Add("rows", row); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil || len(runs) != 2 || runs[0].LogWrites != writesAsync || runs[1].LogWrites != writesAsync {
		t.Errorf("got %s (%v)", rows(runs, "protocol", "log-writes"), err)
	}
}

func TestNamedProtocolIsNeverSkipped(t *testing.T) {
	for _, settings := range []string{"protocol=2pl,calvin write-path=buffered", "protocol=spanner,detock network=five-regions shards=3"} {
		if _, err := regionalSpec(t, settings).Expand(); err == nil {
			t.Errorf("%s is accepted", settings)
		}
	}
	mustExpand(t, "protocol=all", "write-path=buffered")
}

func TestCopyNamesNoSkippedProtocol(t *testing.T) {
	for file, want := range map[string]string{
		"protocol: all": "all", "protocol: [2pl, si]": "si", "protocol: [mv2pl, si]": "mv2pl,si", "ops: 2": "si",
		"protocol: [2pl, si]\nversion: 0.11.0": "2pl,si",
	} {
		s, printed := New(), New()
		if err := errors.Join(s.Load("s.yaml", []byte(file)), s.Set("read-path", "follower")); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(s.ProtocolsOfCopy(), ","); got != want {
			t.Errorf("%q: a copy has the protocols %s, want %s", file, got, want)
		}
		runs, _ := s.Expand()
		err := printed.Load("printed.yaml", []byte(s.YAML()))
		if same, refusal := printed.Expand(); err != nil || refusal != nil || len(same) != len(runs) {
			t.Errorf("%q: the printed spec has %d of %d runs: %v, %v", file, len(same), len(runs), err, refusal)
		}
	}
}

func TestAlternativesWeakenNoGuarantee(t *testing.T) {
	s := regionalSpec(t, "protocol=mv2pl distribution=uniform")
	runs, _ := s.Expand()
	for _, a := range s.Alternatives(&runs[0]) {
		if r, err := s.Vary(&runs[0], a.Changes...); err == nil && (r.Design().MaxStaleness() > 0 || r.Geography().ReplicasOfShard() < 3) {
			t.Errorf("%v weakens a guarantee", a.Changes)
		}
	}
	named, _ := s.AlternativesTo(&runs[0], "read-path", "")
	if !slices.ContainsFunc(named, func(a Alternative) bool { return a.Changes[0].Value == "follower" }) {
		t.Errorf("the named setting has only %v", named)
	}
}

func TestDefaultWaitClauseSuitsEveryProtocol(t *testing.T) {
	for settings, want := range map[string]string{ // order: the cases are independent
		"protocol=2pl,postgres": "", "protocol=2pl,occ": "block", "protocol=occ": "block", "protocol=all": "block",
		"protocol=2pl,occ version=0.11.0": "", "protocol=2pl,occ workload-param=wait=nowait": "nowait",
	} {
		runs, err := regionalSpec(t, "workload=queue "+settings).Expand()
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range runs {
			if got := r.WorkloadParam["wait"]; got != want {
				t.Errorf("%s: %s has wait=%s, want %q", settings, r.Protocol, got, want)
			}
		}
	}
}

func TestTitlesOmitTheLogOfARival(t *testing.T) {
	for settings, want := range map[string]string{ // order: the cases are independent
		"protocol=2pl,spanner,foundationdb":                "2pl,spanner,foundationdb",
		"protocol=2pl,spanner leader-sync=serial,parallel": "2pl leader-sync=serial,spanner leader-sync=serial,2pl leader-sync=parallel,spanner leader-sync=parallel",
	} {
		runs, err := regionalSpec(t, settings).ExpandUncontended()
		if got := strings.Join(Titles(runs), ","); err != nil || got != want {
			t.Errorf("%s: titles %s (%v), want %s", settings, got, err, want)
		}
	}
}
