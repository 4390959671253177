package cli

import (
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"interleave/internal/testutil/suite"
)

// Every command that reads a file identifies each other kind of file, and names its reader.
func TestWrongKindOfFile(t *testing.T) {
	enterReleases(t, "0.1.0", "0.2.0", "0.3.0", "0.7.0")
	files := []struct{ path, what, reader, accepted string }{
		{"0.1.0/results.json", "a JSON result of simulate run", "simulate report 0.1.0/results.json", "report compare verify"},
		{"0.3.0/tune.json", "a JSON result of simulate tune", "simulate report 0.3.0/tune.json", "report"},
		{"0.3.0/tune", "simulate tune --out", "simulate report 0.3.0/tune", "report compare verify"},
		{"0.2.0/rc.jsonl", "a transaction history", "simulate check 0.2.0/rc.jsonl", "check"},
		{"0.2.0/spec.yaml", "a spec file", "simulate run --spec 0.2.0/spec.yaml", "--spec"},
		{"0.2.0/out", "an --out directory", "simulate verify 0.2.0/out", "report compare verify"},
		{"0.2.0/out/SHA256SUMS", "checksums", "simulate verify", ""},
		{"0.7.0/tune/tuning.html", "an HTML report", "browser", ""},
		{"0.7.0/out/figures/aborts.svg", "a figure", "browser", ""},
		{"0.2.0/results.csv", "a CSV export", "spreadsheet", ""},
		{"0.2.0/nightly", "nightly job", "simulate nightly --dir 0.2.0/nightly", ""},
		{"0.2.0/nightly/history.jsonl", "the history of a nightly job", "simulate nightly --dir", ""},
		{"0.2.0/lab", "a lab", "simulate lab 0.2.0/lab", "lab"},
		{"0.2.0/lab/lab.yaml", "definition of a lab", "simulate lab", ""},
		{"0.2.0/lab.json", "JSON output of simulate lab", "no command", ""},
		{"0.2.0/link.txt", "a web UI link", "simulate run --link", ""},
		{"inputs/transfer.sql", "a SQL file", "simulate run --sql inputs/transfer.sql", "--sql --file"},
	}
	for i, line := range []string{"report", "compare 0.2.0/results.json", "check", "verify", "lab", "run", "run --spec", "tune --spec", "run --sql", "schedule --file"} {
		args := strings.Fields(line)
		for k, f := range files {
			if !suite.Samples(t, 3, i, k) {
				continue
			}
			if slices.ContainsFunc(args, func(arg string) bool { return slices.Contains(strings.Fields(f.accepted), arg) }) {
				continue
			}
			_, errs, code := command(panics, "", append(slices.Clip(args), f.path)...)
			if code != exitBadInput || !strings.Contains(errs, f.path+" is ") || !strings.Contains(errs, f.what) || !strings.Contains(errs, f.reader) {
				t.Errorf("%s %s: exit %d: %s", line, f.path, code, errs)
			}
		}
	}
	if _, errs, _ := command(nil, fileText(t, "0.3.0/tune.json"), "check", "-"); !strings.Contains(errs, "standard input is a JSON result of simulate tune") {
		t.Errorf("standard input: %s", errs)
	}
}

// An --out directory is often named after the built-in experiment that filled it.
func TestBuiltInNameIsNotAWrongFile(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.CopyFS("skew", fstest.MapFS{"spec.yaml": {}, "SHA256SUMS": {}}); err != nil {
		t.Fatal(err)
	}
	wantOutput(t, "run --spec skew --clients many", exitBadInput, `clients: "many" is not allowed`)
}

func TestForeignHistories(t *testing.T) {
	for _, c := range []struct{ text, format string }{
		{"{:index 0 :type :invoke :process 0 :f :txn :value [[:append 1 5]]}\n{:index 1 :type :ok :process 0 :f :txn :value [[:append 1 5]]}\n", "Elle history in EDN"},
		{"; a vector\n[{:process 0,\n  :type :ok, :value [[:r :x nil]]}]", "Elle history in EDN"},
		{"#jepsen.history.Op{:index 0, :time 5, :type :invoke, :f :txn}", "Elle history in EDN"},
		{`[{"index":0,"type":"invoke","process":0,"f":"txn","value":[["w",1,5]]},` + "\n" + ` {"index":1,"type":"ok"}]`, "Elle history in JSON"},
		{`{"process": 0, "type": "ok", "value": [["r", 1, null]]}` + "\n", "Elle history in JSON"},
		{"w(3,1,1,1)\nr(3,1,2,2)\n", "PolySI and Plume"},
		{"\ufeff\r\nr(1, 0, 0, -1)\r\n", "PolySI and Plume"},
	} {
		_, errs, code := command(nil, c.text, "check", "-")
		errs = strings.Join(strings.Fields(errs), " ")
		if code != exitBadInput || !strings.Contains(errs, c.format) || !strings.Contains(errs, "not supported: docs/reference/output.md") {
			t.Errorf("%s: exit %d: %s", c.text, code, errs)
		}
	}
}
