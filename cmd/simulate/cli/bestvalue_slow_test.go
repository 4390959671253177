//go:build slow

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
		"--theta 0.9 --protocol 2pl --mpl 2,8,24":                `mpl 8 has the highest throughput: \d+ txn/s, .* 2pl mpl 2 .* 0\.\d\d× .* mpl 8 \S+ \S+ best .* mpl 24 `,
		"--theta 0.9 --protocol 2pl,to --mpl 2,4 --html " + page: `to \S+ 4 \(edge\) – 2pl \S+ 4 \(edge\) – `,
		"--theta 0,0.5 --protocol 2pl":                           `^[^:]* vs first .* zipfian 0 \S+ \S+ 1\.00× .* zipfian 0\.5 `,
	} {
		if out, stderr, _ := command(sim.Run, "", strings.Fields(sweep+flags)...); !regexp.MustCompile(want).MatchString(oneLine(out)) {
			t.Errorf("%s: want %q:\n%s%s", flags, want, out, stderr)
		}
	}
	if first, _, _ := strings.Cut(fileText(t, page), "<nav"); strings.Count(first, "</b> at mpl 4") != 2 {
		t.Error("the report does not say once for each protocol that its optimum is at the edge")
	}
}
