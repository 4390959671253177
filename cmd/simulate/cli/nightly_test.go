package cli

import (
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"interleave/internal/experiment/pool"
	"interleave/sim"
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
