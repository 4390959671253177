package cli

import (
	"context"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// A positiveAnswer is a command that gives one, unless its runs have a defect.
type positiveAnswer struct {
	name, line string
	words      string // a pattern for the answer in every output that has it
	again      string // the flags with which simulate report repeats it
	// ofLatency says that the answer is about the latency of an open loop, which a short window understates.
	ofLatency bool
	// slow leaves the answer to the slow tests, because its search takes many runs.
	slow bool
}

const (
	lightLoad = " --distribution uniform --ops 4 --replication none --requests 300 --warmup 30ms --clients 8 "
	rivals    = " --protocol 2pl,2pl-ordered" + lightLoad
	leadWords = `\d% +best|has the (highest|lowest)`
	gainWords = `"improved"|[Tt]uning (improves|lowers)`
)

var positiveAnswers = []positiveAnswer{
	{name: "lead", line: "run" + rivals + "--seed SEEDS", words: leadWords},
	{name: "lead in latency", line: "run" + rivals + "--seed SEEDS --rate 500 --metric p50", words: leadWords, again: "--metric p50", ofLatency: true},
	{name: "lower bound", line: "run" + rivals + "--seed SEED --require throughput>1", words: `met +throughput`, again: "--require throughput>1"},
	{name: "upper bound", line: "run" + rivals + "--seed SEED --rate 500 --require p99<1s", words: `met +p99`, again: "--require p99<1s", ofLatency: true},
	{
		name: "limit", line: "run --protocol 2pl --distribution uniform --ops 1 --replication none --requests 200 --warmup 20ms --clients 2 --rate 2000 --seed SEED --until p99>20ms",
		words: `is confirmed|"confirmed": true|\d arrivals/s`, ofLatency: true, slow: true,
	},
	{
		name: "peak", line: "run --protocol 2pl-nowait --distribution zipfian --keys 20 --ops 2 --replication none --requests 300 --warmup 20ms --clients peak --seed SEED --subject-to p99<5ms",
		words: `% +1\.00×|"shape": "bounded"`, slow: true,
	},
	{name: "gain", line: "tune" + rivals + "--vary commit,write-path --budget 40", words: gainWords + `| leads \S+ by|Use \S+ with`, slow: true},
	{name: "gain in latency", line: "tune --protocol 2pl" + lightLoad + "--vary commit --budget 40 --rate 500 --minimize p50", words: gainWords, ofLatency: true, slow: true},
	{
		name: "constraint", line: "tune --protocol 2pl" + lightLoad + "--vary mpl=4,8 --budget 40 --rate 500 --subject-to p99<1s",
		words: `: met|"met": true`, ofLatency: true, slow: true,
	},
	{name: "sensitivity", line: "sensitivity" + rivals + "--vary cpus", words: `ranking holds|/s +ahead`, slow: true},
	{name: "exercise", line: "run --link protocol=2pl&distribution=uniform&replication=none&requests=300&seed=SEED&goal=throughput>=1", words: `: solved`},
}

// withNote returns an engine whose results all have a note, and are otherwise real.
func withNote(kind note.Kind) pool.Engine {
	return func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		res, err := shared(ctx, r, o)
		if err == nil {
			res.AddNotes(finding.Note(kind, note.Args{}))
		}
		return res, err
	}
}

func (a positiveAnswer) lineWith(seed int) string {
	return strings.NewReplacer("SEEDS", fmt.Sprintf("%d..%d", seed, seed+2), "SEED", fmt.Sprint(seed)).Replace(a.line)
}

// outputs returns what the command prints, and what becomes of its results after they have been stored and read again.
func (a positiveAnswer) outputs(t *testing.T, engine pool.Engine, seed int) map[string]string {
	dir, all := t.TempDir(), map[string]string{}
	execute := func(name, line string, more ...string) string {
		out, errs, code := command(engine, "", append(strings.Fields(line), more...)...)
		if code == exitBadInput {
			t.Fatalf("%s: %s", line, errs)
		}
		all[name] = plainSpaces.Replace(out + errs)
		return out
	}
	line, out := a.lineWith(seed), []string{"--out", dir + "/out"}
	if strings.HasPrefix(line, "run") && a.name != "limit" {
		out = append(out, "--charts", "throughput")
	}
	execute("terminal", line, out...)
	file := saved(t, "stored.json", execute("JSON", line+" --format json"))
	execute("report of the directory", "report "+a.again, dir+"/out")
	execute("report of the JSON", "report "+a.again, file, "--html", dir+"/report.html")
	if a.name != "limit" { // Its page shows only the runs.
		firstScreen, _, _ := strings.Cut(fileText(t, dir+"/report.html"), "</section>")
		all["page"] = markup.ReplaceAllString(firstScreen[strings.Index(firstScreen, "<body"):], "")
	}
	return all
}

