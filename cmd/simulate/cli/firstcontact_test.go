package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/base/names"
	"interleave/sim"
	"interleave/sim/pool/store"
)

func TestShortHelpFitsTwoScreens(t *testing.T) {
	short, _, code := command(sim.Run, "", "run", "-h")
	if lines := strings.Count(short, "\n"); code != 0 || lines > 48 || !strings.Contains(short, "--theta") {
		t.Errorf("exit %d, %d lines:\n%s", code, lines, short)
	}
	for _, args := range [][]string{{"run", "--help"}, {"help", "run"}, {"run", "-h", "--help"}} {
		if full, _, _ := command(sim.Run, "", args...); !strings.Contains(full, "--election-timeout") {
			t.Errorf("%v does not list every flag", args)
		}
	}
}

func TestFullHelpBeginsWithTheCommonFlags(t *testing.T) {
	help, _, _ := command(sim.Run, "", "run", "--help")
	previous := 0
	for _, name := range strings.Fields("protocol metric workload theta clients nodes out sql think retry requests figures clock-drift") {
		entry := "\n  --" + name + " "
		at := strings.Index(help, entry)
		if at < previous || strings.Count(help, entry) != 1 {
			t.Errorf("--%s is out of order, or not listed exactly once", name)
		}
		previous = at
	}
}

func TestNewcomersGetAHint(t *testing.T) {
	if _, errs, _ := command(sim.Run, "", "schedule", "--skew", "1"); strings.Contains(errs, "--theta") {
		t.Errorf("schedule suggests a flag that it lacks: %s", errs)
	}
	if _, errs, _ := command(sim.Run, "threads: 4\n", "run", "--spec", "-"); !strings.Contains(errs, `did you mean "clients"`) {
		t.Errorf("a spec gets no hint: %s", errs)
	}
}

func TestRenamedSettingsHaveOneName(t *testing.T) {
	short := []string{"run", "--protocol", "2pl", "--distribution", "uniform", "--replication", "quorum", "--requests", "20", "--warmup", "0s"}
	for _, args := range [][]string{
		{"run", "--help"},
		{"man"},
		{"run", "--nodes", "0"},
		{"run", "--nodes", "2"},
		{"run", "--nodes", "4,4"},
		{"run", "--nodes", "4", "--print-spec"},
		{"run", "--spec", "distributed-servers", "--print-spec"},
		{"run", "--invariant", "select true"},
		{"run", "--fixes"},
		{"run", "--fixes", "--follow", "worst"},
		append([]string{"--nodes", "3,20"}, short[1:]...),
		append([]string{"--nodes", "3,20", "--details"}, short[1:]...),
	} {
		out, errs, _ := command(sim.Run, "", args...)
		text, current := out+errs, false
		for _, a := range names.Aliases {
			current = current || strings.Contains(text, a.Alias)
			for _, old := range []string{"--" + a.Name, `\-\-` + a.Name, a.Name + ":", a.Name + " 20", "[" + a.Name} {
				if strings.Contains(text, old) {
					t.Errorf("%v prints %q", args, old)
				}
			}
		}
		if !current {
			t.Errorf("%v prints no current name:\n%s", args, text)
		}
	}
	out, _, _ := command(sim.Run, "", append(short, "--nodes", "4", "--format", "json")...)
	if !strings.Contains(out, `"machines": 4`) || !strings.Contains(out, "--nodes 4") {
		t.Errorf("JSON must keep the field machines, and print the flag --nodes:\n%s", out)
	}
}

// beforeListing returns standard error without the list of files with which --out ends.
func beforeListing(errs string) string {
	before, _, _ := strings.Cut(errs, "\nReport   ")
	return before
}

func TestOutNamesWhatItWrote(t *testing.T) {
	dir := t.TempDir()
	_, errs, code := command(sim.Run, "", "run", "--protocol", "2pl", "--distribution", "uniform", "--replication", "quorum",
		"--requests", "20", "--warmup", "0s", "--out", dir)
	if code != 0 {
		t.Fatalf("exit %d: %s", code, errs)
	}
	figures, _ := filepath.Glob(filepath.Join(dir, store.FiguresDir, "*.pdf"))
	if len(figures) == 0 {
		t.Fatal("no figures")
	}
	captions := filepath.Join(dir, store.FiguresDir, "captions.txt")
	if !strings.Contains(errs, "throughput.pdf aborts.pdf latency.pdf and 2 more\nCaptions "+captions) {
		t.Errorf("the main figures and the captions are not named in:\n%s", errs)
	}
	for _, f := range figures {
		if !strings.Contains(fileText(t, captions), "\n"+filepath.Base(f)+"\n") {
			t.Errorf("%s has no caption", f)
		}
	}
	report := filepath.Join(dir, "report.html")
	if _, err := os.Stat(report); err != nil || !strings.Contains(errs, "Report   "+report) {
		t.Errorf("the report is not named (%v):\n%s", err, errs)
	}
}

func TestFiguresAreNamed(t *testing.T) {
	run := []string{"run", "--protocol", "2pl", "--distribution", "uniform", "--replication", "quorum", "--requests", "20", "--warmup", "0s"}
	results, _, _ := command(sim.Run, "", append(run, "--format", "json")...)
	for _, args := range [][]string{run, {"report", "-"}} {
		dir := t.TempDir()
		_, errs, code := command(sim.Run, results, append(args, "--figures", dir, "--charts", "throughput")...)
		if code != 0 || !strings.Contains(errs, "Figures  "+dir) || !strings.Contains(errs, "throughput.pdf") {
			t.Errorf("%s: exit %d: %s", args[0], code, errs)
		}
	}
}

func TestMisplacedArgumentsGetAHint(t *testing.T) {
	for args, want := range map[string]string{
		"run paper.yaml": "use --spec paper.yaml", "run --protocol 2pl occ": "run --protocol 2pl,occ", "run -o x": "--out?",
		"run --verbose": "meaning: --details", "run --spec -": "give it on the command line, as --format",
	} {
		if _, errs, code := command(sim.Run, "format: csv\n", strings.Fields(args)...); code != exitBadInput || !strings.Contains(oneLine(errs), want) {
			t.Errorf("%s: exit %d: %s", args, code, errs)
		}
	}
}
