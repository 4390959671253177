package cli

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webexperiment"
	"interleave/cmd/internal/webresult"
	"interleave/cmd/internal/webwatch"
	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim"
	"interleave/sim/pool"
)

// A caveatOutput is one way to present a comparison.
type caveatOutput struct {
	name   string // a command with any of its flags, or a package of the web UI
	render func(*testing.T, caveatExample) string
	own    ownMarks
	never  []note.Kind // the kinds that cannot arise in it
}

// ownMarks has the words with which an output shows some kinds in place of their marks.
type ownMarks = map[note.Kind]string

var (
	ofPeaks = []note.Kind{finding.NoPeak, finding.LowerBound, finding.MissedCondition}
	// These need a choice of the metric.
	ofTotalsAndClasses = []note.Kind{finding.UnequalLength, finding.TradeOff}
	ofMetrics          = []note.Kind{finding.Undefined, finding.UnequalLength, finding.TradeOff}
	// The other outputs always have several seeds, or name no leader.
	ofOneSeed  = []note.Kind{finding.OneSeed}
	ofRankings = []note.Kind{finding.OneSeed, finding.UnequalSettings, finding.FewerLatches, finding.KeyHints, finding.FreeDecisions}
	// A search of this version has no such run.
	ofOldResults = []note.Kind{finding.OwnHotSets}
	// The sides of a regression test, and the protocols in Watch, have the same deadline.
	ofDeadlines = []note.Kind{finding.LongerDeadline}
)

func caveatOutputs() []caveatOutput {
	const sweep, tune, sensitivity = "--ops 1..6", "--vary backoff --budget 40", "--vary fsync"
	rejected := ownMarks{finding.Undefined: "rejected"}
	findings := ownMarks{finding.NoPeak: "no load meets", finding.HiddenGroup: "throughput of zone:far"}
	all := []caveatOutput{
		{"run --format answer", printed("run"), nil, nil},
		{"run, as a table", printed("run " + sweep), nil, nil},
		{"run, as a grid", printed("run --keys 100..800:100 " + sweep), nil, nil},
		{"run, as counts", printed("run --keys 100,200,300 --cpus 1..3 --ops 1..3"), nil, nil},
		{"run --x", printed("run --x ops --ops 1,2"), nil, nil},
		{"run --fault", printed("run --replication raft --fault crash:n1@1s"), nil, slices.Concat(ofRankings, []note.Kind{finding.ClientLimit, finding.Unstable, finding.TooShort, finding.Unsteady, finding.ShortWindow})},
		{"run --format table", printed("run --details"), nil, nil},
		{"run --until", printed("run --until abort_ratio>0.9"), nil, slices.Concat(ofPeaks, ofMetrics, ofOneSeed, ofOldResults)},
		{"run --html", written("run --html", ""), nil, nil},
		{"run --figures", written("run --charts throughput --figures", "captions*.txt"), nil, nil},
		{"measure", measuredAndPredicted, nil, slices.Concat(ofPeaks, ofTotalsAndClasses)},
		{"tune", printed("tune " + tune), rejected, slices.Concat(ofPeaks, ofOneSeed)},
		{"tune --html", written("tune "+tune+" --html", ""), rejected, slices.Concat(ofPeaks, ofOneSeed)},
		{"tune --figures", written("tune "+tune+" --figures", "captions*.txt"), nil, slices.Concat(ofPeaks, ofOneSeed)},
		{"sensitivity", printed("sensitivity " + sensitivity), nil, ofOneSeed},
		{"sensitivity --html", written("sensitivity "+sensitivity+" --html", ""), nil, ofOneSeed},
		{"sensitivity --figures", written("sensitivity "+sensitivity+" --figures", "captions*.txt"), nil, ofOneSeed},
		{"nightly", secondNight, findings, slices.Concat(ofMetrics, ofRankings, ofDeadlines)},
		{"webexperiment", experimentView("run&seed=1..3"), nil, slices.Concat(ofTotalsAndClasses, ofOneSeed)},
		{"webexperiment tune", experimentView("tune&vary=backoff&budget=40"), nil, slices.Concat(ofPeaks, ofMetrics, ofOneSeed)},
		{"webexperiment sensitivity", experimentView("sensitivity&vary=fsync"), nil, slices.Concat(ofMetrics, ofOneSeed)},
		{"webwatch", watchView, nil, slices.Concat(ofDeadlines, ofPeaks, ofTotalsAndClasses)},
	}
	for _, format := range formats {
		if !format.isText() {
			all = append(all, caveatOutput{"run --format " + string(format), printed("run --format " + string(format)), nil, nil})
		}
	}
	for _, format := range []string{"text", "markdown", "junit"} {
		all = append(all, caveatOutput{"compare --format " + format, comparedWithFlawless(format), findings, slices.Concat(ofMetrics, ofRankings, ofDeadlines)})
	}
	return all
}

