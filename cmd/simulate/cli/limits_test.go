package cli

import (
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/experiment/loadsearch"
	"interleave/sim/spec"
	"interleave/workloads"
)

// TestLimitsPage checks docs/reference/limits.md against the constants that bound workloads, files and
// commands. The ranges of settings and parameters are in the pages that TestReference generates.
func TestLimitsPage(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile("../../../" + name)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	page := strings.Split(strings.NewReplacer(",", "", "\n  ", " ").Replace(read("docs/reference/limits.md")), "\n")
	want := func(row string, limit float64) {
		plain := func(x float64) string { return regexp.QuoteMeta(strconv.FormatFloat(x, 'f', -1, 64)) }
		stated := regexp.MustCompile(`^- [^:]*` + row + `[^:]*:.* (` + plain(limit) + `|` + plain(limit/(1<<20)) + ` MiB)\b`)
		if !slices.ContainsFunc(page, stated.MatchString) {
			t.Errorf("no item for %s states the limit %.0f", row, limit)
		}
	}
	for _, w := range workloads.Workloads() {
		for _, p := range w.Params {
			if p.Name == "keys" {
				want("`keys`", p.Max)
			}
		}
	}
	want("--jobs", maxProcesses)
	want("--runs", maxRepetitions)
	want("--until", loadsearch.MaxLoad)
	want("spec file", spec.MaxSpecBytes)
	want("spec file", spec.MaxFileBytes)
	for _, c := range []struct{ row, file, constants string }{
		{"classes", "workloads/mix.go", "maxClasses"},
		{"sweep", "sim/spec/table.go", "maxRuns"},
		{"browser", "cmd/internal/weblink/weblink.go", "MaxRuns"},
		{"YAML", "internal/base/input/yamlfile/limits.go", "maxNesting maxKeys maxKeyBytes maxTokens"},
		{"history file", "txnproto/history/fileread.go", "maxLineBytes maxHeaderBytes"},
		{"textbook", "txnproto/schedule/schedule.go", "MaxOps MaxTouches MaxTxns MaxTxn MaxText"},
	} {
		for _, name := range strings.Fields(c.constants) {
			want(c.row, constantIn(t, read(c.file), name))
		}
	}
}

// constantIn returns the value of a constant that source defines as N or as N << M. Package go/types
// could evaluate any expression, but compiling it takes longer than most packages' tests.
func constantIn(t *testing.T, source, name string) float64 {
	t.Helper()
	m := regexp.MustCompile(`(?m)\b` + name + ` += ([\d_]+)(?: << (\d+))? *(?://|$)`).FindStringSubmatch(source)
	if m == nil {
		t.Fatalf("%s is not defined as N or N << M", name)
	}
	n, _ := strconv.ParseInt(m[1], 0, 64)
	shift, _ := strconv.Atoi(m[2])
	return float64(n << shift)
}
