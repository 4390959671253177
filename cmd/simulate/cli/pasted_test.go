package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"interleave/internal/base/shell"
	"interleave/internal/testutil/suite"
	"interleave/reports/render/suggest"
	"interleave/sim"
	"interleave/sim/fuzz/fuzzer"
	"interleave/sim/spec"
)

const pastedRun = "run --protocol 2pl --distribution uniform --replication quorum --clients 2 --requests 20 --warmup 0s "

var beyondASCII = regexp.MustCompile(`.*[^\x00-\x7f].*`)

// succeed returns the standard output of a command that must exit with 0.
func succeed(t *testing.T, line string) string {
	t.Helper()
	out, errs, code := command(shared, "", words(t, line)...)
	if code != exitOK {
		t.Fatalf("%s: exit %d: %s%s", line, code, out, errs)
	}
	return out
}

// redirect saves text as the operator > of Windows PowerShell does.
func redirect(t *testing.T, text, file string, page *charmap.Charmap) {
	t.Helper()
	decoded, _ := page.NewDecoder().String(strings.ReplaceAll(text, "\n", "\r\n"))
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(decoded)
	write(t, file, wide)
}

func TestRedirectedOutputIsReadBack(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "names.yaml", "rows: [Größe 5µs 𝛂 = 2pl backoff=100µs]\nworkload-param: {op-think: 30µs}\nnetwork: exp:3.9us\nfsync: 3.9us\n")
	line := strings.Replace(pastedRun, "--protocol 2pl", "--spec names.yaml", 1)
	results, printed := succeed(t, line+"--format json"), succeed(t, line+"--print-spec")
	if !strings.Contains(printed, `network: "exp:3.9us"`) || !strings.Contains(printed, "fsync: 3.9us") {
		t.Errorf("durations are not spelled with us:\n%s", printed)
	}
	write(t, "intact.json", results)
	for _, page := range []*charmap.Charmap{charmap.CodePage437, charmap.CodePage866} {
		redirect(t, printed, "mine.yaml", page)
		if succeed(t, "run --spec mine.yaml --format json") != results {
			t.Errorf("%v: the saved spec gives other results", page)
		}
		redirect(t, results, "r.json", page)
		succeed(t, "verify r.json")
		succeed(t, "compare --exact intact.json r.json")
		if succeed(t, "report r.json --format json") != results {
			t.Errorf("%v: the saved results have changed", page)
		}
	}
	for _, page := range []*charmap.Charmap{charmap.CodePage437, charmap.CodePage850} {
		redirect(t, succeed(t, pastedRun+"--backoff 100us --format csv-wide"), "t.csv", page)
		wantOutput(t, "calibrate t.csv", exitOK, " 0%")
	}
}

func TestPrintedDataIsASCII(t *testing.T) {
	for _, line := range []string{
		"schema", "lab last-seat --format json", `schedule "r1(x) w2(x) w1(x)" --format json`,
		pastedRun + "--fsync 5us --follow 1 --format json", pastedRun + "--fsync 5us --print-link",
		"run --protocol all --print-spec", "run --workload tpcc --print-spec", "run --spec cmsc624 --print-spec",
		strings.Replace(pastedRun, "run", "sensitivity", 1) + "--vary fsync=5us --format json",
	} {
		if found := beyondASCII.FindString(succeed(t, line)); found != "" {
			t.Errorf("%s prints %s", line, found)
		}
	}
	for _, f := range spec.Fields() {
		if beyondASCII.MatchString(strings.NewReplacer("µ", "", "±", "").Replace(f.Help)) {
			t.Errorf("the help of %s has a character that ASCIIYAML does not replace: %s", f.Name, f.Help)
		}
	}
}

// The fuzzer draws values for every setting. The printed command and spec of each of its runs describe that run.
func TestPrintedCommandsRepeatTheirRuns(t *testing.T) {
	space := fuzzer.Space{Seed: 1, Protocols: strings.Split(everyProtocol(), ", "), Size: fuzzer.AllSizes}
	for i := range suite.Choose(t, 15, 100) {
		drawn, err := space.Case(i + 1)
		if err != nil {
			t.Fatal(err)
		}
		run, err := drawn.Run()
		if err != nil {
			t.Fatal(err)
		}
		printed := suggest.Program{}.Command(run.Command())
		text, errs, _ := command(nil, "", append(shell.Split(printed)[1:], "--print-spec")...)
		s := spec.New()
		if err := s.Load("spec", []byte(text)); err != nil || text == "" || beyondASCII.MatchString(text) {
			t.Fatalf("%s: %v: %s%s", printed, err, errs, text)
		}
		if runs, err := s.Expand(); err != nil || len(runs) != 1 || runs[0].Identity() != run.Identity() {
			t.Errorf("%s gives other runs: %v\n%s", printed, err, text)
		}
	}
}

// onlyForSh matches a single-quoted argument, a comment, a continued line or a substitution.
var onlyForSh = regexp.MustCompile(`(?m)^.*(--[a-z-]+ '|simulate [a-z]+ '|such as\s+'|simulate [^<\n]*  # | \\$|\$\().*`)

