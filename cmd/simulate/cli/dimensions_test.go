package cli

import (
	"context"
	"encoding/csv"
	"encoding/xml"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/result/fake"
	"interleave/sim"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// linear is an engine that simulates nothing. Its throughput is proportional to the clients, and higher with each
// technique of an ablation.
func linear(_ context.Context, r spec.Run, _ sim.Options) (*reports.Result, error) {
	planned, err := store.Planned(spec.New(), []spec.Run{r})
	if err != nil {
		return nil, err
	}
	throughput := 100 * float64(r.Clients)
	for _, faster := range []bool{r.Pipeline, r.Design().BuffersWrites(), r.Commit == "parallel"} {
		if faster {
			throughput *= 2
		}
	}
	out := fake.WithMetrics(r.Protocol, `"ops":1`, 1, [4]float64{throughput, 0.1, 5e6, 0}, 0.01)
	out.Spec, out.Command, out.Version, out.Digest = planned[0].Spec, r.Command(), sim.Version, "d"
	out.Record, out.Latency.MeanNS = planned[0].Record, 1e6
	return out, nil
}

// figuresOf runs a spec on the engine linear in an empty directory, and returns the summary and the names of the figures in f.
func figuresOf(t *testing.T, text, flags string) (summary, names string) {
	t.Helper()
	t.Chdir(t.TempDir())
	out, errs, code := command(linear, text+"\n", words(t, "run --spec - --figures f --charts throughput "+flags)...)
	if code != exitOK {
		t.Fatalf("exit %d: %s%s", code, out, errs)
	}
	files, _ := filepath.Glob("f/*.pdf")
	return out, strings.NewReplacer("f/", "", ".pdf", "").Replace(filepath.ToSlash(strings.Join(files, " ")))
}

// textsIn parses an SVG file, and joins its texts with bars.
func textsIn(t *testing.T, name string) string {
	t.Helper()
	var svg struct {
		Texts  []string `xml:"text"`
		Groups []struct {
			Texts []string `xml:"text"`
		} `xml:"g"`
	}
	if err := xml.Unmarshal([]byte(fileText(t, name)), &svg); err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	for _, g := range svg.Groups {
		svg.Texts = append(svg.Texts, g.Texts...)
	}
	return strings.Join(svg.Texts, "|")
}

// columnOf joins the cells of a CSV column with bars.
func columnOf(t *testing.T, text, head string) string {
	t.Helper()
	records, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil || !slices.Contains(records[0], head) {
		t.Fatalf("no column %s (%v) in:\n%s", head, err, text)
	}
	var cells []string
	for _, record := range records[1:] {
		cells = append(cells, record[slices.Index(records[0], head)])
	}
	return strings.Join(slices.Compact(cells), "|")
}

const hotSpec = "workload: bank\ndistribution: hotspot\nworkload-param: {hot-data: 0.03, hot-ops: [0.2, 0.4, 0.6]}\nprotocol: [occ, 2pl]\n"

func TestAnyNumericDimensionGivesCurves(t *testing.T) {
	const uniform = "distribution: uniform\nprotocol: [2pl, calvin]\n"
	for _, c := range []struct{ text, axis, column, values string }{
		{hotSpec, "0.6|Fraction of accesses to the hot set", "hot-ops", "0.2|0.4|0.6"},
		{"workload: tpcc\nworkload-param: {warehouses: [4, 1, 2]}", "1|2|4|Warehouses", "warehouses", "1|2|4"},
		{uniform + "workload-param: {remote: [0, 0.5, 1], txn-shards: 2}", "1|Fraction of distributed transactions", "remote", "0|0.5|1"},
		{uniform + "param: {epoch: [3ms, 1ms, 10ms]}", "10|Epoch (ms, log scale)", "epoch", "1ms|3ms|10ms"},
		{uniform + "bandwidth: [0, 1GB, 500MB]", "Link bandwidth (bytes/s)|unlimited", "bandwidth", "500MB|1GB|0"},
		{uniform + "mpl: [0, 2, 4, 8]", "8|Multiprogramming level (MPL)|unlimited", "mpl", "2|4|8|0"},
		{
			uniform + "together: [nodes, shards, clients]\nnodes: [3, 6, 12, 24]\nshards: [3, 6, 12, 24]\nclients: [8, 16, 32, 64]",
			"|3|6|12|24|Nodes", "machines", "3|6|12|24",
		},
	} {
		if _, names := figuresOf(t, c.text, ""); names != "throughput" {
			t.Fatalf("%s\ngot the figures %s", c.text, names)
		}
		if got := textsIn(t, "f/throughput.svg"); !strings.Contains(got, c.axis) {
			t.Errorf("%s\ngot the texts %s, want %s", c.text, got, c.axis)
		}
		if got := columnOf(t, fileText(t, "f/throughput.csv"), c.column); got != c.values {
			t.Errorf("%s\ngot the values %s, want %s", c.text, got, c.values)
		}
	}
}

func TestWidthAndScaleAreStoredWithTheSweep(t *testing.T) {
	t.Chdir(t.TempDir())
	wantOutput(t, briefRun+"--protocol 2pl --ops 1,2 --figure-width 120mm --y-scale log --charts throughput --out o", exitOK)
	wantOutput(t, "report o --charts throughput --figures again", exitOK)
	for _, dir := range []string{"o/figures", "again"} {
		if svg := textOfFiles(t, dir+"/throughput*.svg"); !strings.Contains(svg, `width="120mm"`) || !strings.Contains(svg, "(txn/s, log scale)") {
			t.Errorf("%s: want 120 mm and a logarithmic axis in:\n%s", dir, svg)
		}
	}
	wantOutput(t, "verify o", exitOK, "identical contents")
}

func TestLayoutFlags(t *testing.T) {
	const sweep = "protocol: [2pl, to]\ndistribution: uniform\nclients: [2, 4, 8]\npipeline: [false, true]\nseed: 1..2"
	for _, c := range []struct{ flags, names, texts, summary string }{
		{"--x pipeline", "throughput-clients-2 throughput-clients-4 throughput-clients-8", "false|true|Pipeline", "by pipeline clients 2 protocol false true"},
		{"--panels pipeline", "throughput", "(b) Pipeline = true", ""},
		{"--panels protocol --pipeline=true", "throughput", "(b) TO", ""},
		{"--panels metric --charts aborts --pipeline=true", "metrics", "Abort rate", ""},
		{"--relative-to to --pipeline=true", "throughput", "Throughput relative to TO (×)", "2pl 1.00× ±0 1.00× ±0"},
	} {
		summary, names := figuresOf(t, sweep, c.flags)
		if names != c.names || !strings.Contains(oneLine(summary), c.summary) {
			t.Fatalf("%s: got the figures %s and\n%s", c.flags, names, summary)
		}
		file := "f/" + strings.Fields(names)[0] + ".svg"
		wide := strings.Contains(fileText(t, file), `width="175.7mm"`)
		if got := textsIn(t, file); !strings.Contains(got, c.texts) || strings.Count("|"+got, "|2PL|") != 1 || wide != strings.HasPrefix(c.flags, "--panels") {
			t.Errorf("%s: two columns wide: %v; got the texts %s, want one legend and %s", c.flags, wide, got, c.texts)
		}
	}
	for flags, want := range map[string]string{
		"--x ops":                    `x: "ops" is not swept: want one of clients, pipeline, protocol`,
		"--figure-width 54":          `figure-width: "54" is not allowed: want a width from 55mm to 300mm`,
		"--relative-to x":            `relative-to: "x" is not a row: want one of 2pl, to`,
		"--x clients --until p99>1s": "x: cannot be used with --until",
	} { // The engine panics if a run starts.
		if _, errs, code := command(panics, sweep, strings.Fields("run --spec - "+flags)...); code != exitBadInput || !strings.Contains(oneLine(errs), want) {
			t.Errorf("%s: exit %d: %s", flags, code, errs)
		}
	}
}

func TestFlagCanNarrowTheAxisOfASpec(t *testing.T) {
	_, errs, code := command(linear, "ops: [1, 2]\nx: ops", "run", "--spec", "-", "--ops", "3")
	if code != exitOK || !strings.Contains(oneLine(errs), `ignoring the spec's x: "ops" is not swept`) {
		t.Errorf("exit %d: %s", code, errs)
	}
}

func TestAblation(t *testing.T) {
	const rows = "distribution: uniform\nseed: 1..2\nrows: [Base = 2pl commit=two-phase, +Pipe = 2pl commit=two-phase pipeline=true, +Parallel = 2pl commit=parallel pipeline=true]"
	const selected = "distribution: uniform\nprotocol: 2pl\ncommit: [parallel, two-phase]\nwrite-path: [buffered, immediate]\n" +
		"rows: [Base = 2pl commit=two-phase write-path=immediate, +Pipe = 2pl commit=two-phase write-path=buffered, +Parallel = 2pl commit=parallel write-path=buffered]"
	for _, text := range []string{selected, rows} {
		summary, _ := figuresOf(t, text, "")
		if !regexp.MustCompile(`\nBase +2,400/s .*\n\+Pipe +4,800/s .*\n\+Parallel +9,600/s .*\n`).MatchString(summary) {
			t.Errorf("got the summary\n%s", summary)
		}
		if got := textsIn(t, "f/throughput.svg"); !strings.Contains(got, "Base|2,400|+Pipe|4,800|+Parallel|9,600") {
			t.Errorf("got the texts %s", got)
		}
		if got := columnOf(t, fileText(t, "f/throughput.csv"), "row"); got != "Base|'+Pipe|'+Parallel" {
			t.Errorf("got the rows %s", got)
		}
	}
	stored, _, _ := command(linear, rows, "run", "--spec", "-", "--format", "json")
	wide, _, _ := command(linear, stored, "report", "-", "--format", "csv-wide")
	if got := columnOf(t, wide, "row") + " " + columnOf(t, wide, "row_position"); got != "Base|'+Pipe|'+Parallel 1|2|3" {
		t.Errorf("got the rows %s", got)
	}
	if long, _, _ := command(linear, stored, "report", "-", "--format", "csv"); !regexp.MustCompile(`difference,all,throughput,2400,.*'\+Pipe,2,\n`).MatchString(long) {
		t.Errorf("want the difference from the first row in\n%s", long)
	}
	if ratios, _, _ := command(linear, stored, "report", "-", "--relative-to", "+Pipe"); !regexp.MustCompile(`\nBase .* 0.500×.*\n\+Pipe .* 1.00× `).MatchString(ratios) {
		t.Errorf("got the ratios\n%s", ratios)
	}
}

func TestSummaryOfSeveralDimensionsHasValues(t *testing.T) {
	out, _, _ := command(linear, "", strings.Fields("run --protocol 2pl,to,occ --nodes 5 --replicas 1,3,5")...)
	if !strings.Contains(out, "by replicas") || strings.Count(out, "2,400") != 18 {
		t.Errorf("want all 18 throughputs in\n%s", out)
	}
	out, _, _ = command(linear, "", strings.Fields("run --protocol 2pl,to,occ --ops 1..5 --mpl 0,2,4,8 --distribution uniform")...)
	if !regexp.MustCompile(`8 +unlimited\n`).MatchString(out) || strings.Count(out, "  all tie") != 20 || !strings.Contains(out, "2,400") {
		t.Errorf("want the best values, and a grid with a mark in each cell and unlimited last:\n%s", out)
	}
}

func TestAParameterWithoutLimitComesLast(t *testing.T) {
	for protocol, want := range map[string]string{"2pl": `1ms +5ms +unlimited\n`, "2pl-timeout": `0s +1ms +5ms\n`} {
		out, errs, _ := command(linear, "", strings.Fields("run --distribution uniform --param lock-timeout=0s,5ms,1ms --x lock-timeout --protocol "+protocol)...)
		if !regexp.MustCompile(want).MatchString(out) {
			t.Errorf("want the columns %s in\n%s%s", want, out, errs)
		}
	}
}

func TestReportJoinsTheRowsOfExperiments(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, rows := range map[string]string{"a": "B = occ pipeline=true", "b": "C = 2pl, D = 2pl fsync=1ms", "c": "A = occ, B = occ pipeline=true"} {
		out, errs, _ := command(linear, "distribution: uniform\nrows: ["+rows+"]\n", "run", "--spec", "-", "--format", "json")
		if err := os.WriteFile(name+".json", []byte(out), 0o600); err != nil {
			t.Fatal(err, errs)
		}
	}
	for files, want := range map[string]string{"c.json b.json": "A B C D", "b.json c.json": "C D A B", "a.json b.json c.json": "B C D A"} {
		out := stdoutOf(t, strings.Fields("report --relative-to A "+files)...)
		var got []string
		for _, m := range regexp.MustCompile(`(?m)^([A-D]) .*×`).FindAllStringSubmatch(out, -1) {
			got = append(got, m[1])
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: want one table with the rows %s in\n%s", files, want, out)
		}
	}
}

// The directory of --out records the metric and the layout, so its files can be regenerated. Names stay text in all of them.
func TestOutKeepsPresentation(t *testing.T) {
	t.Chdir(t.TempDir())
	const markup, formula = `<script>a&"b"</script>`, "=1+1"
	text := hotSpec + "replication: none\nrequests: 20\nwarmup: 0s\nrows: ['" + markup + " = occ', '" + formula + " = 2pl pipeline=true']\n"
	if _, errs, code := command(sim.Run, text, "run", "--spec", "-", "--metric", "mean", "--relative-to", formula, "--out", "o"); code != exitOK {
		t.Fatalf("exit %d: %s", code, errs)
	}
	if got := textsIn(t, "o/figures/metric-mean.svg"); !strings.HasPrefix(got, markup+"|"+formula+"|") || !strings.Contains(got, "Mean latency relative to "+formula) || !strings.Contains(got, "hot set") {
		t.Errorf("got the texts %s", got)
	}
	if page := fileText(t, "o/report.html"); strings.Contains(page, "<script>a") || !strings.Contains(page, "&lt;script&gt;a&amp;") {
		t.Error("the report does not have the name as text")
	}
	for _, name := range []string{"o/data.csv", "o/figures/metric-mean.csv"} {
		if got := columnOf(t, fileText(t, name), "row"); !strings.HasPrefix(got, markup+"|'"+formula) {
			t.Errorf("%s: got the rows %s", name, got)
		}
	}
	wantOutput(t, "verify o --parallel 1", exitOK, "files regenerated: identical contents")
	if err := os.WriteFile("o.json", []byte(stdoutOf(t, "report", "o", "--format", "json")), 0o600); err != nil {
		t.Fatal(err)
	}
	wantOutput(t, "verify o.json --parallel 1", exitOK, "6 runs reproduced")
}
