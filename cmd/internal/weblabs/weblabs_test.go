package weblabs

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webcluster"
	"interleave/cmd/internal/weblink"
	"interleave/course/labs"
	"interleave/course/labs/labreport"
	_ "interleave/txnproto/protocols"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func mustRun(t *testing.T, name string) *Result {
	return must(run(t.Context(), RunParams{Lab: name}, func(float64) {}))
}

func TestStart(t *testing.T) {
	start := must(Start(t.Context()))
	encoded := string(must(webapi.Marshal(start)))
	var names []string
	for _, lab := range start.Labs {
		names = append(names, lab.Name)
		if lab.Setup == "" || lab.Obstacle != "" {
			t.Errorf("%s: setup %q, obstacle %q", lab.Name, lab.Setup, lab.Obstacle)
		}
		for _, c := range lab.Cases {
			if len(c.Steps)+len(c.Settings) == 0 || slices.ContainsFunc(c.Steps, func(s labreport.Step) bool { return s.Result != "" }) {
				t.Errorf("%s, %s: want inputs and no results, got %+v", lab.Name, c.Name, c)
			}
		}
		for _, answer := range must(labs.Open(lab.Name)).Predict.Answers {
			if strings.Contains(encoded, answer.Verdict) {
				t.Errorf("%s: the start data reveals %q", lab.Name, answer.Verdict)
			}
		}
	}
	if slices.Sort(names); !slices.Equal(names, labs.Names()) {
		t.Errorf("the topics have the labs %q, want %q", names, labs.Names())
	}
}

func TestObstacle(t *testing.T) {
	l := must(labs.Open("partition"))
	l.Cases[1].Run["data-dir"] = "logs"
	if got := must(describe(l, "")).Obstacle; !strings.Contains(got, "“data-dir” needs a file system") {
		t.Errorf("got %q", got)
	}
}

// marked lists the steps that have a tone, with their sessions.
func marked(c *Case) string {
	var all []string
	for _, s := range c.Steps {
		if s.Tone != "" {
			all = append(all, c.Sessions[s.Session]+" "+string(s.Tone))
		}
	}
	return strings.Join(all, ", ")
}

func TestTraces(t *testing.T) {
	for _, test := range []struct {
		lab  string
		at   int
		want string
	}{
		{"two-transfers", 0, "A waits, B waits, A bad, B good"},
		{"two-transfers", 1, "B waits, A good, B good"},
		{"conversion-deadlock", 0, "T3 good, T1 waits, T2 waits, T2 bad, T1 good"},
		{"deadlock-prevention", 1, "T2 bad, T1 good"}, // Wounding the holder is not a wait.
	} {
		if got := marked(&mustRun(t, test.lab).Cases[test.at]); got != test.want {
			t.Errorf("%s, case %d: got %s, want %s", test.lab, test.at, got, test.want)
		}
	}
}

func TestSimulation(t *testing.T) {
	var fractions []float64
	result := must(run(t.Context(), RunParams{Lab: "one-in-stock"}, func(fraction float64) { fractions = append(fractions, fraction) }))
	if !slices.Equal(fractions, []float64{0.5, 1}) {
		t.Errorf("progress: %v", fractions)
	}
	c := result.Cases[1]
	if c.Link != "" || len(c.Scripts) != 2 || !strings.Contains(c.Scripts[0].Text, "qty > 0") || !strings.Contains(c.Summary, "20 committed") {
		t.Errorf("got %+v", c)
	}
}

// The cases with faults, and no others, link to the Cluster view.
func TestClusterLinks(t *testing.T) {
	got := map[string]int{}
	for _, name := range labs.Names() {
		for _, c := range must(must(labs.Open(name)).Inputs()) {
			if link, text := linkTo(&c); strings.HasPrefix(link, "view=cluster") && text != "" {
				got[name]++
				request := `{"method": "cluster.show", "params": {"link": "` + link + `"}}`
				if got[name] == 2 && !strings.Contains(webapi.Serve(t.Context(), webcluster.Methods(), request, func(float64) {}), `"faults":[{`) {
					t.Errorf("%s, %s: the view shows no fault for %s", name, c.Name, link)
				}
			}
		}
	}
	if want := map[string]int{"crash": 2, "partition": 4, "dead-coordinator": 4}; !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestScheduleLink(t *testing.T) {
	fields := must(weblink.Parse(mustRun(t, "write-skew").Cases[1].Link))
	want := weblink.Field{Name: "param", Value: "postgres.default_transaction_isolation=serializable"}
	if !slices.Contains(fields, want) || !strings.HasPrefix(fields[1].Value, "create table admins") {
		t.Errorf("want the schema and %v in %v", want, fields)
	}
}
