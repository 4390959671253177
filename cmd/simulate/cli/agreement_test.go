package cli

import (
	"fmt"
	"html"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/shell"
	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/gate"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim"
	"interleave/sim/fuzz/fuzzer"
	"interleave/sim/pool/store"
)

// outputs has what simulate report makes of some results.
type outputs struct {
	path  string
	file  result.File
	texts map[string]string // in lower case, without markup or line breaks
	csv   string
	meets func(condition string) bool
}

var markup = regexp.MustCompile("<[a-z/][^>]*>|`")

func plainWords(text string) string {
	return strings.ToLower(oneLine(strings.ReplaceAll(text, "`", "")))
}

func outputsOf(t *testing.T, path, metric string) *outputs {
	report := func(flags ...string) (string, string, int) {
		if metric != "" {
			flags = append(flags, "--metric", metric)
		}
		return command(sim.Run, "", append([]string{"report", path}, flags...)...)
	}
	dir := t.TempDir()
	terminal, _, _ := report("--html", dir+"/report.html", "--figures", dir+"/figures", "--charts", "throughput")
	if !store.Exists(dir, "figures/captions.txt") { // Runs without commits have only other charts.
		report("--figures", dir+"/figures")
	}
	firstScreen, _, _ := strings.Cut(fileText(t, dir+"/report.html"), "</section>")
	csv, notes, _ := report("--format", "csv")
	stored, _, _ := report("--format", "json")
	return &outputs{
		path: path, file: resultFile(t, stored), csv: csv,
		texts: map[string]string{
			"terminal": plainWords(terminal), "report": plainWords(html.UnescapeString(markup.ReplaceAllString(firstScreen, ""))),
			"captions": plainWords(textOfFiles(t, dir+"/figures/captions.txt")), "notes of CSV": plainWords(notes),
		},
		meets: func(condition string) bool {
			_, errs, _ := report("--require", condition)
			return strings.Contains(errs, "met     ")
		},
	}
}

// denials has words of the terminal, and the conditions that they rule out.
var denials = []struct {
	words      *regexp.Regexp
	conditions []string
}{
	{regexp.MustCompile(`overloaded`), []string{"overloaded < 1"}},
	{regexp.MustCompile(`overloaded: [^.]*% late`), []string{"starved_worst < 1%"}},
	{regexp.MustCompile(`unstable|livelocked|collapse`), []string{"unstable < 1", "unsteady < 1", "p50 < 1000h"}},
	{regexp.MustCompile(`shut out: `), []string{"shut_out < 1", "starved < 0.1%"}},
	{regexp.MustCompile(`collapse`), []string{"collapsed < 1"}},
	{regexp.MustCompile(`no recovery:|ends up serving|collapse|still d`), []string{"recovery_ns < 1000h"}},
	{regexp.MustCompile(`not in steady state`), []string{"unsteady < 1"}},
	{regexp.MustCompile(`% of (its|the) requests`), []string{"failed < 1%", "p99 < 1000h"}},
}

func isCaveat(f result.Finding) bool {
	return finding.HasCaveats(f.Kind) && !strings.HasPrefix(f.Text, "note: ")
}

// contradictions returns the respects in which the outputs disagree.
func (o *outputs) contradictions() (all []string) {
	for _, f := range o.file.Findings {
		// The first two kinds have sections of their own, and several departures are only counted.
		if f.Severity == "info" || slices.Contains([]note.Kind{finding.Failed, finding.Weaker, finding.DesignDeparture}, f.Kind) {
			continue
		}
		words := fmt.Sprintf("%.30s", strings.TrimPrefix(plainWords(f.Text), "note: "))
		if isCaveat(f) {
			words = finding.Mark(f.Kind)
		}
		for name, text := range o.texts {
			sharesLine := f.Remedy != nil && strings.Contains(text, finding.Mark(f.Kind))
			statesEach := name == "captions" && f.Kind == "baseline-notes"
			if !strings.Contains(text, words) && !sharesLine && !statesEach {
				all = append(all, fmt.Sprintf("only JSON, and not the %s, has %q", name, f.Text))
			}
		}
	}
	if len(o.file.Runs) > 1 {
		return all
	}
	r, healthy := o.file.Runs[0], o.file.Outcomes[0].Kind == "ok"
	for _, d := range denials {
		for _, condition := range d.conditions {
			if words := d.words.FindString(o.texts["terminal"]); words != "" && (healthy || o.meets(condition)) {
				all = append(all, fmt.Sprintf("the terminal says %q, but the outcome is ok or %s is met", words, condition))
			}
		}
	}
	answers := gate.Withheld(gate.Claim{Side: caveat.Side{Runs: o.file.Runs}}).Valid()
	for name, flag := range map[string]bool{"unsteady": r.Unsteady() != "", "unstable": r.Unstable(), "overloaded": r.Overloaded()} {
		if strings.Contains(o.csv, ",all,"+name+",1,") != flag || o.meets(name+" < 1") != (answers && !flag) || flag && healthy {
			all = append(all, "JSON, CSV and --require differ in "+name)
		}
	}
	if !strings.Contains(o.csv, ","+o.file.Outcomes[0].Kind+"\n") {
		all = append(all, "JSON and CSV differ in the outcome")
	}
	if !healthy && !slices.ContainsFunc(o.file.Findings, isCaveat) {
		all = append(all, "no caveat states the outcome "+o.file.Outcomes[0].Kind)
	}
	return all
}

