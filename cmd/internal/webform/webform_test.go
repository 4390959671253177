package webform

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/reports"
	"interleave/reports/render/label"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

var sharedCatalog = sync.OnceValues(func() (*Catalog, error) { return newCatalog(builtInWorkloads()) })

func catalog(t *testing.T) *Catalog {
	t.Helper()
	c, err := sharedCatalog()
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func described(t *testing.T, link string) *Description {
	t.Helper()
	d, err := describe(t.Context(), describeParams{link}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func TestEverySettingHasAReadableName(t *testing.T) {
	c, owners := catalog(t), map[string]string{}
	for _, s := range c.Settings {
		if s.Label == s.Name || owners[s.Label] != "" {
			t.Errorf("%s has no readable name of its own: add one to package webtext", s.Name)
		}
		owners[s.Label] = s.Name
		for _, choice := range s.Choices {
			if choice.Label == choice.Value {
				t.Errorf("%s=%s has no readable name: add one to package webtext", s.Name, choice.Value)
			}
		}
	}
	for name, label := range c.Labels {
		if label == name {
			t.Errorf("%s has no readable name: add one to package webtext", name)
		}
	}
}

func TestRules(t *testing.T) {
	byName := map[string]Setting{}
	for _, s := range catalog(t).Settings {
		byName[s.Name] = s
	}
	for _, c := range []struct{ got, want any }{
		{byName["theta"].Needs, []Need{{"distribution", []string{"zipfian", "scrambled-zipfian", "latest"}}}},
		{byName["backoff-max"].Needs, []Need{{"retry", []string{"exponential", "adaptive"}}}},
		{byName["replicas"].Needs, []Need{{"replication", []string{"raft", "quorum"}}}},
		{byName["fault"].Needs, []Need{{"replication", []string{"raft"}}}},
		{byName["crash"].Needs, []Need{{"replication", []string{"raft"}}}},
		{byName["clock-skew"].Needs, []Need(nil)}, // CockroachDB has clocks without the setting timestamps.
		{byName["theta"].Workloads, []string{"ycsb", "smallbank", "bank", "retwis"}},
		{byName["shards"].Workloads, []string(nil)},
		{byName["read"].Replaces, []string{"mix", "update", "rmw", "insert", "scan"}},
		{byName["scan"].Replaces, []string{"mix", "read"}},
	} {
		if diff := cmp.Diff(c.want, c.got); diff != "" {
			t.Error(diff)
		}
	}
}

// Choosing a setting under Vary must give a sweep that runs, unless the setting has no effect by default.
func TestSuggestedSweepsRun(t *testing.T) {
	c := catalog(t)
	for _, s := range c.Settings {
		if len(s.Sweep) == 0 && slices.Contains(c.Common, s.Name) {
			t.Errorf("%s has no suggested values", s.Name)
		}
		if len(s.Sweep) == 0 || c.States["ycsb"][s.Name].Unused {
			continue
		}
		link := weblink.Format([]weblink.Field{{Name: "protocol", Value: "2pl"}, {Name: s.Name, Value: strings.Join(s.Sweep, ",")}})
		if p := described(t, link).Problem; p != nil {
			t.Errorf("%s: %s", link, p.Text)
		}
	}
}

func TestTasksRun(t *testing.T) {
	c := catalog(t)
	const settings = "&distribution=zipfian&theta=0.9&command="
	const base = "protocol=2pl" + settings
	var actions, links []string
	for _, task := range c.Tasks {
		actions = append(actions, described(t, "protocol=2pl,to,occ"+settings+task.Command+"&"+task.Start).Action)
		for _, name := range task.Candidates {
			links = append(links, base+task.Command+"&vary="+name)
		}
	}
	if diff := cmp.Diff([]string{"Run 9 simulations", "Run up to 120 simulations", "Run the test"}, actions); diff != "" {
		t.Error(diff)
	}
	for _, o := range c.Objectives {
		links = append(links, base+"tune&deadline=1s&"+o.Field+"="+o.Metric, base+"sensitivity&vary=ops&deadline=1s&metric="+o.Metric)
	}
	for _, link := range links {
		if p := described(t, link).Problem; p != nil {
			t.Errorf("%s: %s", link, p.Text)
		}
	}
}

func TestStates(t *testing.T) {
	for _, c := range []struct {
		link, setting string
		want          State
	}{
		{"protocol=2pl", "keys", State{Default: "100000"}},
		{"protocol=2pl&keys=5000", "keys", State{Default: "100000", Value: "5000"}},
		{"protocol=2pl", "distribution", State{Default: "Uniform, Zipfian"}},
		{"protocol=2pl", "read", State{Default: "50%"}},
		{"protocol=2pl&mix=b", "read", State{Default: "95%"}},
		{"protocol=2pl&update=0.1&scan=0.2", "read", State{Default: "70%"}},
		{"protocol=2pl&read=80%25", "rmw", State{Default: "20%"}},
		{"protocol=2pl", "mpl", State{Default: "Unlimited"}},
		{"protocol=2pl,calvin", "logic", State{Default: "Interactive client, Stored procedure"}},
		{"protocol=calvin&logic=client", "logic", State{Default: "Stored procedure", Value: "Interactive client"}},
		{"protocol=2pl&regions=five-regions", "clients", State{Default: "25"}},
		{"protocol=2pl&workload=two-transfers", "clients", State{Default: "2"}},
		{"protocol=2pl&requests=500", "requests", State{Default: "(automatic)", Value: "500"}},
		{"protocol=2pl&nodes=7", "machines", State{Default: "3", Value: "7"}},
		{"protocol=2pl&retry=immediate", "backoff", State{Default: "1ms", Unused: true}},
		{"protocol=2pl&version=0.5.0", "loss-recovery", State{Default: "Fast retransmit", Unused: true}},
		{"protocol=2pl&version=0.5.0&loss=0.01", "loss-recovery", State{Default: "Timeout only"}},
	} {
		d := described(t, c.link)
		if diff := cmp.Diff(c.want, d.States[c.setting]); diff != "" {
			t.Errorf("%s: %s: %+v\n%s", c.link, c.setting, d.Problem, diff)
		}
	}
}

func TestProtocolsHaveDistinctMarkers(t *testing.T) {
	owners := map[string]string{}
	for protocol, style := range described(t, "protocol=2pl,to,occ,silo,occ-forward").Styles {
		owners[style.Marker] = protocol
	}
	if len(owners) != 5 {
		t.Errorf("five protocols have the markers %v", owners)
	}
}

func TestProblems(t *testing.T) {
	for _, c := range []struct {
		link string
		want Problem // Text is the beginning
	}{
		{"clients=many", Problem{`“Clients”: "many" is not allowed`, "clients", nil}},
		{"nodes=0", Problem{`“Nodes”: "0" is not allowed`, "machines", nil}},
		{"replicas=5", Problem{"“Replicas per shard”: 5 exceeds the number of nodes: want at most 3, or raise “Nodes”", "replicas", []string{"machines"}}},
		{"distribution=uniform&theta=1", Problem{"“Zipfian skew (theta)”: 1 has no effect with “Key distribution: Uniform”", "theta", []string{"distribution"}}},
		{"param=colour=red", Problem{`“Protocol parameters”: "colour" is unknown`, "param", nil}},
		{"colour=red", Problem{`unknown field "colour"`, "colour", nil}},
		{"keys=5", Problem{"workload ycsb", "keys", nil}},
		{"seed=1..3000", Problem{"“Random seed”: the sweep has more than 2000 runs", "seed", nil}},
		{"command=tune&budget=5", Problem{"“Budget”: 5 is too small", "budget", nil}},
		{"command=tune&vary=clients", Problem{"“Settings to try”: ", "vary", []string{"clients"}}},
		{"command=sensitivity&metric=speed", Problem{"“Rank by”: ", "metric", nil}},
	} {
		got := described(t, "protocol=2pl&"+c.link).Problem
		if got == nil || !strings.HasPrefix(got.Text, c.want.Text) || got.Field != c.want.Field || !slices.Equal(got.Related, c.want.Related) {
			t.Errorf("%s: got %+v, want %+v", c.link, got, c.want)
		}
	}
}

// commandLine matches a flag or a subcommand, with some context.
var commandLine = regexp.MustCompile(`.{0,60}(--[a-z]|simulate [a-z]).{0,30}`)

func TestBrowserIsNotToldToPassFlags(t *testing.T) {
	var texts []string
	for _, s := range catalog(t).Settings {
		texts = append(texts, s.Help, s.Allowed)
	}
	for _, w := range catalog(t).States {
		for _, p := range append(w["param"].Parameters, w["workload-param"].Parameters...) {
			texts = append(texts, p.Help)
		}
	}
	for _, p := range described(t, "protocol=all&distribution=uniform").States["param"].Parameters {
		texts = append(texts, p.Help)
	}
	links := []string{
		"protocol=to-commitbit", "protocol=mysql", "clients=peak&rate=100", "clients=peak&command=tune", "clients=peak&command=sensitivity",
		"command=tune&maximize=p99", "command=tune&maximize=throughput&minimize=p99", "command=tune&keys=100..900", "colour=red",
		"command=tune&minimize=p101", "command=tune&vary=colour", "command=sensitivity&vary=colour", "command=sensitivity&metric=troughput",
	}
	for _, name := range spec.RunSettings() {
		if name != "sql" && name != "schema" { // Only the command line reads SQL files, and the error says so.
			links = append(links, name+"=%3F")
		}
	}
	for _, link := range links {
		if p := described(t, link).Problem; p != nil {
			texts = append(texts, p.Text)
		}
	}
	for _, text := range texts {
		if found := commandLine.FindString(text); found != "" {
			t.Errorf("the web UI refers to the command line: %s", found)
		}
	}
}

func TestNotesNameSettingsByTheirLabels(t *testing.T) {
	for link, want := range map[string]string{
		"requests=20&warmup=0s":          "set “Extend until steady” to ",
		"max-virtual-time=1ms&warmup=0s": "reached “Virtual time limit: 1ms”",
	} {
		parsed, _ := live.ParseLink("protocol=2pl&distribution=uniform&replication=none&" + link)
		runs, err := runsOf(parsed)
		if err != nil {
			t.Fatal(err)
		}
		r, err := pool.Engine(sim.Run).Execute(t.Context(), pool.NewJobs(runs)[0], func(_, _ int64) {})
		if err != nil {
			t.Fatal(err)
		}
		var list webtext.NoteList
		list.Add(label.Failure(r))
		list.AddResults([]*reports.Result{r})
		if text := strings.Join(list.Notes, "\n"); !strings.Contains(text, want) || commandLine.MatchString(text) {
			t.Errorf("%s: want %q and no flag in:\n%s", link, want, text)
		}
	}
}
