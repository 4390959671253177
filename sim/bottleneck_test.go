package sim_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/note"
	"interleave/reports"
)

// shortUncontendedRun runs 2pl briefly and without contention. The given settings override these defaults.
func shortUncontendedRun(t *testing.T, settings string) *reports.Result {
	t.Helper()
	all := strings.Fields(settings)
	for d := range strings.FieldsSeq("protocol=2pl distribution=uniform replication=quorum requests=200 warmup=100ms check=false") {
		name, _, _ := strings.Cut(d, "=")
		if !slices.ContainsFunc(all, func(s string) bool { return strings.HasPrefix(s, name+"=") }) {
			all = append(all, d)
		}
	}
	return runOne(t, specOf(t, all...)[0])
}

// notesOf returns the text of the result's notes of a category.
func notesOf(r *reports.Result, category note.Category) []string {
	return note.Texts(slices.DeleteFunc(r.TypedNotes(), func(n note.Note) bool { return n.Category != category }))
}

// wantNote checks that the run has exactly one note of the category, and that the note contains want. If want is "",
// the run must have no note of the category.
func wantNote(t *testing.T, settings string, category note.Category, want string) {
	t.Helper()
	notes := notesOf(shortUncontendedRun(t, settings), category)
	if len(notes) != min(len(want), 1) || want != "" && !strings.Contains(notes[0], want) {
		t.Errorf("%s: notes %q, want %q", settings, notes, want)
	}
}

func TestBottleneckIsNamed(t *testing.T) {
	const inMemory = "protocol=silo keys=1000000 ops=16 clients=64 cpus=64 shards=1 machines=1 replicas=1 replication=none " +
		"network=0s fsync=0s logic=node cpu-op=1us cpu-commit=1us cpu-check=100ns warmup=1ms"
	for _, c := range [][2]string{
		// No note is expected: the log disks are always busy, but group commit lets them absorb more load.
		{"", ""},
		{inMemory, "--disk-bandwidth"},
		{inMemory + " disk-bandwidth=0", "--cpus"},
		{"fsync=20ms", "--fsync"},
		{"cpus=1 cpu-op=200us", "--cpus"},
		{"page-io=5ms", "--data-disks"},
		{"page-io=5ms buffer-hits=1", ""}, // the data disks serve only background writes
		{"bandwidth=1MB", "--bandwidth"},
		{"protocol=to timestamps=oracle oracle-service=1ms", "--oracle-service"},
		{"protocol=calvin", "calvin.epoch"},
		{"mpl=2", "--mpl"},
		{"mpl=23", ""},
		{"mpl=8 keys=20", ""}, // conflicts limit the throughput, not the MPL
		{"rate=3000 clients=4", "--clients"},
		{"rate=100", ""},
	} {
		wantNote(t, c[0], note.Bottleneck, c[1])
	}
}

func TestBiasIsNamed(t *testing.T) {
	const wide = "network=five-regions machines=5 ops=2 "
	const thrashing = "network=five-regions machines=5 protocol=to keys=100 ops=5 rmw=0.5 clients=50 "
	for _, c := range [][2]string{
		{wide, ""},
		{"protocol=aria commit=two-phase keys=100 ops=2 param=fallback=true backoff=50ms", "all transactions wait for each retry: use --retry immediate without --backoff"},
		{"protocol=aria commit=two-phase keys=100 param=fallback=true", ""}, // a short backoff costs little
		{"protocol=aria commit=two-phase keys=100 param=fallback=true retry=immediate", ""},
		{"network=five-regions ops=2", "--nodes 5"},
		{"network=three-zones ops=2", ""},
		// No note is expected: the only shard has three replicas, so it could not use more nodes.
		{"network=five-regions ops=2 shards=1", ""},
		// No note is expected: most attempts abort, but they do not slow down other transactions.
		{wide + "protocol=occ write-path=buffered keys=4", ""},
		{thrashing, "the backoff (--backoff-max 100ms) is below a network round trip (286ms): try --backoff-max 3s"},
		{thrashing + "retry=fixed backoff=100ms", "(--backoff 100ms) is below a network round trip (286ms): try --retry exponential --backoff-max 3s"},
		{thrashing + "backoff-max=1s", ""},
	} {
		wantNote(t, c[0], note.Bias, c[1])
	}
}

func TestLivelockNamesShortBackoff(t *testing.T) {
	const (
		settings = "protocol=to network=five-regions distribution=zipfian keys=30 requests=3000 "
		want     = "the backoff (--backoff-max 100ms) is below a network round trip (247ms)"
	)
	for bound, verdict := range map[string]reports.Verdict{"": reports.VerdictLivelocked, "max-virtual-time=30s": reports.VerdictVirtualTimeBound} { // order: the cases are independent
		if res := shortUncontendedRun(t, settings+bound); res.Verdict != verdict || !strings.Contains(res.Why, want) {
			t.Errorf("%s: %s: %s; want %s and %q", bound, res.Verdict, res.Why, verdict, want)
		}
	}
}
