package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/sim/pool/store"
)

func TestOutWritesFigures(t *testing.T) {
	t.Chdir(t.TempDir())
	run := "run --protocol 2pl --distribution zipfian --jobs 1 " + strings.Join(small, " ")
	for _, thetas := range []string{"0.3", "0.3,0.6"} { // the second sweep names its figures differently
		wantOutput(t, run+" --out o --theta "+thetas, exitOK)
		files, _ := filepath.Glob("o/figures/*")
		if listed := strings.Count(fileText(t, "o/"+store.SumsFile), "  figures/"); listed != len(files) || store.Exists("o", "previous") {
			t.Errorf("theta %s: %d checksums for %v, or a backup", thetas, listed, files)
		}
		if pdfs, _ := filepath.Glob("o/figures/throughput*.pdf"); len(pdfs) != 1 || !strings.HasPrefix(fileText(t, pdfs[0]), "%PDF") {
			t.Errorf("theta %s: want one PDF of throughput: %v", thetas, pdfs)
		}
	}
	wantOutput(t, "verify o --parallel 1", exitOK, "files regenerated: identical contents")
	dir := t.TempDir()
	if err := os.WriteFile("a.yaml", []byte("figures: none"), 0o600); err != nil {
		t.Fatal(err)
	}
	if wantOutput(t, run+" --spec a.yaml --out "+dir, exitOK); store.Exists(dir, "figures") {
		t.Error("figures were written despite figures: none")
	}
}
