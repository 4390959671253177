package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/testutil/released"
	"interleave/sim/pool/store"
)

// olderDirectory copies a directory of 0.2.0 to "old" in a new working directory. It returns the
// files, and the name of the run's.
func olderDirectory(t *testing.T, name string) (files map[string]string, run string) {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir+"/old", released.Sub(t, "0.2.0", name)); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	runs, _ := filepath.Glob("old/*" + store.RunSuffix)
	return contents(t, "old"), filepath.Base(runs[0])
}

func TestVerifyComparesOnlyTheDigestsOfAnotherRelease(t *testing.T) {
	files, run := olderDirectory(t, "out")
	for _, c := range []struct {
		file, old, new string
		resum          bool // checksums are updated, as if the release had written the change
		code           int
		want           string
	}{
		{store.ReportFile, "<html", "<HTML", true, exitOK, "all stored files match their checksums"},
		{run, "simulate run", "simulate  run", true, exitOK, "metrics were not compared: that needs Interleave 0.2.0"},
		{run, `"digest": "`, `"digest": "0`, true, exitFailed, "NOT VERIFIED old needs Interleave 0.2.0"},
		{run, `"throughput": `, `"throughput": 9`, true, exitFailed, "DIFFERENT " + run + " is not among the runs of data.csv"},
		{run, `"version": 1`, `"version": 2`, true, exitBadInput, "unsupported result format"},
		{store.DataFile, "throughput,", "throughput,9", true, exitFailed, "is not among the runs of data.csv"},
		{store.ReportFile, "<html", "<HTML", false, exitFailed, "report.html was changed"},
		{run, `"throughput": `, `"throughput": 9`, false, exitFailed, run + " was changed"},
		{store.SumsFile, splitLines(files[store.SumsFile])[1] + "\n", "", false, exitFailed, "omits report.html"},
	} {
		text := strings.Replace(files[c.file], c.old, c.new, 1)
		if c.resum && c.file == run {
			text = forged(files[run], c.old, c.new)
		} else if c.resum {
			sum := func(text string) string { return store.Checksums(map[string]string{c.file: text}) }
			write(t, "old/"+store.SumsFile, strings.Replace(files[store.SumsFile], sum(files[c.file]), sum(text), 1))
		}
		write(t, "old/"+c.file, text)
		wantOutput(t, "verify old", c.code, c.want)
		write(t, "old/"+c.file, files[c.file])
		write(t, "old/"+store.SumsFile, files[store.SumsFile])
	}
}

func TestDirectoryCheckedOutWithCRLF(t *testing.T) {
	files, _ := olderDirectory(t, "out")
	want := stdoutOf(t, "report", "old", "--details")
	for name, text := range files { // order: each is changed alone
		write(t, "old/"+name, strings.ReplaceAll(text, "\n", "\r\n"))
	}
	wantOutput(t, "report old --details", exitOK, want)
	wantOutput(t, "verify old", exitOK, "all stored files match their checksums")
}

func TestSameSourceNeedsACleanCommit(t *testing.T) {
	for prefix, want := range map[string]bool{"0.3.0, commit ab12": true, "0.3.0, commit ab12, modified": false, "0.3.0": false} {
		build := prefix + ", go1.26, program 1"
		if store.SameSource(build, prefix+", go1.27, program 2") != want || store.SameSource(build, "0.3.0, commit cd34, go1.26, program 3") {
			t.Errorf("%s: want %v, and false for another commit", prefix, want)
		}
	}
}

// Version 0.2.0 named a run after its SQL with CRLF, and saved the spec with LF.
func TestOlderRunsAreFoundByTheirSettings(t *testing.T) {
	_, run := olderDirectory(t, "out-sql")
	if err := os.Rename("old/"+run, "old/2pl-sql-0"+store.RunSuffix); err != nil {
		t.Fatal(err)
	}
	wantOutput(t, "verify old", exitFailed, "gives other results in 1 of 1 run") // It is repeated; see verifyProcedures.
}