var runCommandText = regexp.MustCompile(`(?m)simulate run --(.*\\\n)*.*$`)

// refusedSuggestions returns the errors of the commands that report and compare suggest, with and without each remedy. others
// are the texts of further commands.
func (o *outputs) refusedSuggestions(others ...string) (all []string) {
	summary, _, _ := command(nil, "", "report", o.path)
	details, _, _ := command(nil, "", "report", o.path, "--details")
	try := func(c shell.Command) {
		args := append(shell.Split(c.Without("follow").String())[1:], "--print-spec")
		if _, errs, code := command(nil, "", args...); code != exitOK {
			all = append(all, fmt.Sprintf("%v is refused: %s", c, errs))
		}
	}
	for _, text := range runCommandText.FindAllString(strings.Join(append(others, summary, details), "\n"), -1) {
		try(shell.ParseCommand(strings.ReplaceAll(text, "\\\n", "")))
	}
	for _, f := range o.file.Findings {
		// The remedy of a finding must at least suit the row that it names first.
		at := slices.IndexFunc(o.file.Runs, func(r *reports.Result) bool { return f.Scope == nil || r.Protocol() == f.Scope[0] })
		remedied := shell.ParseCommand(o.file.Runs[max(at, 0)].Command)
		for _, change := range f.Remedy {
			remedied = remedied.Without(change.Setting)
		}
		flags, _, _ := strings.Cut(f.Remedy.String(), " without ")
		try(shell.ParseCommand(remedied.String() + " " + flags))
	}
	return all
}

var assessedRow = regexp.MustCompile(`(?m)^\W+(\w+ latency|starved share) .*  (regression|improvement|not comparable)$`)

// contradictionsWith compares two results in both directions. A value that meets no bound must not decide for its side.
func (o *outputs) contradictionsWith(other *outputs) (all []string) {
	forward, _, _ := command(nil, "", "compare", o.path, other.path)
	backward, _, _ := command(nil, "", "compare", other.path, o.path)
	for _, c := range []struct {
		text     string
		old, new *outputs
	}{{forward, o, other}, {backward, other, o}} {
		for _, row := range assessedRow.FindAllStringSubmatch(plainSpaces.Replace(c.text), -1) {
			better, worse := c.new, c.old
			if row[2] == "regression" {
				better, worse = worse, better
			}
			bound := strings.Fields(row[1])[0] + map[bool]string{true: " < 1000h", false: " < 1%"}[strings.HasSuffix(row[1], "latency")]
			if row[2] != "not comparable" && !better.meets(bound) && worse.meets(bound) {
				all = append(all, fmt.Sprintf("%s is a %s, although the better side does not meet %s", row[1], row[2], bound))
			}
		}
	}
	return append(all, o.refusedSuggestions(forward, backward)...)
}

var plainSpaces = strings.NewReplacer("\u00a0", " ")

