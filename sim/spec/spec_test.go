package spec

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/base/names"
	_ "interleave/internal/testutil/ballast"
	"interleave/txnproto"
	"interleave/workloads"
)

// expand sets name=value pairs on the default spec and expands it.
func expand(pairs ...string) ([]Run, error) {
	s := New()
	for _, p := range pairs {
		name, value, _ := strings.Cut(p, "=")
		if err := s.Set(name, value); err != nil {
			return nil, err
		}
	}
	return s.Expand()
}

func mustExpand(t *testing.T, pairs ...string) []Run {
	t.Helper()
	runs, err := expand(pairs...)
	if err != nil {
		t.Fatal(err)
	}
	return runs
}

// rows formats the named settings of every run.
func rows(runs []Run, names ...string) string {
	var b strings.Builder
	for i := range runs {
		var cells []string
		for _, n := range names {
			cells = append(cells, runs[i].Get(n))
		}
		b.WriteString(strings.Join(cells, " ") + "\n")
	}
	return b.String()
}

func TestDefaultComparison(t *testing.T) {
	got := rows(mustExpand(t), "protocol", "distribution", "theta", "replication", "shards", "replicas")
	want := "2pl uniform  raft 3 3\nto uniform  raft 3 3\nocc uniform  raft 3 3\nsi uniform  raft 3 3\n" +
		"2pl zipfian 0.8 raft 3 3\nto zipfian 0.8 raft 3 3\nocc zipfian 0.8 raft 3 3\nsi zipfian 0.8 raft 3 3\n"
	if got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestDefaultsAreAllowed(t *testing.T) {
	for _, f := range Fields() {
		if f.Help == "" || f.Group == "" {
			t.Errorf("%s lacks help or group", f.Name)
		}
		if f.Default == "" {
			continue
		}
		if err := New().Set(f.Name, f.Default); err != nil {
			t.Errorf("default of %s: %v", f.Name, err)
		}
		for _, v := range f.splitDefault(f.Default) {
			var r Run
			if err := r.Set(f.Name, v); err != nil {
				t.Fatal(err)
			}
			if got := r.Get(f.Name); got != v {
				t.Errorf("%s: default %q reads back as %q", f.Name, v, got)
			}
		}
	}
}

func TestThetaOnlyWhereUsed(t *testing.T) {
	runs := mustExpand(t, "protocol=occ", "theta=0,0.5", "distribution=uniform,zipfian,hotspot")
	got := rows(runs, "distribution", "theta")
	if want := "uniform \nzipfian 0\nzipfian 0.5\nhotspot \n"; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestNesting(t *testing.T) {
	runs := mustExpand(t, "protocol=2pl,to", "distribution=uniform", "seed=1,2", "clients=4,8")
	got := rows(runs, "clients", "seed", "protocol")
	want := "4 1 2pl\n4 1 to\n4 2 2pl\n4 2 to\n8 1 2pl\n8 1 to\n8 2 2pl\n8 2 to\n"
	if got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestBadSettings(t *testing.T) {
	for _, c := range []struct{ set, want string }{
		{"protocol=2lp", `protocol: "2lp" is unknown (did you mean "2pl"?): want one of `},
		{"protocol=zzzzzz", `protocol: "zzzzzz" is unknown: want one of `},
		{"protocol=2pl,2pl", `protocol: "2pl" is given twice`},
		{"protocol=2pl,", `protocol: "2pl," is not allowed`},
		{"workload=bnak", `workload: "bnak" is unknown (did you mean "bank"?)`},
		{"distribution=zipfain", `distribution: "zipfain" is unknown (did you mean "zipfian"?)`},
		{"network=lann", `network: "lann" is unknown (did you mean "lan"?): want one of lan, three-zones, five-regions, eight-regions, or a latency such as 0s,`},
		{"theta=-1", `theta: "-1" is not allowed: want a number of at least 0`},
		{"theta=NaN", `theta: "NaN" is not allowed`},
		{"clients=0", `clients: "0" is not allowed: want an integer from 1 to 10000000`},
		{"clients=many", `clients: "many" is not allowed`},
		{"keys=0", `keys: "0" is not allowed: want an integer from 1`},
		{"replicas=5", `replicas: 5 exceeds the number of nodes: want at most 3, or raise --nodes`},
		{"duration=50ms", `duration: 50ms is not longer than the warm-up: want more than 100ms`},
		{"duration=100ms", `duration: 100ms is not longer than the warm-up: want more than 100ms`},
		{"duration=1s requests=10", `duration: 1s cannot be given with requests (10)`},
		{"think=exp:-1ms", `think: distribution "exp:-1ms": `},
		{"fsync=", `fsync: "" is not allowed: want a distribution such as`},
		{"jitter=1.5", `jitter: "1.5" is not allowed: want a number from 0 to 1`},
		{"check=maybe", `check: "maybe" is not allowed: want true or false`},
		{"backoff=1s backoff-max=100ms", `backoff-max: 100ms is shorter than backoff: want at least 1s`},
		{"retry=sometimes", `retry: "sometimes" is unknown: want one of immediate, fixed, exponential, adaptive`},
		{"bandwidth=1Mbit", `bandwidth: "1Mbit" is not allowed: want bytes per second as an integer`},
		{"clinets=4", `unknown field "clinets": did you mean "clients"?`},
		{"param=victim", `param: "victim" is not allowed: want name=value`},
		{"param=2pl.victm=oldest", `param: "2pl.victm" is unknown: want one of 2pl.`},
		{"param=2pl.victim=nobody", `param: 2pl: parameter victim: "nobody" is not one of `},
		{"param=nosuch.x=1", `param: "nosuch" is unknown: want one of `},
		{"protocol=occ param=2pl.victim=oldest", `param: "2pl.victim" belongs to a protocol that is not selected: want a parameter of occ`},
		{"param=to.victim=oldest", `param: "to.victim" is unknown: to has no parameter victim (available in: 2pl, si)`},
		{"protocol=to,occ param=to.victim=oldest", `param: "to.victim" is unknown: to has no parameters`},
		{"protocol=to,occ param=victim=oldest", `param: "victim" is unknown: the selected protocols (to,occ) have no parameters`},
		{"param=2pl.lock-timeout=99999999h", `param: 2pl: parameter lock-timeout: "99999999h": want a duration from 0s to 1000h`},
		{"param=2pl.lock-timeout=1001h", `param: 2pl: parameter lock-timeout: 1001h: want a duration from 0s to 1000h`},
		{"workload=two-transfers rate=500", `rate: 500 is not allowed with workload two-transfers: want 0, a closed loop`},
		{"workload-param=nosuch=1", `workload ycsb: unknown parameter "nosuch"`},
		{"workload=bank ops=3", `ops: workload bank has no such setting (available: keys, `},
		{"distribution=uniform theta=0.5", `theta: 0.5 has no effect with distribution uniform`},
		{"replication=quorum data-dir=x", `data-dir: x cannot be used with replication quorum`},
		{"check=false history=h", `history: h cannot be written with check=false`},
		{"workload=two-transfers clients=3", `clients: 3 is not allowed with workload two-transfers: want 2`},
		{"ycsb-file=/nonexistent/file", `ycsb-file: open /nonexistent/file: `},
		{"max-virtual-time=50ms", `max-virtual-time: 50ms is not longer than the warm-up`},
	} {
		_, err := expand(strings.Fields(c.set)...)
		if err == nil {
			t.Errorf("%s: no error, want %q", c.set, c.want)
		} else if !strings.HasPrefix(err.Error(), c.want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%s:\n got %q\nwant %q…", c.set, err, c.want)
		}
	}
}

// No setting treats the empty string as unset.
func TestEmptyValueIsRejected(t *testing.T) {
	for _, f := range Fields() {
		want := names.Shown(f.Name) + `: "" is not allowed: want ` + f.Allowed()
		if err := New().Set(f.Name, ""); err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
		if err := New().Load("s.yaml", []byte(f.Name+`: ""`)); err == nil || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("in a file: got %v, want %s", err, want)
		}
	}
	// The printed defaults, some of which are unset, form a valid spec.
	again := New()
	if err := again.Load("s.yaml", []byte(New().YAML())); err != nil {
		t.Error(err)
	}
	if d := cmp.Diff(New().YAML(), again.YAML()); d != "" {
		t.Error(d)
	}
}

func TestRunsAreBounded(t *testing.T) {
	var values []string
	for i := range 1000 {
		values = append(values, strconv.Itoa(i+1))
	}
	all := strings.Join(values, ",")
	_, err := expand("protocol=2pl", "clients="+all, "cpus="+all, "seed="+all)
	want := "clients, cpus, seed: the sweep has more than 100000 runs: want fewer values"
	if err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

// Each value of a setting produces a run, however the values were given.
func TestSeveralValues(t *testing.T) {
	for _, c := range []struct {
		settings []string
		field    string
		want     string
	}{
		{[]string{"distribution=uniform", "seed=1..4"}, "seed", "1 2 3 4"},
		{[]string{"distribution=uniform", "seed=7,1..9:4"}, "seed", "7 1 5 9"},
		{[]string{"distribution=zipfian", "theta=0..0.3:0.1"}, "theta", "0 0.1 0.2 0.3"},
		{[]string{"distribution=zipfian", "theta=0.5..1:0.2"}, "theta", "0.5 0.7 0.9"},
		{[]string{"distribution=uniform", "clients=4", "clients=8"}, "clients", "4 8"},
		{[]string{"distribution=uniform", "param=2pl.victim=oldest", "param=2pl.victim=youngest"}, "param", "2pl.victim=oldest 2pl.victim=youngest"},
		{[]string{"distribution=uniform", "workload-param=scan-length-max=5", "workload-param=scan-length-max=7", "workload-param=scan=1", "read=0", "update=0"}, "workload-param", "5 7"},
	} {
		s := New()
		err := s.Set("protocol", "2pl")
		for _, p := range c.settings {
			name, value, _ := strings.Cut(p, "=")
			err = errors.Join(err, s.Add(name, value))
		}
		runs, expandErr := s.Expand()
		if err = errors.Join(err, expandErr); err != nil {
			t.Errorf("%v: %v", c.settings, err)
			continue
		}
		f, _ := fieldNamed(c.field)
		var got []string
		for i := range runs {
			v := f.get(&runs[i])
			if c.field == "workload-param" {
				v = runs[i].WorkloadParam["scan-length-max"]
			}
			got = append(got, v)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%v: runs with %v, want %s", c.settings, got, c.want)
		}
	}
	// Sweeping one protocol's parameter adds no runs of another protocol, and works in a file too.
	s := New()
	if err := s.Load("s.yaml", []byte("protocol: [2pl, occ]\ndistribution: uniform\nparam: {2pl.victim: [oldest, youngest]}\n")); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil || len(runs) != 3 {
		t.Errorf("%d runs, %v, want 2 of 2pl and 1 of occ", len(runs), err)
	}
	again := New()
	if err := again.Load("again.yaml", []byte(s.YAML())); err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(s.YAML(), again.YAML()); d != "" {
		t.Error(d)
	}
}

func TestBadRanges(t *testing.T) {
	for _, v := range []string{"1..", "..3", "3..1", "1..4:0", "1..4:-1", "1..2..3", "1..4:x", "1..1e999999999", "1/3..4", "nan..inf", "1..1e9", "1..2:0.5"} {
		if _, err := expand("protocol=2pl", "seed="+v); err == nil || !strings.HasPrefix(err.Error(), "seed: ") {
			t.Errorf("seed=%s: %v", v, err)
		}
	}
}

func TestLoadErrorsHaveTheirPlace(t *testing.T) {
	for _, c := range []struct{ yaml, want string }{
		{"clients: 4\nprotcol: 2pl\n", `s.yaml:2:1: unknown field "protcol": did you mean "protocol"?`},
		{"clients: 4\n\ntheta: -1\n", `s.yaml:3:8: theta: "-1" is not allowed: want a number of at least 0`},
		{"clients: 4\nclients: 5\n", `s.yaml:2:1: `},
		{"clients:\n", `s.yaml:1:`},
		{"shards: [1, 2\nclients: 4", `s.yaml:`},
		{"- clients\n", `s.yaml:1:1: want a mapping of setting to value`},
		{"clients: {a: 1}\n", `s.yaml:1:`},
		{"data-dir: [a, b]\n", `s.yaml:1:`},
		{"param:\n  2pl.victim: [[a], b]\n", `s.yaml:2:`},
		{"clients: 1\n---\nclients: 2\n", `s.yaml:2:1: multiple YAML documents: want one`},
		{"---\n---\nclients: 0\n", `s.yaml:2:1: multiple YAML documents: want one`},
		{"clients: 1\n...\nclients: 2\n", `s.yaml:3:1: multiple YAML documents: want one`},
		{"# c\n%YAML 1.2\n---\nclients: 0\n", `s.yaml:4:10: clients: "0" is not allowed`},
		{"question: Why?\nfigures: [aborts, througput]\n", `s.yaml:2:10: figures: "througput" is unknown (did you mean "throughput"?)`},
		{"question: [Why, When]\n", `s.yaml:1:11: question takes one value: want a question`},
		{"? clients\n: 0\n", `s.yaml:2:3: clients: "0" is not allowed`},
		{"clients:\n" + strings.Repeat("[", 20_000), `s.yaml:2:16: nested deeper`},
		{"clients: " + strings.Repeat("{a: [", 20_000), `s.yaml:1:49: nested deeper`},
		{"clients: " + strings.Repeat("]", 20_000) + strings.Repeat("[", 20_000), `s.yaml:1:20025: nested deeper`},
		{strings.Repeat("- ", 20_000) + "a", `s.yaml:1:33: nested deeper`},
		{"clients: [[[1]]]", `s.yaml:1:11: clients: want a scalar value`},
		{strings.Repeat("x: 1\n", 20_000), `s.yaml:5001:2: more keys than the limit`},
		{strings.Repeat("#", MaxSpecBytes) + "\n", `s.yaml: larger than the limit of 1 MiB`},
	} {
		err := New().Load("s.yaml", []byte(c.yaml))
		if err == nil {
			t.Errorf("%q: no error, want %q", c.yaml, c.want)
		} else if !strings.HasPrefix(err.Error(), c.want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%q:\n got %q\nwant %q…", c.yaml, err, c.want)
		}
	}
}

// Brackets inside a string do not count towards the nesting limit.
func TestBracketsInTextDoNotNest(t *testing.T) {
	s, deep := New(), strings.Repeat("[{", 20)
	text := "# " + deep + "\nhistory: a" + deep + " # " + deep + "\ndata-dir: '" + deep + "'\nclasses: \"" + deep + "\"\n" +
		"param: {victim: x}\nclients: [1, 2]\nseed:\n" + "- 1\n"
	for i := range 1000 {
		text += fmt.Sprintf("- %d # - - - - - - - - - - - - - - - - - - - - -\n", i+2)
	}
	text += "crash: |\n  " + deep + "\n  " + strings.Repeat("- ", 20) + "\n"
	if err := s.Load("s.yaml", []byte(text)); err != nil {
		t.Error(err)
	}
	for name, want := range map[string]string{"history": "a" + deep, "data-dir": deep, "classes": deep, "crash": deep + "\n" + strings.Repeat("- ", 20)} {
		if got := s.Get(name); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

// A value is canonicalized once for all protocols or workloads that have the parameter, so they must
// agree on its kind.
func TestParametersOfOneNameAgreeInKind(t *testing.T) {
	kinds := map[string]txnproto.ParamKind{}
	note := func(of string, params []txnproto.Param) {
		for _, p := range params {
			if k, known := kinds[of+p.Name]; known && k != p.Kind {
				t.Errorf("%s has two kinds of values", p.Name)
			}
			kinds[of+p.Name] = p.Kind
		}
	}
	for _, p := range txnproto.AllProtocols() {
		note("protocol ", p.Params)
	}
	for _, w := range workloads.Workloads() {
		note("workload ", w.Params)
	}
	for _, c := range []string{"param=2pl.lock-timeout=1000us", "param=lock-timeout=0.001s", "workload-param=scan-length-max=07", "workload-param=update=0.50"} {
		name, value, _ := strings.Cut(c, "=")
		param, _, _ := strings.Cut(value, "=")
		same := map[string]string{"2pl.lock-timeout": "1ms", "lock-timeout": "1ms", "scan-length-max": "7", "update": ".5"}[param]
		s := New()
		if err := s.Add(name, value); err != nil {
			t.Fatal(err)
		}
		if err := s.Add(name, param+"="+same); err == nil || !strings.HasSuffix(err.Error(), "is given twice") {
			t.Errorf("%s beside %s: %v", value, same, err)
		}
	}
}

// Terminal control characters are rejected in any text that is printed.
func TestControlCharactersAreRejected(t *testing.T) {
	for _, text := range []string{`question: "a\e]0;title\ab"`, `source: "\x9b2J"`, `classes: "\e[1m"`, `param: {2pl.victim: "\e[2J"}`} {
		if err := New().Load("s.yaml", []byte(text)); err == nil || strings.ContainsFunc(err.Error(), isTerminalControl) {
			t.Errorf("%s: %q", text, err)
		}
	}
}

func TestYCSBFileLiesUnderTheRest(t *testing.T) {
	path := filepath.Join(t.TempDir(), "workload")
	text := "recordcount=500\noperationcount=300\nreadproportion=0.25\nupdateproportion=0.75\nrequestdistribution=latest\n"
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, pairs := range [][]string{{"ycsb-file=" + path, "ops=4"}, {"ops=4", "ycsb-file=" + path}} {
		runs := mustExpand(t, append(pairs, "protocol=occ")...)
		got := rows(runs, "distribution", "keys", "ops", "update", "requests", "ycsb-file")
		if want := "latest 500 4 0.75 300 \n"; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestMixBringsItsDistribution(t *testing.T) {
	if got := rows(mustExpand(t, "protocol=occ", "mix=d"), "distribution"); got != "latest\n" {
		t.Errorf("got %q", got)
	}
	if got := rows(mustExpand(t, "protocol=occ", "mix=d", "distribution=uniform"), "distribution"); got != "uniform\n" {
		t.Errorf("got %q", got)
	}
}

func TestDemonstrationsFit(t *testing.T) {
	r := mustExpand(t, "workload=two-transfers", "protocol=2pl")
	if len(r) != 1 || r[0].Clients != 2 || r[0].Requests != 2 || r[0].Warmup != 0 {
		t.Errorf("got %+v", r)
	}
}

func TestDefaultRun(t *testing.T) {
	r, err := DefaultRun("occ")
	if err != nil || r.Protocol != "occ" || r.Warmup != 100*time.Millisecond {
		t.Errorf("%+v, %v", r, err)
	}
	if _, err := DefaultRun("oc"); err == nil {
		t.Error("no error for an unknown protocol")
	}
}
