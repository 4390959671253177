package live

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/cmd/internal/webtext"
	"interleave/experiments/followup"
	"interleave/reports"
	"interleave/reports/analysis/gate"
	"interleave/sim"
	"interleave/sim/spec"
)

const small = "protocol=2pl,occ&distribution=zipfian&theta=0.9&replication=quorum&requests=300&warmup=50ms"

// outcome is what the runs of a link give.
type outcome struct {
	link     string // with the digest of the runs
	sameness Sameness
	exercise *Exercise
}

// simulated has the result of each command so far. Most links differ only in their exercise.
var simulated = map[string]*reports.Result{}

func run(t *testing.T, address string) outcome {
	t.Helper()
	l, err := ParseLink(address)
	if err != nil {
		t.Fatal(err)
	}
	s, runs, err := l.Open()
	if err != nil {
		t.Fatal(err)
	}
	results := make([]*reports.Result, len(runs))
	for i := range runs {
		command := runs[i].Command()
		if simulated[command] == nil {
			if simulated[command], err = sim.Run(t.Context(), runs[i], sim.Options{}); err != nil {
				t.Fatal(err)
			}
		}
		results[i] = simulated[command]
	}
	if results, err = followup.ForBounds(l.Bounds(), runs, results, followup.InProcess(t.Context(), sim.Run)); err != nil {
		t.Fatal(err)
	}
	l.Settings = LinkTo(s).Settings
	return outcome{l.Ran(results).String(), l.Verdict(results), l.Judge(s, results)}
}

func TestLinkRepeatsRuns(t *testing.T) {
	first := run(t, small)
	if first.sameness != Unknown {
		t.Errorf("a link without a digest is called %q", first.sameness)
	}
	again := run(t, "https://example.org/page/#"+first.link)
	if again.sameness != Same || again.link != first.link {
		t.Errorf("opened again, the link is %q\nfirst %s\nthen  %s", again.sameness, first.link, again.link)
	}
	if other := run(t, first.link+"&seed=2"); other.sameness != Different {
		t.Errorf("with another seed the link is %q", other.sameness)
	}
	older := strings.Replace(first.link, "version="+sim.Version, "version=0.1.0", 1) + "&seed=2"
	if other := run(t, older); other.sameness != OtherVersion {
		t.Errorf("of another version the link is %q", other.sameness)
	}
}

// TestLinkKeepsValues: several values stay apart in a link, also where one has commas.
func TestLinkKeepsValues(t *testing.T) {
	s := spec.New()
	for _, set := range []Setting{{"protocol", "2pl"}, {"seed", "1..3"}, {"network", "uniform:1ms,3ms"}, {"network", "lan"}, {"fsync", "uniform:1ms,3ms"}, {"fsync", "2ms"}, {"param", "victim=oldest"}} {
		if err := s.Add(set.Name, set.Value); err != nil {
			t.Fatal(err)
		}
	}
	link, err := ParseLink(LinkTo(s).String())
	if err != nil {
		t.Fatal(err)
	}
	again, err := link.Spec()
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(s.YAML(), again.YAML()); d != "" {
		t.Error(d)
	}
}

// At this skew 2pl aborts four attempts in ten, and occ two in three.
func TestExercise(t *testing.T) {
	c := run(t, small+"&goal=throughput>=1,abort_ratio<0.5&fixed=theta,clients")
	if reached := c.exercise.Runs; reached[0].Verdict != gate.Met || reached[1].Verdict != gate.Missed {
		t.Errorf("the goal is reached by %v, want only 2pl to abort less than half of its attempts", reached)
	}
	if !c.exercise.Solved {
		t.Errorf("not solved: %+v", c.exercise)
	}

	// The link that the page makes of it holds the values that must stay.
	for change, want := range map[string]bool{"theta=0.9": true, "theta=0.90": true, "theta=0.5": false, "theta=0.9&clients=24": true, "theta=0.9&clients=5": false} { // order: each is tried alone
		again := run(t, strings.Replace(c.link, "theta=0.9", change, 1))
		if again.exercise.Solved != want || again.exercise.Code != c.exercise.Code {
			t.Errorf("handed in with %s: %+v", change, again.exercise)
		}
	}
	free := run(t, small+"&goal=throughput>=1&free=protocol,mpl")
	for change, want := range map[string]bool{"theta=0.9": true, "theta=0.9&mpl=4": true, "theta=0.8": false, "theta=0.9&keys=1000000": false} { // order: each is tried alone
		again := run(t, strings.Replace(free.link, "theta=0.9", change, 1))
		if again.exercise.Solved != want || again.exercise.Code != free.exercise.Code {
			t.Errorf("handed in with %s, where only the protocol and mpl are free: %+v", change, again.exercise)
		}
	}
	if other := run(t, strings.ReplaceAll(c.link, "theta=0.9", "theta=0.5")); other.exercise.Code == c.exercise.Code {
		t.Error("an exercise that was changed has the code of the old one")
	}
}