func TestCommandsSuitWindows(t *testing.T) {
	t.Chdir(t.TempDir())
	dir := filepath.Join("my results", strings.Repeat("long", 15))
	line := words(t, pastedRun+`--classes "a:1:ops=2;b:1:ops=3" --fsync 50us --out "`+dir+`"`)
	lines := [][]string{line, {"report", dir}, {"report", dir, "--details"}, {"report", dir, "--think", "5us"}, {"--help"}}
	for _, name := range commandNames(newRootCommand(&environment{})) {
		lines = append(lines, []string{name, "--help"})
	}
	var out bytes.Buffer
	for _, args := range lines {
		execute(t.Context(), &environment{engine: shared, out: &out, err: &out, program: program{invocation: suggest.Program{OneLine: true}}}, args)
	}
	if want := `simulate run --spec "` + filepath.ToSlash(dir) + `/spec.yaml" --think 5us`; !strings.Contains(out.String(), want) {
		t.Errorf("no command has printed %s", want)
	}
	captions, _ := filepath.Glob(filepath.Join(dir, "figures", "*.txt"))
	for _, file := range append(captions, filepath.Join(dir, "report.html")) {
		out.WriteString(strings.ReplaceAll(fileText(t, file), "&#39;", "'"))
	}
	for _, found := range onlyForSh.FindAllString(out.String(), -1) {
		t.Errorf("%.300s", found)
	}
}

func TestFirstPagesSuitEveryShell(t *testing.T) {
	for _, page := range []string{"README.md", "docs/guides/course.md"} {
		text := fileText(t, filepath.Join("../../..", page))
		for _, found := range onlyForSh.FindAllString(text, -1) {
			t.Errorf("%s: %s", page, found)
		}
		for line := range strings.Lines(text) {
			if strings.HasPrefix(line, "$ ") && !slices.Contains([]string{"simulate", "go"}, strings.Fields(line)[1]) {
				t.Errorf("%s needs another program: %s", page, line)
			}
		}
	}
}

// The course guide describes this edit.
func TestEditedLabOfTheCourseGuide(t *testing.T) {
	t.Chdir(t.TempDir())
	succeed(t, "lab last-seat --copy my-lab")
	write(t, "my-lab/read.sql", strings.ReplaceAll(fileText(t, "my-lab/read.sql"), "begin;", "begin isolation level repeatable read;"))
	wantOutput(t, "lab my-lab", exitOK, "The second sale fails, so the seat is sold once.")
}

func TestSingleQuotesFromCmd(t *testing.T) {
	for typed, want := range map[string]string{
		"run --classes 'a:1;b:2'":             `simulate run --classes "a:1;b:2"`,
		"schedule 'r1(x) w2(x) c1' --explain": `simulate schedule "r1(x) w2(x) c1" --explain`,
	} {
		if _, errs, code := command(nil, "", strings.Fields(typed)...); code != exitBadInput || !strings.Contains(errs, want) {
			t.Errorf("%s: exit %d: %s", typed, code, errs)
		}
	}
}

func TestMetricOfALinkRanksTheRuns(t *testing.T) {
	link := strings.TrimSpace(succeed(t, pastedRun+"--print-link")) + "&metric=p99"
	wantOutput(t, "run --link "+link, exitOK, "Ranked by p99 latency", "results match the link")
	wantOutput(t, "run --metric mean --link "+link, exitOK, "Ranked by mean latency")
}

func TestLinkInAFile(t *testing.T) {
	t.Chdir(t.TempDir())
	link := succeed(t, pastedRun+"--print-link")
	write(t, "two.txt", link+strings.Replace(link, "2pl", "occ", 1))
	wantOutput(t, "run --link two.txt", exitBadInput, "two.txt contains 2 links")
	redirect(t, "My solution:\n"+link+"Thanks!\n", "link.txt", charmap.CodePage437)
	if got, want := succeed(t, "run --link link.txt"), succeed(t, "run --link "+link); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	for _, name := range []string{"theta=0.8.txt", "run#2.md", "protocol=occ.txt", "./theta=0.8"} {
		write(t, name, "See [my run]("+strings.TrimSpace(link)+").")
		wantOutput(t, "run --link "+name, exitOK, "results match the link")
	}
	wantOutput(t, "run --print-spec --link theta=0.8", exitOK, "theta: 0.8", "for the file, write ./theta=0.8")
	wantOutput(t, "run --link <"+strings.TrimSpace(link)+">", exitOK, "results match the link")
	if err := os.Truncate("link.txt", 0); err != nil {
		t.Fatal(err)
	}
	wantOutput(t, "run --link link.txt", exitBadInput, "link.txt contains 0 links")
	wantOutput(t, "run --link missing.txt", exitBadInput, "missing.txt", "or a file")
}

func TestLostPercentSignIsNoted(t *testing.T) {
	const peak, tune = "run --print-spec --clients peak --subject-to ", "tune --budget 1 --subject-to "
	for line, want := range map[string]string{
		peak + "abort_ratio<1":           "100%",
		peak + "p99<1s,starved<=1.0":     "100%",
		peak + "abort_ratio<1%":          "",
		peak + "abort_ratio<100%":        "",
		peak + "abort_ratio<0.99":        "",
		peak + "overloaded<1":            "",
		peak + "fairness_clients>=1":     "",
		peak + "throughput>=90":          "",
		tune + "abort_ratio<1":           "100%",
		tune + "throughput>=90":          "90/s",
		tune + "throughput>=90/s":        "",
		tune + "throughput>=49":          "",
		tune + "throughput>=100":         "",
		pastedRun + "--require failed<1": "100%",
		"run --protocol occ --distribution uniform --until abort_ratio>5": "500%",
	} {
		engine := sim.Run
		if strings.Contains(line, "--until") {
			engine = panics // The note precedes the search.
		}
		_, errs, _ := command(engine, "", strings.Fields(line)...)
		_, reading, _ := strings.Cut(errs, `" means `)
		if got, _, _ := strings.Cut(reading, ";"); got != want {
			t.Errorf("%s: want the reading %q in: %s", line, want, errs)
		}
	}
}
