package cli

import (
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

func TestNightlyExitCodes(t *testing.T) {
	t.Chdir(t.TempDir())
	const small = "replication: quorum\ndistribution: uniform\nrequests: 50\nprotocol: "
	for _, c := range []struct {
		engine     pool.Engine
		args, spec string
		code       int
		text       string
	}{
		{sim.Run, "--accept early", "", exitBadInput, "has no results"},
		{sim.Run, "--pairs 0", "", exitBadInput, "pairs: "},
		{sim.Run, "--spec - --speed gone.yaml", small + "2pl", exitOK, "--speed is unusable"},
		{sim.Run, "--spec -", small + "3pl", exitBadInput, "3pl"},
		{sim.Run, "--spec -", small + "2pl\nhistory: h.jsonl", exitBadInput, "history and data-dir are not allowed"},
		{panics, "--spec -", small + "2pl", exitBadInput, "1 of 1 run produced no result"},
		{sim.Run, "--spec - --tolerance 0.05", "", exitBadInput, "want a percentage from 0 to 1000, such as 2% or 0.5%"},
		{sim.Run, "--spec - --tolerance 2%", small + "2pl", exitOK, "2%."},
		{sim.Run, "--spec - --tolerance 2.5 --exact --format junit", small + "2pl", exitOK, `<testcase classname="baseline"`},
		{sim.Run, "--spec - --budget 3", small + "2pl", exitOK, "--budget has no effect"},
		{sim.Run, "--spec -", small + "occ", exitFailed, "simulate nightly --accept \"REASON\""},
		{sim.Run, "--accept intended", "", exitOK, "New baseline: "},
	} {
		out, errs, code := command(c.engine, c.spec, strings.Fields("nightly "+c.args)...)
		if code != c.code || !strings.Contains(out+errs, c.text) {
			t.Errorf("nightly %s: exit %d, want %d and %q:\n%s%s", c.args, code, c.code, c.text, out, errs)
		}
		if report, _ := os.ReadFile("nightly/report.txt"); c.spec != "" && code != exitOK && !strings.Contains(string(report), c.text) {
			t.Errorf("nightly %s: want %q in the report:\n%s", c.args, c.text, report)
		}
	}
}

func TestNightlyDefaultsMatchTheScript(t *testing.T) {
	env := &environment{err: io.Discard}
	_, want, errFile := (&settingsFlags{file: "../../../scripts/nightly/matrix.yaml"}).expand(env, (*spec.Spec).Expand)
	_, got, err := (&settingsFlags{given: nightlySettings}).expand(env, (*spec.Spec).Expand)
	if err != nil || errFile != nil || !slices.EqualFunc(got, want, func(x, y spec.Run) bool { return x.Identity() == y.Identity() }) {
		t.Errorf("matrix.yaml differs from %v: %v, %v", nightlySettings, err, errFile)
	}
}

// TestNoSettingIsIgnoredSilentlyByNightly covers the keys of a spec that are not settings of a run, which the test of
// that name in package sim covers. Each must change what a night prints, or be named as having no effect.
func TestNoSettingIsIgnoredSilentlyByNightly(t *testing.T) {
	const unused = "no effect on a nightly job: "
	cases := map[string]struct{ value, want string }{
		"version":     {"0.4.0", "keep the defaults of version 0.4.0"},
		"metric":      {"cross_zone_bytes", "Not tested, because no run has a value: cross_zone_bytes/commit."},
		"together":    {"[keys, ops]\nkeys: [50, 60]\nops: [1, 2]", "2 runs"},
		"rows":        {"[One = 2pl ops=1, Two = 2pl ops=2]", "2 runs"},
		"conditional": {"protocol=2pl => jitter=0 retry=immediate", "conditional: ignoring jitter"},
		"ycsb-file":   {"absent.properties", "absent.properties"},
		"history":     {"h.jsonl", "not allowed in a nightly job"},
		"data-dir":    {"raft", "data-dir"},

		"question": {"Why?", unused}, "source": {"A paper", unused}, "setup": {"As there.", unused}, "answer": {"So.", unused},
		"figures": {"latency", unused}, "x": {"clients", unused}, "panels": {"metric", unused}, "relative-to": {"2pl", unused},
		"y-scale": {"log", unused}, "figure-width": {"100mm", unused},
	}
	night := func(t *testing.T, more string) string {
		t.Chdir(t.TempDir())
		const small = "protocol: 2pl\nreplication: none\ndistribution: uniform\nrequests: 10\nwarmup: 0s\n"
		out, errs, _ := command(sim.Run, small+more, "nightly", "--spec", "-", "--details")
		return strings.Join(strings.Fields(out+errs), " ")
	}
	plain := night(t, "")
	for _, f := range spec.Fields() {
		if !f.Outside {
			continue
		}
		t.Run(f.Name, func(t *testing.T) {
			c, covered := cases[f.Name]
			if !covered {
				t.Fatal("want a case that shows its effect on a night, or an entry in noteUnusedKeys")
			}
			if c.want == unused {
				c.want += f.Name
			}
			if got := night(t, f.Name+": "+c.value); !strings.Contains(got, c.want) || strings.Contains(plain, c.want) {
				t.Errorf("want %q with the key, and not without it:\n%s", c.want, got)
			}
		})
	}
}
