package cli

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestPlacementIsShown(t *testing.T) {
	page := filepath.Join(t.TempDir(), "report.html")
	out := stdoutOf(t, words(t, "run --protocol spanner,percolator --distribution uniform --replication quorum --network five-regions --nodes 15 "+
		"--requests 20 --warmup 0s --jobs 1 --details --html "+page)...)
	for _, text := range []string{oneLine(out), fileText(t, page)} {
		for _, want := range []string{"for protocol spanner: leaders in dallas, washington, tokyo; followers in", "; services in washington"} {
			if !strings.Contains(text, want) {
				t.Errorf("no %q in:\n%.3000s", want, text)
			}
		}
	}
}

func TestSweepSkipsProtocolsThatRefuseClocks(t *testing.T) {
	wantOutput(t, "run --protocol innodb,to --timestamps counter,clock --distribution uniform --replication none --requests 20 --warmup 0s --jobs 1",
		exitOK, "skipping timestamps clock with protocol innodb: it needs the timestamps of its snapshots in real-time order")
}
