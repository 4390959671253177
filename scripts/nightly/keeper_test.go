package main

import (
	"bytes"
	"errors"
	"os"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

// releasedNights opens a copy of what 0.2.0 stored: two nights, the second accepted as baseline.
func releasedNights(t *testing.T, convert func([]byte) ([]byte, error)) *keeper {
	t.Helper()
	dir := t.TempDir()
	errCopy := os.CopyFS(dir, os.DirFS("../../cmd/simulate/fixtures/0.2.0/nightly"))
	text, errRead := os.ReadFile(dir + "/" + historyFile)
	text, errConvert := convert(text)
	errWrite := os.WriteFile(dir+"/"+historyFile, text, 0o600)
	k, err := openKeeper(dir)
	if err := errors.Join(errCopy, errRead, errConvert, errWrite, err); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(k.close)
	return k
}

func unchanged(text []byte) ([]byte, error) { return text, nil }

func asPowerShell(text []byte) ([]byte, error) {
	return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes(bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n")))
}

func TestReleasedHistoryOpensWhole(t *testing.T) {
	stored, _ := os.ReadFile(releasedNights(t, unchanged).path(historyFile))
	for _, k := range []*keeper{releasedNights(t, unchanged), releasedNights(t, asPowerShell)} {
		base := k.baseline()
		if len(k.history) != 3 || base != &k.history[1] {
			t.Fatalf("baseline %v of %v", base, k.history)
		}
		results, _, err := k.results(base.ID)
		if err != nil || figures(results)[0] != base.Runs[0] {
			t.Errorf("the results do not give %v: %v", base.Runs, err)
		}
		err = k.draw()
		for _, e := range k.history { // an entry that lost a field would give another line
			err = errors.Join(err, k.add(e))
		}
		if got, _ := os.ReadFile(k.path(historyFile)); err != nil || !bytes.Equal(got, bytes.Repeat(stored, 2)) {
			t.Errorf("%v: want the history twice:\n%s", err, got)
		}
	}
}

func TestOtherBuildsRunsAreKept(t *testing.T) {
	k := releasedNights(t, unchanged)
	base := k.baseline()
	before, _ := os.ReadFile(k.path("nights", base.ID, resultsFile))
	results, _, err := k.results(base.ID)
	if err != nil {
		t.Fatal(err)
	}
	extra := *results[0]
	extra.Command += " --seed 2"
	beside(k, "the baseline", base, append(results, &extra), &report{})
	k.runsDir = "runs-a"
	if err := errors.Join(
		os.MkdirAll(k.path("unfinished/runs-a/previous/build"), 0o700), os.MkdirAll(k.path("unfinished/runs-b/run"), 0o700),
		k.add(entry{ID: "next"}), k.add(entry{ID: "next", Accepted: "upgrade"}), k.clearUnfinished("next"), k.tidy(),
	); err != nil {
		t.Fatal(err)
	}
	if after, _ := os.ReadFile(k.path("nights", base.ID, resultsFile)); !bytes.Equal(before, after) {
		t.Error("the former baseline's results were rewritten or removed")
	}
	if _, added, err := k.results(base.ID); len(added) != 1 || !strings.HasSuffix(added[0].Command, "--seed 2") {
		t.Errorf("added runs: %v, %v", added, err)
	}
	for _, name := range []string{"runs-a/build", "runs-b/run"} {
		if _, err := os.Stat(k.path("nights/next/interrupted", name)); err != nil {
			t.Error(err)
		}
	}
}