// withoutComparison lists the commands and formats that show no comparison of their own. report has the outputs of the
// command that stored its input.
var withoutComparison = []string{
	"report", "calibrate", "explain", "fuzz", "list", "serve", "verify", "check", "lab", "schedule", "join", "schema", "man", "version", "worker",
	"new", "test",
}

func caveatKinds() []note.Kind {
	return slices.DeleteFunc(finding.Kinds(), func(k note.Kind) bool { return !finding.HasCaveats(k) })
}

// In the default suite, each output gets one kind.
func testCaveats(t *testing.T) {
	outputs := caveatOutputs()
	for _, name := range existingOutputs(t) {
		if !slices.Contains(withoutComparison, name) && !slices.ContainsFunc(outputs, func(o caveatOutput) bool { return strings.HasPrefix(o.name+" ", name+" ") }) {
			t.Errorf("add %q to caveatOutputs, or to withoutComparison", name)
		}
	}
	for _, kind := range caveatKinds() {
		if _, ok := caveatExamples[kind]; !ok {
			t.Fatalf("add %s to caveatExamples", kind)
		}
	}
	for i, o := range outputs {
		t.Run(o.name, func(t *testing.T) {
			controls := map[string]string{}
			kinds := slices.DeleteFunc(caveatKinds(), func(k note.Kind) bool { return slices.Contains(o.never, k) })
			for k, kind := range kinds {
				if !suite.Samples(t, len(kinds), i, k) {
					continue
				}
				example := caveatExamples[kind]
				key := fmt.Sprint(example.flawless())
				if controls[key] == "" {
					controls[key] = o.render(t, example.flawless())
				}
				mark := cmp.Or(o.own[kind], finding.Mark(kind))
				count := func(text string) int { return strings.Count(strings.ToLower(oneLine(text)), mark) }
				if text := o.render(t, example); count(text) <= count(controls[key]) {
					t.Errorf("%s: the flaw adds no %q to:\n%.2500s", kind, mark, text)
				}
			}
		})
	}
}

// existingOutputs names all commands with their pages and figures, the formats of run, and the packages of the web UI that
// rank results.
func existingOutputs(t *testing.T) (names []string) {
	for _, s := range subcommands() {
		c := s.new(&environment{})
		names = append(names, c.Name())
		for _, flag := range []string{"html", "figures"} {
			if c.Flags().Lookup(flag) != nil && !slices.Contains(withoutComparison, c.Name()) && c.Name() != "measure" { // it has those of run
				names = append(names, c.Name()+" --"+flag)
			}
		}
	}
	for _, format := range formats {
		names = append(names, "run --format "+string(format))
	}
	files, _ := filepath.Glob("../../internal/web*/*.go")
	for _, file := range files {
		if strings.Contains(textOfFiles(t, file), `"interleave/reports/analysis/rank"`) {
			names = append(names, filepath.Base(filepath.Dir(file)))
		}
	}
	return names
}

func textOfFiles(t *testing.T, pattern string) (text string) {
	files, _ := filepath.Glob(pattern)
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		text += string(data)
	}
	return text
}

// run executes a command on the settings of the example.
func (e caveatExample) run(line string) (stdout, stderr string) {
	name, flags, _ := strings.Cut(line, " ")
	line = fmt.Sprintf("%s --protocol %s --distribution %s --rate %d --add-clients=false %s", name, e.sides(name, " --"), e.keys(" --%s=%v"), e.rate, flags)
	if !strings.Contains(flags, "--replication") {
		line += " --replication quorum"
	}
	if e.deadline != "" {
		line += " --deadline " + e.deadline
	}
	if e.classes != "" {
		line += " --classes " + e.classes
	}
	if e.classes != "" && name == "run" {
		line += " --seed 1..3"
	}
	if e.metric != "" && name == "tune" {
		line += " --minimize " + e.metric
	} else if e.metric != "" {
		line += " --metric " + e.metric
	}
	stdout, stderr, _ = command(e.engine, "", strings.Fields(line)...)
	return stdout, stderr
}

func printed(line string) func(*testing.T, caveatExample) string {
	return func(_ *testing.T, e caveatExample) string {
		stdout, stderr := e.run(line)
		return stderr + stdout
	}
}

