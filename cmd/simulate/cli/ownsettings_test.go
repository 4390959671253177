package cli

import (
	"path/filepath"
	"strings"
	"testing"
)

const briefRun = "run --jobs 1 --distribution uniform --replication quorum --clients 4 --requests 60 --warmup 0s "

func TestRowsNameTheirOwnSettings(t *testing.T) {
	const title = "Settings that a protocol chooses itself: "
	wantOutput(t, briefRun+"--protocol 2pl,cockroach --write-path buffered --param one-phase=false", exitOK, title+"cockroach", "write-path immediate")
	wantOutput(t, briefRun+"--protocol 2pl,cockroach --write-path immediate", exitOK, title+"cockroach", "write-path buffered")
	wantOutput(t, briefRun+"--protocol 2pl,spanner --commit parallel", exitOK, "commit parallel", title+"spanner its own commit protocol")
	wantOutput(t, briefRun+"--protocol 2pl,aria", exitOK, title+"aria commit coordinator-log")
	wantOutput(t, briefRun+"--protocol calvin,aria", exitOK, "4 clients · stored procedures")
	wantOutput(t, briefRun+"--protocol 2pl,calvin --logic client,node", exitOK, "logic client", "logic node")
	if out := stdoutOf(t, words(t, briefRun+"--protocol 2pl,to,occ,si")...); strings.Contains(out, "chooses") {
		t.Errorf("protocols without settings of their own:\n%s", out)
	}
}

func TestStoredProceduresAreNamedInEveryFormat(t *testing.T) {
	const row = "calvin (stored procedures)"
	dir := t.TempDir()
	page := filepath.Join(dir, "report.html")
	out := stdoutOf(t, words(t, briefRun+"--protocol foundationdb,calvin --html "+page+" --charts throughput --figures "+dir)...)
	if !strings.Contains(out, "\n"+row) || strings.Contains(out, "logic ") || strings.Contains(out, "\nbias:") {
		t.Errorf("want one ranking with the row %q, and no bias:\n%s", row, out)
	}
	wantOutput(t, briefRun+"--protocol foundationdb,calvin --details --seed 1,2", exitOK, row+" 2 ")
	const own = "foundationdb: write-path buffered"
	for _, c := range [][2]string{{"report.html", "calvin (stored"}, {"report.html", own}, {"throughput.svg", "Calvin (stored"}, {"captions.txt", own}} {
		if !strings.Contains(oneLine(fileText(t, filepath.Join(dir, c[0]))), c[1]) {
			t.Errorf("%s lacks %q", c[0], c[1])
		}
	}
	wantOutput(t, "tune --protocol 2pl,calvin --jobs 1 --distribution uniform --clients 2 --requests 40 --warmup 0s --vary mpl=1,2 --budget 40", exitOK, row)
}