// heavyRun draws a short run near or beyond its capacity, which few cases of the fuzzer are.
func heavyRun(seed int) string {
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	line := fmt.Sprint("run --distribution zipfian --keys 500 --ops 4 --duration 2s --seed ", seed)
	for _, choices := range [][]string{
		{"--protocol 2pl", "--protocol occ", "--protocol to", "--protocol 2pl-woundwait"},
		{
			"--replication quorum --clients 300", "--replication quorum --rate 1500", "--replication quorum --rate 2000 --max-open 50",
			"--replication quorum --rate 400 --clients 200 --fault surge=6:clients@700ms+300ms", "--replication quorum --rate 1200 --fault surge=2:clients@1s+200ms",
			"--clients 300 --think exp:700ms --fault slow-disk=30:n1@800ms+300ms", "--rate 200 --fault crash:n1@1s",
		},
		{"", "", "--max-attempts 3", "--deadline 300ms", "--classes hi:1:ops=4;lo:1:ops=4 --priority hi=1"},
	} {
		line += " " + choices[random.IntN(len(choices))]
	}
	return line
}

func admissionOrder(line string) string {
	if strings.Contains(line, "--priority") {
		return "priority"
	}
	return "lifo"
}

func simulatedOutputs(t *testing.T, args ...string) *outputs {
	stored, errs, code := command(sim.Run, "", append(args, "--format", "json")...)
	if code == exitBadInput {
		t.Fatal(errs)
	}
	return outputsOf(t, saved(t, "results.json", stored), "")
}

func TestOutputsAgree(t *testing.T) {
	space := fuzzer.Space{Seed: 1, Protocols: []string{"2pl", "occ", "to", "si", "2pl-nowait", "calvin", "spanner"}}
	for n := 1; n <= suite.Choose(t, 1, 30); n++ {
		c, err := space.Case(n)
		if err != nil {
			t.Fatal(err)
		}
		run, err := c.Run()
		if err != nil {
			t.Fatal(err)
		}
		r, err := sim.Run(t.Context(), run, sim.Options{})
		var stored strings.Builder
		if err != nil || reports.WriteJSON(&stored, []*reports.Result{r}, "") != nil {
			t.Fatal(err)
		}
		heavy := func(flags string) *outputs { return simulatedOutputs(t, strings.Fields(heavyRun(n)+flags)...) }
		fifo, reordered := heavy(" --mpl 8"), heavy(" --mpl 8 --admission-order "+admissionOrder(heavyRun(n)))
		if problems := fifo.contradictionsWith(reordered); problems != nil {
			t.Errorf("%s:\n%s", reordered.file.Runs[0].Command, strings.Join(problems, "\n"))
		}
		for _, o := range []*outputs{outputsOf(t, saved(t, "results.json", stored.String()), ""), heavy(""), reordered} {
			t.Log("outcome:", o.file.Outcomes[0].Kind)
			if problems := append(o.contradictions(), o.refusedSuggestions()...); problems != nil {
				t.Errorf("%s:\n%s", o.file.Runs[0].Command, strings.Join(problems, "\n"))
			}
		}
	}
}

const skewed = "run --replication quorum --distribution zipfian "

func TestOverloadUnderFaultsFailsItsConditions(t *testing.T) {
	o := simulatedOutputs(t, strings.Fields(skewed+"--protocol 2pl --theta 0.9 --rate 700 --clients 100 --fault surge=2:clients@2s+500ms --duration 5s")...)
	if r := o.file.Runs[0]; !r.Overloaded() || !r.Unstable() || o.contradictions() != nil {
		t.Errorf("overloaded %v, unstable %v, %q", r.Overloaded(), r.Unstable(), o.contradictions())
	}
	// The comparison of outputs must notice a condition that passes, and a finding that is lost.
	o.meets, o.texts["report"] = func(string) bool { return true }, ""
	if got := fmt.Sprint(o.contradictions()); !strings.Contains(got, "overloaded < 1 is met") || !strings.Contains(got, "not the report") {
		t.Errorf("the contradictions are %s", got)
	}
}

func TestCaptionsHaveNoFindingsOfTheirOwn(t *testing.T) {
	o := simulatedOutputs(t, strings.Fields(skewed+"--protocol occ --classes s:999:ops=2;l:1:ops=200 --duration 3s")...)
	for name, text := range o.texts {
		if !strings.Contains(text, "no commits: ") || strings.Contains(text, "too short: ") {
			t.Errorf("want only the class without commits in the %s: %.1500s", name, text)
		}
	}
}

func TestLossesDecideARankingByLosses(t *testing.T) {
	wantOutput(t, skewed+"--protocol occ,to --max-attempts 2 --requests 1000 --seed 1..2 --metric failed", 0, " best")
}