// Messages are free under the defaults of 0.5.0, so a student who selects them solves another exercise.
func TestExerciseCodeDependsOnDefaultCosts(t *testing.T) {
	const exercise = "protocol=2pl&replication=quorum&requests=100&warmup=10ms&distribution=uniform&goal=throughput>=1&free=protocol"
	const released = "c9c2d547" // the code that release 0.5.0 shows

	for field, same := range map[string]bool{"": false, "&version=0.5.0": true, "&defaults=0.5.0": true} { // order: each is tried alone
		if code := run(t, exercise+field).exercise.Code; (code == released) != same {
			t.Errorf("with %q, the code is %s, and that of 0.5.0 is %s", field, code, released)
		}
	}
}

func TestRefusedLinks(t *testing.T) {
	for link, want := range map[string]string{ // order: each is tried alone
		"":           "link: no settings found",
		"theta=high": `(theta)”: "high" is not allowed`,
		"view=schedule&schedule=r1(x)&protocol=2pl":       "pass its text to simulate schedule",
		"view=labs&lab=two-transfers":                     "use simulate lab two-transfers",
		"view=manual&protocol=2pl":                        `view "manual" is not allowed`,
		"protocl=2pl":                                     "protocl",
		"data-dir=x":                                      "link: data-dir names a file",
		"sql=/etc/hostname":                               "sql: /etc/hostname is a file",
		"schema=/etc/hostname":                            "schema: /etc/hostname is a file",
		"workload=sql&workload-param=sql=/etc/hostname":   "/etc/hostname is a file",
		"protocol=2pl&seed=1..51&goal=p99<1s":             "link: the settings expand to 102 runs",
		"protocol=2pl&seed=1..1001":                       "expand to 2002 runs: want at most 2000",
		"protocol=2pl&point=2":                            `point "2" is not allowed`,
		"protocol=2pl&command=fuzz":                       `command "fuzz" is not allowed`,
		"protocol=2pl&budget=40":                          "budget is not allowed with command=run",
		"protocol=2pl&goal=fast":                          `goal: "fast" is not allowed`,
		"protocol=2pl&goal=cpus>1":                        `goal: "cpus>1" is not allowed`,
		"protocol=2pl&goal=throughput>1&fixed=slider":     `fixed: "slider" is not allowed`,
		"protocol=2pl&goal=throughput>1&fixed=slider=1":   `fixed: "slider" is not allowed`,
		"protocol=2pl&goal=throughput>1&fixed=theta=high": `fixed: “Zipfian skew (theta)”: "high" is not allowed`,
		"protocol=2pl&goal=throughput>1&fixed=theta,":     `fixed: "" is not allowed`,
		"protocol=2pl&goal=throughput>1&free=slider":      `free: "slider" is not allowed`,
		"protocol=2pl&task=Win":                           "task, isolation: allowed only in a link with a goal",
		"protocol=2pl&isolation=none":                     "task, isolation: allowed only in a link with a goal",
		"protocol=2pl&goal=p99<1s&isolation=high":         `isolation: "high" is not allowed: want serializable,`,
		"protocol=2pl&fixed=theta":                        "fixed, free: allowed only in a link with a goal",
	} {
		l, err := ParseLink(link)
		if err == nil {
			_, _, err = l.Open()
		}
		if err == nil || !strings.Contains(webtext.Error(err), want) {
			t.Errorf("%s: got %v, want %s", link, err, want)
		}
	}
}
