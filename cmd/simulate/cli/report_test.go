package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/sim"
	"interleave/sim/pool/store"
)

var suggestedCommand = regexp.MustCompile(`(?m)(?:Trace: --follow worst|JSON: --format json|^(?:Test the ranking |To change a setting, )(?:.*[:\\]\n)*.*\n)`)

// withoutCommands removes the suggestions in which the output of report differs from that of run.
func withoutCommands(text string) string {
	return strings.TrimSpace(suggestedCommand.ReplaceAllString(text, ""))
}

// TestReport: results that were kept are shown as the command showed them that made them,
// and nothing runs.
func TestReport(t *testing.T) {
	t.Chdir(t.TempDir())
	args := append([]string{"run", "--protocol", "2pl,occ", "--distribution", "zipfian", "--theta", "0.5,0.85,1.2", "--out", "kept", "--html", "first.html"}, small...)
	printed, errs, code := command(sim.Run, "", args...)
	if code != exitOK {
		t.Fatal(errs)
	}
	out, errs, code := command(panics, "", "report", "kept", "--html", "second.html", "--figures", "new/figures")
	if code != exitOK || !strings.HasPrefix(errs, "\nFigures  ") || withoutCommands(out) != withoutCommands(printed) {
		t.Errorf("exit %d, %s, printed\n%swant\n%s", code, errs, out, printed)
	}
	first, _ := os.ReadFile("first.html")
	second, _ := os.ReadFile("second.html")
	want := string(first)
	for _, simulated := range []string{"timelines", "one-transaction-without-contention"} { // these take a run
		want = regexp.MustCompile(`<a href="#`+simulated+`">.*\n`).ReplaceAllString(want, "")
		before, rest, found := strings.Cut(want, `<section id="`+simulated+`">`)
		_, after, _ := strings.Cut(rest, "</section>\n")
		if want = before + after; !found {
			t.Errorf("the page of the run has no %s", simulated)
		}
	}
	if len(second) == 0 || string(second) != want {
		t.Errorf("two pages of the same runs: %d and %d bytes", len(first), len(second))
	}
	if files := contents(t, "new/figures"); files["throughput-zipfian-keys.pdf"] == "" || files["throughput-zipfian-keys.svg"] == "" || !strings.Contains(files["throughput-zipfian-keys.csv"], "distribution,protocol,theta,throughput") {
		t.Errorf("%d figures", len(files))
	}
	_, errs, code = command(sim.Run, "", append(args, "--figures", "first.html")...)
	if code != exitBadInput || !strings.HasPrefix(errs, "simulate: figures: ") {
		t.Errorf("a file for a directory: exit %d, %s", code, errs)
	}
}

// TestReportKeepsTheOrder: of the spec or, without one, of the values. Files may come in any.
func TestReportKeepsTheOrder(t *testing.T) {
	t.Chdir(t.TempDir())
	run := func(clients, seeds string, more ...string) string {
		t.Helper()
		args := []string{"run", "--protocol", "2pl,to", "--distribution", "uniform", "--replication", "none", "--requests", "60", "--warmup", "0s", "--clients", clients, "--seed", seeds}
		out, errs, code := command(shared, "", append(args, more...)...)
		if code != exitOK || beforeListing(errs) != "" {
			t.Fatalf("exit %d: %s", code, errs)
		}
		return out
	}
	report := func(want string, paths ...string) {
		t.Helper()
		out, errs, code := command(panics, "", append([]string{"report", "--details"}, paths...)...)
		if code != exitOK || errs != "" || withoutCommands(out) != withoutCommands(want) {
			t.Errorf("exit %d: %s%s", code, errs, cmp.Diff(want, out))
		}
	}
	report(run("2,16,4", "2,10,1", "--details", "--charts", "throughput", "--out", "kept"), "kept")
	if err := os.Remove("kept/" + store.SpecFile); err != nil {
		t.Fatal(err)
	}
	sorted := run("2,4,16", "1,2,10", "--details")
	report(sorted, "kept")
	var files []string
	for _, seed := range []string{"10", "1", "2"} {
		write(t, seed+".json", run("4,16,2", seed, "--format", "json"))
		files = append(files, seed+".json")
	}
	report(sorted, files...)
}

// TestRunsOfAnotherExperiment in a directory are named, and count in no report.
func TestRunsOfAnotherExperiment(t *testing.T) {
	t.Chdir(t.TempDir())
	want := keepExperiment(t, "kept")
	keepExperiment(t, "other", "--fsync", "1ms")
	stranger := ""
	for name, text := range contents(t, "other") { // order: any will do
		if strings.HasSuffix(name, store.RunSuffix) {
			stranger = name
			write(t, "kept/"+name, text)
			break
		}
	}
	out, errs, code := command(panics, "", "report", "kept")
	if code != exitOK || errs != "simulate: note: kept: ignored 1 run not in spec.yaml, such as "+stranger+"\n" || !strings.HasSuffix(withoutCommands(want), withoutCommands(out)) {
		t.Errorf("exit %d: %s%s", code, errs, out)
	}
	out, errs, code = command(panics, "", "verify", "kept")
	if code != exitFailed || errs != "" || out != "DIFFERENT  found 1 run not in spec.yaml:\n  "+stranger+"\n" {
		t.Errorf("exit %d: %s%s", code, errs, out)
	}
}

func TestChartsFlag(t *testing.T) {
	t.Chdir(t.TempDir())
	const run = "run --protocol 2pl --distribution uniform --replication none --clients 1 --requests 20 --warmup 0s"
	wantOutput(t, run+" --out stored --figures a --charts throughput,keys", exitOK, "no keys chart written")
	wantOutput(t, "report stored --figures b --charts aborts --charts Latency", exitOK, "2pl")
	if got, _ := filepath.Glob("[ab]/*.pdf"); filepath.ToSlash(strings.Join(got, " ")) != "a/throughput.pdf b/aborts.pdf b/latency.pdf" {
		t.Errorf("figures: %q", got)
	}
	wantOutput(t, "verify stored", exitOK, "1 run")
	wantOutput(t, "report stored --figures c --charts speed", exitBadInput, "throughput, aborts, latency")
	wantOutput(t, run+" --charts aborts", exitBadInput, "want --figures DIR")
}

func TestReportNamesFixes(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "s.sql", "create table counter (id int primary key, n int); insert into counter values (1, 0);")
	write(t, "t.sql", "begin;\nselect n from counter where id = 1 \\gset\nupdate counter set n = :n + 1 where id = 1;\ncommit;\n")
	wantOutput(t, "run --sql t.sql --schema s.sql --protocol postgres --clients 2 --requests 20 --warmup 0s --fixes --charts throughput --out stored --format csv", exitOK, "postgres")
	out, errs, _ := command(panics, "", "report", "stored")
	if !strings.Contains(out, "postgres + atomic UPDATE") || strings.Contains(out, "create table") || strings.Contains(out, "SQL version") {
		t.Errorf("want the names of the fixes, got %s%s", errs, out)
	}
	wantOutput(t, "report stored --format json", exitOK, `"sql-files"`)
}
