//go:build slow

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestNights: no night of a slow drift is much worse than the one before, and the baseline
// shows it all the same, until somebody accepts it.
func TestNights(t *testing.T) {
	n := newNights(t)
	n.setMatrix("protocol: 2pl\ndistribution: uniform\nreplication: quorum\nrequests: 2000\nseed: [1..4]\n")
	var out strings.Builder
	if err := n.work(&out).accept("too early"); err == nil || !strings.Contains(err.Error(), "has no results") {
		t.Errorf("accepted before the first night: %v", err)
	}
	n.expect("500us", false, "these become the baseline")
	n.expect("500us", false, "4 runs, identical to the baseline", "The binaries are identical.")
	alarm := 0
	for night, fsync := range []string{"515us", "530us", "545us", "560us", "575us"} {
		report, worse := n.night(fsync)
		_, last, _ := strings.Cut(report, "== Compared with the previous night")
		if strings.Contains(strings.ReplaceAll(last, "POSSIBLE REGRESSION", ""), "REGRESSION") {
			t.Errorf("night %d is worse than the one before:\n%s", night+1, report)
		}
		if worse && alarm == 0 {
			alarm = night + 1
		}
	}
	if alarm == 0 {
		t.Error("five nights of a slow drift, and no alarm")
	}
	if err := n.work(&out).accept(" "); err == nil || !strings.Contains(err.Error(), "want a reason") {
		t.Errorf("accepted without a reason: %v", err)
	}
	if err := n.work(&out).accept("disks are <slower> now"); err != nil {
		t.Fatal(err)
	}
	n.expect("575us", false, "Compared with the baseline, 2026-12-08", "4 runs, identical to the baseline")
	page, err := os.ReadFile(filepath.Join(n.dir, "kept", trendFile))
	if err != nil || !strings.Contains(string(page), "disks are &lt;slower&gt; now") {
		t.Errorf("the page does not say why the baseline moved: %v", err)
	}
}
