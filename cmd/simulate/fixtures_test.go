package main

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/internal/store"
	"interleave/sim"
)

// wantValues checks that got has all values of the stored JSON whose paths begin with prefix.
func wantValues(t *testing.T, stored, got, prefix string) {
	t.Helper()
	have, checked := jsonValues(t, got), 0
	for path, want := range jsonValues(t, stored) { // order: each is checked alone
		if !strings.HasPrefix(path, prefix) {
			continue
		}
		checked++
		if !slices.Equal(have[path], want) {
			t.Errorf("%s: got %v, want %v", path, have[path], want)
		}
	}
	if checked == 0 {
		t.Errorf("nothing is stored under %s", prefix)
	}
}

// wantOutput checks a command's exit code, and that its output has each text.
func wantOutput(t *testing.T, line string, code int, texts ...string) {
	t.Helper()
	out, errs, got := command(sim.Run, "", words(t, line)...)
	if got != code || slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(oneLine(out+errs), oneLine(text)) }) {
		t.Errorf("%s: exit %d, want %d and %q:\n%s%s", line, got, code, texts, out, errs)
	}
}

func TestStoredResults(t *testing.T) {
	eachRelease(t, "results.json", func(t *testing.T, path string) {
		wantValues(t, fileText(t, path), stdoutOf(t, "report", path, "--format", "json"), "")
		wantOutput(t, "compare --exact "+path+" "+path, exitOK, "2 runs, identical to the baseline")
	})
	wantOutput(t, "report 0.1.0/results.json 0.2.0/results.json", exitOK, "this report mixes builds")
}

func TestStoredSpecs(t *testing.T) {
	eachRelease(t, "spec.yaml", func(t *testing.T, path string) {
		release := filepath.Dir(path)
		stored, got := fileText(t, release+"/results.json"), stdoutOf(t, "run", "--spec", path, "--jobs", "1", "--format", "json")
		wantValues(t, stored, got, ".runs[].spec.")
		if release != "0.1.0" { // 0.2.0 changed the cost model
			wantValues(t, stored, got, ".runs[].digest")
		}
	})
}

func TestStoredDirectories(t *testing.T) {
	eachRelease(t, "out*/*"+store.RunSuffix, func(t *testing.T, path string) {
		dir := filepath.Dir(path)
		out, errs, code := command(nil, "", "report", dir, "--format", "json")
		if code != exitOK || errs != "" {
			t.Fatalf("report: exit %d: %s", code, errs)
		}
		wantValues(t, fileText(t, path), out, ".runs[]")
		wantOutput(t, "verify "+dir, exitOK, "1 run reproduced: identical events and metrics")
	})
	wantOutput(t, "report 0.2.0/out", exitOK, "than 10 attempts") // starvation as 0.2.0 defined it
}

func TestStoredHistories(t *testing.T) {
	eachRelease(t, "*.jsonl", func(t *testing.T, path string) {
		want, code := fileText(t, strings.TrimSuffix(path, "jsonl")+"txt"), exitOK
		if strings.Contains(oneLine(want), "NOT KEPT") {
			code = exitFailed
		}
		out, errs, got := command(nil, "", "check", "--level", "serializable", path)
		if got != code || checkFacts(t, out) != checkFacts(t, want) {
			t.Errorf("exit %d: %s%s\nwant exit %d and the facts of:\n%s", got, errs, out, code, want)
		}
	})
}

func TestStoredLinks(t *testing.T) {
	eachRelease(t, "link.txt", func(t *testing.T, path string) {
		wantOutput(t, "run --link "+oneLine(fileText(t, path)), exitOK, "results match the link")
	})
}

func TestStoredLabs(t *testing.T) {
	eachRelease(t, "lab", func(t *testing.T, path string) {
		wantValues(t, fileText(t, path+".json"), stdoutOf(t, "lab", path, "--format", "json"), "")
	})
}
