package sim_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result/note"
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
	return note.Texts(slices.DeleteFunc(slices.Clone(r.NoteDetails), func(n note.Note) bool { return n.Category != category }))
}

func wantNoNote(t *testing.T, settings string, category note.Category) {
	t.Helper()
	if notes := notesOf(shortUncontendedRun(t, settings), category); len(notes) > 0 {
		t.Errorf("%s: notes %q, want none", settings, notes)
	}
}

// Package diagnosis tests the rules, and TestAdviceIsGiven prompts each piece of advice. These runs only look as if they
// needed advice.
func TestNoFalseAdvice(t *testing.T) {
	for _, settings := range []string{
		"",                          // the log disks are always busy, but group commit lets them absorb more load
		"page-io=5ms buffer-hits=1", // the data disks serve only background writes
		"mpl=8 keys=20",             // conflicts limit the throughput, not the MPL
	} {
		wantNoNote(t, settings, note.Bottleneck)
	}
	wantNoNote(t, "protocol=aria commit=two-phase keys=100 param=fallback=true", note.Bias) // a short backoff costs little
}

// These are observations on which no quick case of TestAdviceIsGiven depends.
func TestObservationsReachTheRules(t *testing.T) {
	for _, c := range []struct {
		settings string
		kind     note.Kind
	}{
		{"protocol=occ keys=60 clients=8 retry=adaptive backoff-max=2ms", finding.BackoffCapped},
		{"replication=none shards=1 ops=2 clients=4 page-io=5ms buffer-hits=1", finding.Unsteady},
	} {
		if res := shortUncontendedRun(t, c.settings); !hasNote(res, c.kind) {
			t.Errorf("%s: notes %q, want %s", c.settings, res.Notes, c.kind)
		}
	}
	finite := strings.Fields("workload=queue workload-param=op-think=50ms replication=none clients=2 warmup=1ms requests=60")
	if res := runFlags(t, append(finite, "protocol=2pl")); hasNote(res, finding.ShortWindow) {
		t.Errorf("notes %q, but a finite workload has no steady state", res.Notes)
	}
}

func TestLivelockNamesShortBackoff(t *testing.T) {
	const (
		settings = "protocol=to network=five-regions nodes=3 distribution=zipfian keys=30 backoff-max=100ms requests=3000 "
		want     = "the backoff (--backoff-max 100ms) is below a network round trip (247ms)"
	)
	for bound, verdict := range map[string]reports.Verdict{"": reports.VerdictLivelocked, "max-virtual-time=30s": reports.VerdictVirtualTimeBound} { // order: the cases are independent
		if res := shortUncontendedRun(t, settings+bound); res.Verdict != verdict || !strings.Contains(res.Why, want) {
			t.Errorf("%s: %s: %s; want %s and %q", bound, res.Verdict, res.Why, verdict, want)
		}
	}
}
