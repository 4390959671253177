package spec

import (
	"slices"
	"strings"
	"testing"
)

// migrated returns the commands of a stored spec without their common prefix, and its notes. It requires that the printed spec
// has the same runs.
func migrated(t *testing.T, text string) (commands []string, notes string) {
	t.Helper()
	for pass := range 2 {
		s := New()
		if err := s.Load("s.yaml", []byte(text)); err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		runs, err := s.Expand()
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		var got []string
		for i := range runs {
			got = append(got, strings.Replace(strings.TrimPrefix(runs[i].Command(), "simulate run --protocol "), " --distribution uniform", "", 1))
		}
		if pass == 0 {
			commands, notes = got, strings.Join(s.Notes(), "\n")
		} else if !slices.Equal(got, commands) {
			t.Errorf("the printed spec has the runs %q, want %q", got, commands)
		}
		text = s.YAML()
	}
	return commands, notes
}

const formerRulesNote = "ignoring former rules, so results may differ from those of earlier versions: "

func TestFormerRulesAreDroppedWithOneNote(t *testing.T) {
	const uniform, moving = "protocol: 2pl\ndistribution: uniform\n", "protocol: 2pl\ndistribution: moving-hotspot\nrequests: 500\n"
	for _, c := range []struct{ current, former, want string }{
		{uniform, "stopping-rule: v1\ncollapse-guard: always", "stopping-rule=v1 collapse-guard=always"},
		{uniform, "collapse-guard: auto", "collapse-guard=auto"},
		{uniform, "stopping-rule: v2", ""},
		{uniform, "version: 0.8.0", "starvation-rule=late stopping-rule=v1"},
		{uniform, "version: 0.8.0\nstopping-rule: v2\nhot-set: per-client", "hot-set=per-client starvation-rule=late"},
		{uniform + "starvation-rule: late\nrequests: 50\nwarmup: 0s\n", "version: 0.8.0", ""},
		{uniform, "version: 0.10.0", ""},
		{moving, "version: 0.10.0", "hot-set=per-client"},
		{moving, "version: 0.10.0\nhot-set: shared", ""},
		{moving + "clients: [2, 4]\n", "hot-set: [shared, per-client]\ntogether: [hot-set, clients]\nx: hot-set", "hot-set=per-client"},
		{moving, "rows: [Old = 2pl hot-set=per-client]", "hot-set=per-client"},
		{moving, "conditional: [protocol=2pl => hot-set=per-client]", "hot-set=per-client"},
		{"protocol: postgres\ndistribution: uniform\n", "version: 0.9.0", "postgres.wakeup-time=0s"},
		{"protocol: postgres\ndistribution: uniform\nparam: {wakeup-time: 0s}\n", "version: 0.9.0", ""},
	} {
		want, _ := migrated(t, c.current)
		got, notes := migrated(t, c.current+c.former)
		if !slices.Equal(got, want) || strings.TrimPrefix(notes, formerRulesNote) != c.want {
			t.Errorf("%s: runs %q and notes %q, want %q and %q", c.former, got, notes, want, c.want)
		}
	}
}

func TestOnlyStoredTextMayHaveRemovedSettings(t *testing.T) {
	for _, pair := range [][2]string{
		{"stopping-rule", "v1"},
		{"collapse-guard", "always"},
		{"hot-set", "per-client"},
		{"param", "calvin.commit=two-phase"},
		{"conditional", "stopping-rule=v1 => clients=4"},
	} {
		for _, stored := range []bool{false, true} {
			s := New()
			firstRun(t, s, "protocol=calvin logic=client")
			add := s.Add
			if stored {
				add = s.AddStored
			}
			err := add(pair[0], pair[1])
			if err == nil {
				_, err = s.Expand()
			}
			if (err == nil) != stored {
				t.Errorf("%s, stored %t: %v", pair, stored, err)
			}
		}
	}
}

