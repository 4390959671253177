package cli

import (
	"regexp"
	"slices"
	"testing"

	"interleave/reports/result"
)

func listed(t *testing.T, kind string) []string {
	t.Helper()
	var names []string
	for _, m := range regexp.MustCompile(`(?m)^  (\S+)`).FindAllStringSubmatch(stdoutOf(t, "list", kind), -1) {
		names = append(names, m[1])
	}
	return names
}

func TestListMetricsIsWhatTheFlagAccepts(t *testing.T) {
	names := listed(t, "metrics")
	if !slices.Contains(names, "p99") || slices.Contains(names, "digest") {
		t.Errorf("want p99 and no digest: %v", names)
	}
	for _, name := range names {
		if err := new(rankingFlag).Set(name); err != nil {
			t.Errorf("%s is listed, but --metric refuses it: %v", name, err)
		}
	}
	for _, m := range result.KnownMetrics() {
		if new(rankingFlag).Set(m.Name) == nil && !slices.Contains(names, m.String()) {
			t.Errorf("--metric accepts %s, but it is not listed", m)
		}
	}
	wantOutput(t, "list metric latency_p99_ns", exitOK, "p99: p99 latency", "better: lower", "CLASS.p99")
	wantOutput(t, "list metric p999", exitBadInput, "is unknown")
}

func TestListFields(t *testing.T) {
	var want []string
	for _, m := range result.Fields() {
		want = append(want, m.Name)
	}
	if got := listed(t, "fields"); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	wantOutput(t, "list metrics digest", exitOK, "digest: SHA-256", "see simulate list fields")
}
