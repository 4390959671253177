package cli

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"interleave/sim"
)

// Two-phase locking thrashes without an admission limit, whereas timestamp ordering only levels off.
func TestASweepNamesTheBestValue(t *testing.T) {
	const sweep = "run --replication quorum --distribution zipfian --requests 1500 --seed 1..3 "
	page := filepath.Join(t.TempDir(), "report.html")
	for flags, want := range map[string]string{
		"--theta 0.9 --protocol 2pl --mpl 2,8,24":                `2pl: mpl 8 is best \(\d+/s\)\. .* 2pl mpl 2 .* 0\.\d\d× .* mpl 8 \S+ \S+ best .* mpl 24 `,
		"--theta 0.9 --protocol 2pl,to --mpl 2,4 --html " + page: `2pl: mpl 4 is best \S+ at the edge of the range\. to: mpl 4 is best `,
		"--theta 0,0.5 --protocol 2pl":                           `^[^:]* vs first .* zipfian 0 \S+ \S+ 1\.00× .* zipfian 0\.5 `,
	} {
		if out, stderr, _ := command(sim.Run, "", strings.Fields(sweep+flags)...); !regexp.MustCompile(want).MatchString(oneLine(out)) {
			t.Errorf("%s: want %q:\n%s%s", flags, want, out, stderr)
		}
	}
	if strings.Count(textOfFiles(t, page), "mpl 4 is best") != 2 {
		t.Error("the report does not name the best value of each protocol once")
	}
}

func TestFiguresOfATuningSweep(t *testing.T) {
	dir := t.TempDir()
	wantOutput(t, "run --protocol occ --replication quorum --distribution zipfian --requests 300 --starvation-after 30ms --backoff 0,100us,1ms,10ms --figures "+dir, exitOK)
	if got := oneLine(textOfFiles(t, filepath.Join(dir, "captions.txt"))); !strings.Contains(got, "threshold of its class (30.0 ms)") {
		t.Errorf("the captions do not define starvation:\n%s", got)
	}
	if got := textOfFiles(t, filepath.Join(dir, "throughput.svg")); !strings.Contains(got, "log scale") || strings.Count(got, ">0<") != 2 {
		t.Errorf("want 0 beside a logarithmic x-axis:\n%s", got)
	}
}
