package reports

import (
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
)

// Seeds differ by 100, and the commit protocols by about 10: only a paired test finds the lead.
func commitSweep(protocol, settings string) (all []*Result) {
	for i, lead := range []float64{9, 10, 11} {
		base := float64(100 * (i + 1))
		all = append(all, point(protocol, settings+`"commit":"default"`, i, base, 50), point(protocol, settings+`"commit":"parallel"`, i, base+lead, 50))
	}
	return all
}

func entryNames(results []*Result) (scenes [][]string) {
	for _, s := range NewOverview(results).Scenes {
		var names []string
		for _, e := range s.Entries {
			names = append(names, e.Name)
		}
		scenes = append(scenes, names)
	}
	return scenes
}

func TestPartsAreRankedLikeProtocols(t *testing.T) {
	results := slices.Concat(commitSweep("2pl", `"clients":1,`), commitSweep("2pl", `"clients":2,`))
	want := []string{"2pl parallel", "2pl default-commit"}
	if got := entryNames(results); len(got) != 2 || !slices.Equal(got[0], want) || !slices.Equal(got[1], want) {
		t.Errorf("scenes are %q, want %q for each number of clients", got, want)
	}
	if best := rank.Compare((rank.By{}), results).Configurations[0].Standing().Best(); best != want[0] {
		t.Errorf("%q is best, want %q", best, want[0])
	}
	m := MeansOverSeeds(results)[1]
	at := slices.IndexFunc(m.Figures, func(f SeedFigure) bool { return f.Metric == "throughput" })
	if d := m.Figures[at].Difference; m.Protocol != "2pl" || m.Base != "2pl" || !maps.Equal(m.BaseParts, map[string]string{"commit": "default"}) || d == nil || math.Abs(d.Mean-10) > 1e-3 {
		t.Errorf("%s differs by %v from %s %v, want by 10 from 2pl with the default commit", m.Protocol, d, m.Base, m.BaseParts)
	}
}

func TestOmittedPartHasItsDefault(t *testing.T) {
	old, lease, index := point("occ", `"shards":3`, 1, 100, 1), point("occ", `"read-path":"lease"`, 1, 100, 1), point("occ", `"read-path":"read-index"`, 1, 50, 1)
	if got, want := entryNames([]*Result{old, index}), []string{"occ lease", "occ read-index"}; len(got) != 1 || !slices.Equal(got[0], want) {
		t.Errorf("scenes are %q, want only %q", got, want)
	}
	c, err := Compare([]*Result{old}, []*Result{index, lease}, 0.05)
	if err != nil || c.Worse || c.Same != 1 || c.report.Added != 1 {
		t.Errorf("an old baseline against a sweep: %+v, %v: want one equal run and one added", c, err)
	}
}

func TestLongLabelsFitTheScreen(t *testing.T) {
	results := slices.Concat(commitSweep("2pl-woundwait", ""), commitSweep("2pl-woundwait", `"write-path":"buffered","read-path":"read-index",`))
	text := rankedSummary(t, Ranking{}, results)
	if !strings.Contains(text, "2pl-woundwait default-commit buffered read-index\n") {
		t.Errorf("the longest label has no line of its own:\n%s", text)
	}
	for line := range strings.SplitSeq(text, "\n") {
		if layout.Width(line) > Width {
			t.Errorf("%d columns: %s", layout.Width(line), line)
		}
	}
}

// A workload can rule out a part, so the table's last column need not have every row.
func TestTableKeepsRowsThatTheLastSceneLacks(t *testing.T) {
	results := append(commitSweep("occ", `"workload":"ycsb",`), point("occ", `"workload":"sql"`, 1, 100, 1))
	for i := range 8 { // too many for bars
		results = append(results, point("occ", `"workload":"w`+strconv.Itoa(i)+`"`, 1, 100, 1))
	}
	if text := rankedSummary(t, Ranking{}, results); !strings.Contains(text, "by workload") || !strings.Contains(text, "\nocc parallel") {
		t.Errorf("occ parallel is missing:\n%s", text)
	}
}
