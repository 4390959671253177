package assignment

import (
	"fmt"
	"testing"
)

// Wait-die lets only an older transaction wait, and no-wait none.
func TestPointsMeasureWhatIsAdded(t *testing.T) {
	const (
		shared  = "- {schedule: r1(x) r2(x), expect: nobody aborts}\n"
		older   = "- {schedule: b1 b2 w2(x) w1(x) c2 c1, expect: T1 waits}\n"
		younger = "- {schedule: b1 b2 w1(x) w2(x) c1 c2, expect: T2 waits}\n"
		four    = "points: {properties: 20, schedules: 80}\nschedules:\n" + shared + older + younger +
			"- {schedule: b1 b2 r1(x) w2(x) c1 c2, expect: T2 waits}\n"
		goal = "run: {distribution: uniform, requests: 50, warmup: 10ms, clients: 4}\ngoal: throughput "
	)
	for _, c := range []struct{ protocol, text, want string }{
		{"2pl", four, "[] 100"},
		{"2pl-waitdie", four, "[schedule-3 schedule-4] 0"},
		{"2pl-waitdie", four + "credit: all", "[schedule-3 schedule-4] 60"},
		{"2pl-nowait", four, "[schedule-2 schedule-3 schedule-4] 0"},
		{"none", four, "[isolation schedule-2 schedule-3 schedule-4] 0"},
		// It passes both that the starter fails, and 3 of the 4 that no control fails: 40 + 40·3/4.
		{"2pl-woundwait", four, "[schedule-2] 70"},
		{"2pl", "schedules:\n" + older, "[] 100"},
		// A submission without any check keeps its writes private, so avoiding a dirty read is no progress.
		{"none", "isolation: read-committed\nschedules:\n- {schedule: x=1; w1(x=2) r2(x) a1 c2, expect: T2 reads x = 1}\n", "[isolation] 0"},
		{"2pl", goal + "> 1", "[] 100"},
		{"2pl", goal + "< 1", "[goal] 0"},
		{"2pl-waitdie", "require: phantom\n" + goal + "< 1", "[goal] 50"}, // The starter has no scans.
	} {
		if got := fmt.Sprint(failures(t, c.protocol, c.text)); got != c.want {
			t.Errorf("%v: got %s", c, got)
		}
	}
}