func TestNoAnswerBesideAFindingThatInvalidatesIt(t *testing.T) {
	withSlow := suite.Choose(t, false, true)
	checkAnswersAreWithheld(t, suite.Choose(t, 1, 2), func(a positiveAnswer) bool { return !a.slow || withSlow })
}

// checkAnswersAreWithheld checks each selected answer once in every round, with a random seed and defect.
func checkAnswersAreWithheld(t *testing.T, rounds int, selected func(positiveAnswer) bool) {
	random := rand.New(rand.NewPCG(1, 0))
	for range rounds {
		for _, a := range positiveAnswers {
			defects := []note.Kind{finding.NoFault, finding.NothingCommitted}
			if defects = defects[random.IntN(len(defects)):][:1]; a.ofLatency {
				defects = append(defects, finding.ShortWindow)
			}
			seed, answer := 1+random.IntN(1000), regexp.MustCompile(a.words)
			if !selected(a) {
				continue
			}
			t.Run(fmt.Sprint(a.name, " ", seed), func(t *testing.T) {
				out, errs, _ := command(shared, "", strings.Fields(a.lineWith(seed))...)
				if sound := plainSpaces.Replace(out + errs); !answer.MatchString(sound) {
					t.Fatalf("sound runs give no answer:\n%s", sound)
				}
				for _, defect := range defects {
					for name, text := range a.outputs(t, withNote(defect), seed) { // order: independent cases
						if words := answer.FindString(text); words != "" {
							t.Errorf("despite %s, the %s says %q:\n%.1500s", defect, name, words, text)
						}
					}
				}
			})
		}
	}
}

func TestInvalidRunsRuleOutNoRegression(t *testing.T) {
	line := strings.Fields("run" + rivals + "--format json")
	sound, _, _ := command(shared, "", line...)
	invalid, _, _ := command(withNote(finding.NoFault), "", line...)
	for stored, want := range map[string]int{sound: exitOK, invalid: exitInconclusive} { // order: independent cases
		file := saved(t, "stored.json", stored)
		wantOutput(t, "compare "+file+" "+file, want)
	}
}

func TestNoWinnerWhileRunsAreMissing(t *testing.T) {
	dir := t.TempDir()
	part := func(i int) string {
		line := fmt.Sprintf("run --protocol 2pl,2pl-ordered,occ%s--seed 1..3 --format json --part %d/3 --require throughput>1 --charts throughput --out", lightLoad, i)
		out, errs, code := command(shared, "", append(strings.Fields(line), dir)...)
		if code != exitOK {
			t.Fatalf("part %d exits with %d: %s", i, code, errs)
		}
		return saved(t, "part.json", out)
	}
	first, second := part(1), part(2)
	stored, _, _ := command(nil, "", "report", dir, "--format", "json")
	file := saved(t, "stored.json", stored)
	// Release 0.11.0 wrote no commands, but only the finding.
	former := saved(t, "former.json", strings.Replace(stored, `"missing"`, `"ignored"`, 1))
	for _, paths := range []string{dir, file, former, first + " " + second} {
		wantOutput(t, "report "+paths, exitInconclusive, "3 of 9 runs missing", "There is no winner")
		wantOutput(t, "report --require throughput>1 "+paths, exitInconclusive, "INCONCLUSIVE")
		wantOutput(t, "report --format csv "+paths, exitInconclusive, ",missing_runs,outcome", ",3,ok")
		wantOutput(t, "report --format csv-wide "+paths, exitInconclusive, ",missing_runs,outcome", ",3,ok")
	}
	if results, err := readResults(&environment{}, dir); err != nil || results[0].MissingRuns() != 3 {
		t.Errorf("compare does not see the missing runs (%v)", err)
	}
	last := part(3)
	for _, paths := range []string{dir, file + " " + last, first + " " + second + " " + last} {
		wantOutput(t, "report --require throughput>1 "+paths, exitOK, "% best", "met")
	}
}

func TestConfirmedLoadMeetsItsBound(t *testing.T) {
	const line = "run --protocol 2pl --distribution uniform --ops 2 --clients 4 --rate 500 --until p99>50ms --requests 300 --replication quorum --format json"
	stored, _, _ := command(shared, "", strings.Fields(line)...)
	limit := resultFile(t, stored).Limits[0]
	if !limit.Confirmed || limit.Load < 1000 {
		t.Fatalf("the limit is %+v", limit)
	}
	for _, c := range limit.Commands {
		wantOutput(t, strings.TrimPrefix(c, "simulate ")+" --require p99<=50ms", exitOK, "met")
	}
}
