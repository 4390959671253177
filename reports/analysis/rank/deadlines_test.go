package rank

import (
	"testing"
	"time"

	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
)

func TestDeadlinesRankByGoodput(t *testing.T) {
	runs := []*result.Result{fake.WithDeadline("late", time.Second, 10_000, 10_000), fake.WithDeadline("timely", time.Second, 9000, 9000)}
	runs[0].Misses.Committed = 5000
	for by, want := range map[By]string{{}: "timely", ByThroughput: "late"} {
		if c := Compare(by, runs); c.Configurations[0].Standing().Best() != want || !c.By.Default() {
			t.Errorf("%s does not win by %v", want, c.By.Metric())
		}
	}
}

func TestOtherWorkUnderDeadlines(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		name          string
		by            By
		short, long   int
		rivalDeadline time.Duration
		want          note.Kind
	}{
		{"more misses in all classes", ByGoodput, 2000, 2000, time.Second, ""},
		{"the same, in a latency", ByP99, 2000, 2000, time.Second, finding.GivenUp},
		{"a few more misses in one class", ByGoodput, 4200, 3600, time.Second, ""},
		{"a gain in one class", ByGoodput, 9000, 4000, time.Second, ""},
		{"a dropped class", ByGoodput, 9000, 2000, time.Second, finding.OtherMix},
		{"a lost class", ByMissed, 10_000, 0, time.Second, finding.MissingClass},
		{"a longer deadline that explains the lead", ByGoodput, 6000, 6000, 50 * ms, finding.LongerDeadline},
		{"one that explains only a part", ByGoodput, 9000, 9000, 50 * ms, ""},
		{"one that no commit needs", ByGoodput, 6000, 6000, 200 * ms, ""},
	} {
		v := NewVariant("a", c.by, []*result.Result{fake.WithDeadline("a", time.Second, c.short, c.long)})
		rival := NewVariant("b", c.by, []*result.Result{fake.WithDeadline("b", c.rivalDeadline, 4000, 4000)})
		if got, _ := v.OtherWork(rival); got.Kind != c.want {
			t.Errorf("%s: %q, want %q", c.name, got.Kind, c.want)
		}
	}
}

func TestAbandonedRequestsHideTheTail(t *testing.T) {
	r := fake.WithDeadline("a", time.Second, 9950, 9500)
	for name, want := range map[string]bool{"p99": true, "p90": false, "short.p99": false, "short.p99.9": true} {
		if got := r.CensoredBy(result.KnownMetrics().MustParse(name)) != 0; got != want {
			t.Errorf("%s is hidden: %v", name, got)
		}
	}
}