func TestCalvinCommitBecomesTheSetting(t *testing.T) {
	const calvin, twoPhase = "calvin --logic client", "calvin --logic client --commit two-phase"
	for text, want := range map[string][]string{
		"protocol: calvin\nparam: {calvin.commit: two-phase}":                   {twoPhase},
		"protocol: calvin\nparam: {commit: [default, two-phase]}":               {calvin, twoPhase},
		"protocol: calvin\nparam: {commit: two-phase}\ncommit: default":         {twoPhase},
		"protocol: calvin\nparam: {commit: default}\ncommit: two-phase":         {twoPhase},
		"protocol: [calvin, 2pl]\nparam: {calvin.commit: two-phase}":            {twoPhase, "2pl --log-writes async"},
		"protocol: 2pl\nparam: {calvin.commit: two-phase}":                      {"2pl"},
		"protocol: [calvin, 2pl]\nparam: {calvin.commit: [default, two-phase]}": {calvin, "2pl --log-writes async", twoPhase, "2pl --log-writes async --commit two-phase"},
	} {
		if got, _ := migrated(t, "distribution: uniform\nlogic: client\n"+text); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

// Each stored spec is one that release 0.11.0 accepts.
func TestStoredSpecsKeepTheirExperiments(t *testing.T) {
	const calvin, both = "protocol: calvin\nlogic: client\n", "protocol: [calvin, 2pl]\nlogic: client\n"
	for _, c := range []struct{ common, stored, current string }{
		{both, "conditional: [stopping-rule=v1 => clients=4]", ""},
		{both, "conditional: [stopping-rule=v2 => clients=4]", ""},
		{both, "conditional: [stopping-rule= => clients=4]", "clients: 4"},
		{both, "conditional: [stopping-rule=v1 => clients=4]\nstopping-rule: v1", "clients: 4"},
		{both, "collapse-guard: always\nconditional: [collapse-guard=always protocol=2pl => clients=4]", "conditional: [protocol=2pl => clients=4]"},
		{both, "hot-set: [per-client, shared]\nconditional: [hot-set=shared => clients=4, hot-set=per-client => clients=2]", "clients: 4"},
		{both, "conditional: [\"stopping-rule= => think='2 ms'\"]", "think: 2ms"},
		{calvin, "conditional: [protocol=calvin => param.calvin.commit=two-phase]", "commit: two-phase"},
		{calvin, "conditional: [protocol=calvin => param.calvin.commit=two-phase]\ncommit: default", "commit: two-phase"},
		{calvin, "conditional: [protocol=calvin => param.calvin.commit=two-phase]\nparam: {calvin.commit: default}", ""},
		{both, "conditional: [protocol=2pl => param.calvin.commit=two-phase]", ""},
		{
			both + "clients: [2, 4]\n", "conditional: [clients=2 => param.commit=two-phase think=1ms]",
			"conditional: [clients=2 => think=1ms, clients=2 protocol=calvin => commit=two-phase]",
		},
		{calvin, "param: {calvin.commit: two-phase}\nconditional: [param.calvin.commit=two-phase => clients=4]", "commit: two-phase\nclients: 4"},
		{
			calvin, "param: {calvin.commit: [default, two-phase]}\nconditional: [param.calvin.commit=two-phase => clients=4]",
			"commit: [default, two-phase]\nconditional: [commit=two-phase => clients=4]",
		},
		{calvin, "rows: [A = calvin calvin.commit=two-phase]", "commit: two-phase"},
		{both, "machines: [4, 5]\nconditional: [machines=4 => clients=3]", "nodes: [4, 5]\nconditional: [nodes=4 => clients=3]"},
		{"protocol: 2pl\nsql: tpcb-like\n", "holds: select true", "invariant: select true"},
	} {
		if !strings.Contains(c.common, "sql") {
			c.common += "distribution: moving-hotspot\n"
		}
		want, _ := migrated(t, c.common+c.current)
		if got, _ := migrated(t, c.common+c.stored); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", c.stored, got, want)
		}
	}
}

func TestAVersionDoesNotChooseItsLocalLatency(t *testing.T) {
	for settings, want := range map[string]bool{"version=0.6.0": false, "version=0.6.0 local-latency=1us": true, "local-latency=1us": true} {
		if r := firstRun(t, New(), settings); !r.Changes(localLatencyName) || Chooses(&r, localLatencyName) != want {
			t.Errorf("%s: changed %t and chosen %t, want true and %t", settings, r.Changes(localLatencyName), Chooses(&r, localLatencyName), want)
		}
	}
}

func TestIgnoredPageWritesStillOpen(t *testing.T) {
	for text, want := range map[string]string{
		"protocol: cockroach\npage-writes: commit":                 "cockroach",
		"protocol: [2pl, cockroach]\npage-writes: commit":          "2pl+force cockroach",
		"protocol: [2pl, cockroach]\npage-writes: [later, commit]": "2pl cockroach 2pl+force",
	} {
		commands, notes := migrated(t, "version: 0.4.0\ndistribution: uniform\npage-io: 1ms\n"+text)
		for i, command := range commands {
			commands[i] = strings.Fields(command)[0]
			if strings.Contains(command, "--page-writes commit") {
				commands[i] += "+force"
			}
		}
		if got := strings.Join(commands, " "); got != want || !strings.Contains(notes, "protocol cockroach") {
			t.Errorf("%s: runs %s and notes %q, want %s and a note", text, got, notes, want)
		}
	}
}

func TestStoredRunWithRemovedSettings(t *testing.T) {
	const settings = `{"protocol":"calvin","param":{"calvin.commit":"two-phase"},"distribution":"moving-hotspot","hot-set":"per-client",` +
		`"extend":"both","stopping-rule":"v1","collapse-guard":"always"}`
	r, err := StoredRun([]byte(settings), "0.11.0")
	if err != nil || r.Commit != "two-phase" || r.Validate() != nil {
		t.Errorf("%s: %v, %v", r.Command(), err, r.Validate())
	}
	for version, want := range map[string]int{"0.7.0": 3, "0.8.0": 2, "0.10.0": 1, "0.11.0": 0, "9.0.0": 0} {
		if got := RetiredSettings(&r, version); len(got) != want {
			t.Errorf("%s: %v, want %d settings", version, got, want)
		}
	}
	const command = "simulate run --protocol calvin --param calvin.commit=two-phase --param calvin.epoch=3ms --stopping-rule v1 --seed 2"
	if got, want := CurrentCommand(command), "simulate run --protocol calvin --param calvin.epoch=3ms --seed 2 --commit two-phase"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestExperimentKey(t *testing.T) {
	key := func(settings string) string {
		r := firstRun(t, New(), settings)
		return r.ExperimentKey()
	}
	for _, c := range []struct {
		a, b string
		same bool
	}{
		{"protocol=postgres", "protocol=postgres param=wakeup-time=0s starvation-rule=late extend=none", true},
		{"clients=400 seed=1..3", "clients=400 shorten=false", true},
		{"protocol=2pl", "protocol=2pl param=victim=youngest", true},
		{"protocol=postgres", "protocol=postgres param=wakeup-time=1ms", false},
		{"protocol=2pl", "protocol=2pl requests=500", false},
		{"protocol=2pl", "protocol=2pl seed=2", false},
	} {
		if a, b := key(c.a), key(c.b); (a == b) != c.same {
			t.Errorf("%s and %s: want equal keys: %t", a, b, c.same)
		}
	}
}

// The names of stored runs are hashes of their identities.
func TestIdentityKeepsRetiredSettings(t *testing.T) {
	r := firstRun(t, New(), "protocol=2pl distribution=moving-hotspot mpl=4 jitter=0.2 seed=2..4")
	for _, want := range []string{" --mpl 4 --hot-set shared --jitter 0.2 ", " --run-length pooled --stopping-rule v2 --seed 2 "} {
		if !strings.Contains(r.Identity(), want) {
			t.Errorf("%s lacks%s", r.Identity(), want)
		}
	}
}
