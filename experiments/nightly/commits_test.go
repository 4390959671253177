package nightly

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/testutil/platform"
	"interleave/reports/analysis/regress"
)

// TestMain also acts as a git whose commits are consecutive numbers.
func TestMain(m *testing.M) {
	if platform.Program() != "git" {
		m.Run()
		return
	}
	var older, newer int
	if _, err := fmt.Sscanf(os.Args[3], "%d..%d", &older, &newer); err != nil {
		panic(err)
	}
	for i := newer; i > older; i-- {
		fmt.Println("commit", i)
	}
}

func fakeGit(t *testing.T) {
	t.Setenv("PATH", filepath.Dir(platform.StandIn(t, "git")))
}

func TestRangesOfCommits(t *testing.T) {
	fakeGit(t)
	for _, c := range []struct{ older, newer, want, unwanted string }{
		{"", "2", "no Git revision", "bisect"},
		{"2", "", "no Git revision", "bisect"},
		{"2", "2", "None.", "uncommitted"},
		{"2", "2, modified", "None.\nA build had uncommitted changes (2 → 2, modified)", "bisect"},
		{"123456789", "1", "no commits between 1234567 and 1.", "bisect"},
		{"-1", "1", "no commits between", "bisect"},
		{"1", "2", "  commit 2\n", "bisect"},
		{"1, modified", "3, modified", "git bisect start 3 1\n", "older"},
		{"1", "31", "  commit 2\n", "older"},
		{"1", "32", "  commit 3\n  and 1 older", "commit 2\n"},
	} {
		r := report{job: &Job{}}
		r.commits(&suspectRange{since: &entry{Commit: c.older}, settings: "--seed 1"}, c.newer, ".")
		if text := r.text.String(); !strings.Contains(text, c.want) || strings.Contains(text, c.unwanted) {
			t.Errorf("%+v:\n%s", c, text)
		}
	}
	wantText(t, bisection("a", "b", ".", &suspectRange{cpuTime: true}, regress.Uniform(0.05)), "compare /tmp/good")
}

func TestSuspectsStartAtTheLastGoodNight(t *testing.T) {
	fakeGit(t)
	f := oneSeed(t)
	f.commit = "10"
	wantEqual(t, "a range from an unknown commit", strings.Contains(f.nightAt(2000, nil), "== Build"), false)
	f.commit = "12"
	f.nightAt(2000, nil, "Commit 10 → 12 since the previous night")
	f.commit, f.git = "14", true
	f.nightAt(1000, ErrRegression, "git bisect start 14 12", "-- --protocol 2pl", "go run ./scripts/nightly -dir ")
	wantEqual(t, "commits", f.last().Commits, []string{"commit 14", "commit 13"})
	f.nightAt(1000, ErrRegression, "git bisect start 14 10")
}
