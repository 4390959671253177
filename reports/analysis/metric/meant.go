package metric

import (
	"slices"
	"strings"

	"interleave/internal/base/names"
)

// topics maps the common words for a topic to the metrics that measure it, the most usual first.
var topics = []struct{ words, metrics string }{
	{"starvation starve starving starved_share starvation_rate", "starved"},
	{"tps tput qps ops speed performance txn/s commit_rate commits", "throughput"},
	{"abort aborts aborted conflicts conflict contention failures", "abort_ratio"},
	{"retry retries restart restarts attempts", "attempts_mean aborts_per_commit"},
	{"miss misses miss_rate miss_ratio deadline_misses", "missed"},
	{"tail tail_latency", "p99"},
	{"p999", "p99.9"},
	{"p9999", "p99.99"},
	{"p100", "max"},
	{"median", "p50"},
	{"avg average response_time delay time", "mean"},
	{"blocking blocked wait waits waiting locks lock_wait", "blocking_ratio lock_wait_time"},
	{"deadlock", "deadlocks"},
	{"fairness fair", "fairness_clients fairness_classes"},
	{"messages traffic network", "message_count message_bytes"},
	{"availability downtime outage unavailability", "unavailable"},
	{"waste wasted", "wasted_work"},
}

// Meant returns the few metrics that an unknown NAME or CLASS.NAME most likely stands for, or nil. It knows their
// topics, misspellings, and names that lack a word.
func (s Set) Meant(text string) []string {
	if meant := s.meant(normalize(text)); meant != nil {
		return meant
	}
	at := strings.LastIndexByte(text, '.')
	if at <= 0 {
		return nil
	}
	var meant []string
	for _, name := range s.meant(normalize(text[at+1:])) {
		meant = append(meant, text[:at+1]+name)
	}
	return meant
}

func (s Set) meant(word string) []string {
	const maxGuesses = 3
	for _, t := range topics {
		if slices.Contains(strings.Fields(t.words), word) {
			known := slices.DeleteFunc(strings.Fields(t.metrics), func(name string) bool { _, ok := s.find(name); return !ok })
			if len(known) > 0 {
				return known
			}
		}
	}
	if resemblesPercentile().MatchString(word) {
		return nil // A similar number is another percentile, not another spelling.
	}
	var known, containing []string
	for _, m := range s {
		known = append(known, m.Short, m.Name)
		if slices.Contains(strings.Split(m.Short, "_"), word) {
			containing = append(containing, m.Short)
		}
	}
	// p99_latency has the words of latency_p99 in another order.
	if first, rest, ok := strings.Cut(word, "_"); ok {
		if m, found := s.find(rest + "_" + first); found {
			return []string{m.Short}
		}
	}
	if nearest := names.Nearest(word, known); nearest != "" && containing == nil {
		return []string{nearest}
	}
	return containing[:min(maxGuesses, len(containing))]
}
