package cli

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestFiguresOfATuningSweep(t *testing.T) {
	dir := t.TempDir()
	wantOutput(t, "run --protocol occ --replication quorum --distribution zipfian --requests 300 --starvation-after 30ms --backoff 0,100us,1ms,10ms --charts throughput,starvation --figures "+dir, exitOK)
	if got := oneLine(textOfFiles(t, filepath.Join(dir, "captions.txt"))); !strings.Contains(got, "threshold of its class (30.0 ms)") {
		t.Errorf("the captions do not define starvation:\n%s", got)
	}
	if got := textOfFiles(t, filepath.Join(dir, "throughput.svg")); !strings.Contains(got, "log scale") || strings.Count(got, ">0<") != 2 {
		t.Errorf("want 0 beside a logarithmic x-axis:\n%s", got)
	}
}