func written(line, pattern string) func(*testing.T, caveatExample) string {
	return func(t *testing.T, e caveatExample) string {
		path := filepath.Join(t.TempDir(), "out")
		e.run(line + " " + path)
		return textOfFiles(t, filepath.Join(path, pattern))
	}
}

func (e caveatExample) results(t *testing.T) []*reports.Result {
	stdout, stderr := e.run("run --format json")
	results, err := reports.ReadJSON(strings.NewReader(stdout))
	if err != nil {
		t.Fatal(err, stderr)
	}
	return results
}

func saved(t *testing.T, name, text string) string {
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// measuredAndPredicted has the flaw only in the measurements.
func measuredAndPredicted(t *testing.T, e caveatExample) string {
	measured := e.results(t)
	for _, r := range measured {
		r.Measured, r.Digest = &result.Measurement{System: "servers"}, "measured "+r.Digest
	}
	var file strings.Builder
	if err := reports.WriteJSON(&file, append(measured, e.flawless().results(t)...), ""); err != nil {
		t.Fatal(err)
	}
	stdout, stderr, _ := command(nil, "", "report", saved(t, "results.json", file.String()), "--metric", e.ranking())
	return stderr + stdout
}

func comparedWithFlawless(format string) func(*testing.T, caveatExample) string {
	return func(t *testing.T, e caveatExample) string {
		before, _ := e.flawless().run("run --format json --seed 1..3")
		after, _ := e.run("run --format json --seed 1..3")
		stdout, _, _ := command(nil, "", "compare", saved(t, "old.json", before), saved(t, "new.json", after), "--format", format)
		return stdout
	}
}

func secondNight(t *testing.T, e caveatExample) string {
	file := saved(t, "spec.yaml", fmt.Sprintf("{protocol: occ, distribution: %s, replication: quorum, seed: 1..3, requests: 10000, rate: %d, add-clients: false}", e.keys(", %s: %v"), e.rate))
	args := []string{"nightly", "--spec", file, "--dir", filepath.Join(t.TempDir(), "nights")}
	command(e.flawless().engine, "", args...)
	stdout, stderr, _ := command(e.engine, "", args...)
	return stderr + stdout
}

// callView calls a method of the web UI, and returns the JSON of its result.
func callView(t *testing.T, methods []webapi.Method, method string, params map[string]any) []byte {
	request, _ := json.Marshal(map[string]any{"method": method, "params": params})
	var response struct {
		Result json.RawMessage
		Error  string
	}
	if err := json.Unmarshal([]byte(webapi.Serve(t.Context(), methods, string(request), nil)), &response); err != nil || response.Error != "" {
		t.Fatal(err, response.Error)
	}
	return response.Result
}

func (e caveatExample) link(subcommand string) string {
	return fmt.Sprint("protocol=", e.sides(subcommand, "&"), "&distribution=", e.keys("&%s=%v"), "&replication=quorum&add-clients=false&rate=", e.rate, "&deadline=", cmp.Or(e.deadline, "none"))
}

func experimentView(subcommand string) func(*testing.T, caveatExample) string {
	return func(t *testing.T, e caveatExample) string {
		methods := webexperiment.Methods()
		answer := callView(t, methods, "experiment.start", map[string]any{"link": e.link(subcommand) + "&command=" + subcommand})
		for {
			var step struct {
				Done bool
				View json.RawMessage
				Jobs []struct {
					Index int
					Job   string
				}
			}
			if err := json.Unmarshal(answer, &step); err != nil || step.Done {
				return string(step.View)
			}
			var finished []map[string]any
			for _, j := range step.Jobs {
				var job pool.Job
				if err := json.Unmarshal([]byte(j.Job), &job); err != nil {
					t.Fatal(err)
				}
				r, _ := e.engine(t.Context(), job.Spec, sim.Options{})
				encoded, _ := webresult.Encode(r)
				finished = append(finished, map[string]any{"index": j.Index, "result": encoded})
			}
			answer = callView(t, methods, "experiment.record", map[string]any{"results": finished})
		}
	}
}

func watchView(t *testing.T, e caveatExample) string {
	var runs []webwatch.Finished
	for _, r := range e.results(t) {
		encoded, _ := webresult.Encode(r)
		runs = append(runs, webwatch.Finished{Result: encoded, Span: 1e9})
	}
	return string(callView(t, webwatch.Methods(), "watch.summarize", map[string]any{"link": e.link("run"), "runs": runs}))
}
