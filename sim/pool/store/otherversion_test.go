package store

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/reports/result"
)

// Version 0.11.0 stored these runs for a spec that sweeps a retired setting under the rules of 0.8.0.
func TestDirectoryUnderFormerRulesOpensWhole(t *testing.T) {
	const text = "version: 0.8.0\ndistribution: moving-hotspot\nhot-set: [shared, per-client]\nrows: [Later = occ, Earlier = postgres]\n"
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, SpecFile), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	s := SpecIn(dir)
	planned, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	var stored []*result.Result
	for _, run := range planned {
		run.StarvationRule = result.RuleLate
		if run.Protocol == "postgres" {
			run.Param = map[string]string{"postgres.wakeup-time": "0s"}
		}
		settings, _ := run.MarshalJSON()
		for i, retired := range []string{`"stopping-rule":"v1"`, `"stopping-rule":"v1","hot-set":"per-client"`} {
			r := &result.Result{Version: "0.11.0", Verdict: result.VerdictOK, Digest: "d", Command: run.Command(), Spec: []byte(strings.Replace(string(settings), "{", "{"+retired+",", 1))}
			stored = append(stored, r)
			must(t, Save(filepath.Join(dir, fmt.Sprint(run.Protocol, i, RunSuffix)), "0.11.0", "part", r))
		}
	}
	files, _, err := RunFiles(dir, io.Discard)
	if err != nil || len(files) != 4 || !strings.HasPrefix(files[0], "occ") || !strings.HasPrefix(files[1], "postgres") {
		t.Errorf("files %q and error %v: want all four, beginning with those of the spec", files, err)
	}
	if missing := Missing([]string{dir}, stored); missing != nil {
		t.Errorf("missing: %q", missing)
	}
	if missing := Missing([]string{dir}, stored[:2]); !slices.Equal(missing, []string{planned[1].Command()}) {
		t.Errorf("without postgres, missing: %q", missing)
	}
	if row := NameRows(s, stored)[2].Row; row == nil || row.Name != "Earlier" {
		t.Errorf("postgres has the row %v", row)
	}
}
