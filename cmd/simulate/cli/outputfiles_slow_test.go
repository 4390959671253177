//go:build slow

package cli

import (
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"interleave/internal/base/outdir"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// An outputRow is a command whose outputs all have names that begin with OUT.
type outputRow struct {
	covers string // the outputs, as COMMAND --FLAG or as "key KEY", separated by commas
	line   string
	// again is added to the line of each later command, so that it has something new to write.
	again string
	// isSlow has the files tested together, apart from those that decide how the others are treated.
	isSlow bool
	// call replaces the line, for a command that builds the web UI or waits for other machines. n counts the calls.
	call func(env *environment, n int) error
}

const (
	tinyRun         = "run --protocol 2pl --clients 2" + tinySettings
	tinyAnalysis    = "sensitivity --protocol 2pl,occ --clients 2 --vary backoff=10us,50ms" + tinySettings
	tinyCalibration = "calibrate in/m.csv --distribution uniform --replication none --requests 20 --warmup 1ms"
	tinyMeasurement = shortMeasurement + "--requests 10 --clients 2 --nodes 1 --replicas 1 --slices 1"
	deadlocked      = "schedule 'w1(x) w2(y) w1(y) w2(x) c1 c2' --protocol 2pl"
)

var outputRows = []outputRow{
	{covers: "run --history, run --trace, run --svg, run --html", line: tinyRun + " --history OUT.jsonl --trace OUT.json --svg OUT.svg --html OUT.html", again: "--seed 2"},
	{covers: "run --svg", line: tinyRun + " --follow 1 --svg OUT", again: "--seed 2"},
	{covers: "key history", line: "run --spec in/history.yaml", again: "--ops 2"},
	{covers: "key data-dir", line: tinyRun + " --data-dir OUT"},
	{covers: "run --figures", line: tinyRun + " --figures OUT", again: "--seed 2"},
	{covers: "run --out", line: "run --spec in/figures.yaml --out OUT", again: "--clients 2,3,4"},
	{covers: "run --out", line: tinyLimits + " --out OUT"},
	{covers: "explain --svg", line: "explain --protocol 2pl --svg OUT", again: "--protocol occ"},
	{covers: "tune --out", line: tinyTuning + " --out OUT"},
	{covers: "tune --html, tune --figures", line: tinyTuning + " --html OUT.html --figures OUT"},
	{covers: "sensitivity --out", line: tinyAnalysis + " --out OUT"},
	{covers: "sensitivity --html, sensitivity --figures", line: tinyAnalysis + " --html OUT.html --figures OUT"},
	{covers: "calibrate --out, calibrate --html", line: tinyCalibration + " --out OUT --html OUT.html"},
	{covers: "report --html, report --figures", line: "report in/r.json --html OUT.html --figures OUT"},
	{covers: "nightly --dir", line: "nightly --spec in/run.yaml --dir OUT"},
	{covers: "test --out", line: "test in/class --out OUT", again: "--schedules 7"},
	{covers: "test --out", line: "test in/canvas --out OUT", again: "--column other"},
	{covers: "lab --copy", line: "lab anomalies --copy OUT"},
	{covers: "new", line: "new OUT.py"},
	{covers: "schedule --svg", line: deadlocked + " --svg OUT"},
	{covers: "schedule --precedence, schedule --timeline, schedule --waits", line: deadlocked + " --precedence OUT.dot --timeline OUT.svg --waits OUT2.svg"},
	{covers: "measure --out, measure --html, measure --figures", line: tinyMeasurement + " --out OUT --html OUT.html --figures OUT2", isSlow: true},
	// The local nodes of a measurement are processes of simulate join.
	{covers: "measure --data-dir, join --data-dir, key history", line: tinyMeasurement + " --data-dir . --history OUT"},
	{covers: "measure --key", call: func(env *environment, _ int) error { return createKey(env, "OUT") }},
	{covers: "serve --out", call: func(env *environment, n int) error {
		_ = os.Mkdir("OUT", 0o777)
		return saveSite(env, "OUT", map[string][]byte{"index.html": fmt.Append(nil, "page ", n), "lib/a.js": fmt.Append(nil, "script ", n)})
	}},
}

// notOutputs are the flags and keys that take free text, and write nothing there.
var notOutputs = strings.Fields(`spec protocol-file ycsb-file assignment gradebook column file speed accept defaults advertise link listen
	figure-width panels relative-to x protocol start-time metric only maximize minimize`)

func TestEveryOutputHasARow(t *testing.T) {
	covered := []string{"join --key"} // Only measure creates that file.
	for _, row := range outputRows {
		covered = append(covered, strings.Split(row.covers, ", ")...)
	}
	check := func(output, name string) {
		if !slices.Contains(covered, output) && !slices.Contains(notOutputs, name) {
			t.Errorf("%s: add a row to outputRows, or its name to notOutputs", output)
		}
	}
	namesPath := regexp.MustCompile("(?i)`(file|dir|path|folder)\\w*`")
	for _, c := range newRootCommand(&environment{out: io.Discard}).Commands() {
		c.Flags().VisitAll(func(f *pflag.Flag) {
			_, isText := f.Value.(*textFlag)
			_, isOutput := f.Value.(*outputFlag)
			if !isSetting(f) && (isText || isOutput || namesPath.MatchString(f.Usage)) {
				check(c.Name()+" --"+f.Name, f.Name)
			}
		})
	}
	for _, f := range spec.Fields() {
		if f.Outside {
			check("key "+f.Name, f.Name)
		}
	}
}

// TestNoOutputLosesAFile puts a user's file at each path that a command writes, and edits each file that it wrote. The
// command may move those files or refuse, but their contents must remain.
func TestNoOutputLosesAFile(t *testing.T) {
	const run = "protocol: 2pl\ndistribution: uniform\nreplication: quorum\nrequests: 40\nwarmup: 5ms\n"
	t.Chdir(t.TempDir())
	write(t, "run.yaml", run)
	inputs := map[string]string{
		"in/run.yaml": run, "in/history.yaml": run + "history: OUT\nseed: [1, 2]\n", "in/figures.yaml": run + "clients: [2, 4]\nfigures: [throughput]\n",
		"in/m.csv": "protocol,clients,throughput\n2pl,1,20000\n", "in/r.json": stdoutOf(t, "run", "--spec", "run.yaml", "--format", "json"),
		"in/class/ann/essay.txt": "", "in/class/bob/essay.txt": "", "in/canvas/ann_101_text.html": "",
	}
	for _, row := range outputRows {
		t.Run(row.covers, func(t *testing.T) {
			calls := 0
			// execute runs the command in a new directory with the inputs and the files, and returns the files that are left.
			execute := func(files map[string]string, more string) (left map[string]string, errs string) {
				t.Chdir(t.TempDir())
				writeTree(t, inputs)
				writeTree(t, files)
				if calls++; row.call != nil {
					errs = fmt.Sprint(row.call(&environment{out: io.Discard, err: io.Discard}, calls))
				} else {
					_, errs, _ = command(shared, "", words(t, row.line+" "+more)...)
				}
				left = allContents(t, ".")
				maps.DeleteFunc(left, func(name, _ string) bool { return strings.HasPrefix(name, "in/") })
				return left, errs
			}
			written, errs := execute(nil, "")
			if len(written) == 0 {
				t.Fatalf("nothing was written: %s", errs)
			}
			repeated, errs := execute(written, row.again)
			for name := range repeated { // order: each is checked alone
				if slices.Contains(strings.Split(name, "/"), outdir.Previous) {
					t.Errorf("repeating the command has left %s: %s", name, errs)
				}
			}
			wantKept := func(what string, base, own map[string]string, more string) {
				files := maps.Clone(own)
				for name, text := range base { // order: into a map
					if _, isOwn := own[name]; !isOwn {
						files[name] = text
					}
				}
				left, errs := execute(files, more)
				for name, text := range own { // order: each is checked alone
					// The history of a nightly job grows at its end.
					if !slices.ContainsFunc(slices.Collect(maps.Values(left)), func(found string) bool { return strings.HasPrefix(found, text) }) {
						t.Errorf("%s %s is lost: %s", what, name, errs)
					}
				}
			}
			wantKept("the user's", nil, map[string]string{"OUT": "mine\n", "OUT2": "mine too\n"}, "")
			for _, group := range fileGroups(written, row.isSlow) {
				edited, own := map[string]string{}, map[string]string{}
				for _, name := range group {
					own[name] = "my own " + name + "\n"
					edited[name] = written[name] + "# my edit of " + name + "\n"
				}
				wantKept("the user's", nil, own, "")
				wantKept("the edited", written, edited, row.again)
			}
		})
	}
}

// fileGroups returns the files that are tested together. Each has a group of its own, since a refusal because of one file would
// hide the loss of another, except for the many runs and figures.
func fileGroups(files map[string]string, coarse bool) [][]string {
	groups := map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		key, stem := name, strings.TrimSuffix(name, path.Ext(name))
		if coarse && path.Base(name) != store.FitFile && path.Base(name) != outdir.RecordFile {
			key = ""
		} else if _, isFigure := files[stem+".pdf"]; isFigure {
			key = path.Dir(name) + " figures"
		} else if strings.HasSuffix(name, store.RunSuffix) {
			key = path.Dir(name) + " runs"
		}
		groups[key] = append(groups[key], name)
	}
	return slices.Collect(maps.Values(groups))
}

func writeTree(t *testing.T, files map[string]string) {
	t.Helper()
	for name, text := range files { // order: each has its own path
		if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
			t.Fatal(err)
		}
		write(t, name, text)
	}
}
