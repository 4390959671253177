package webexperiment

import (
	"slices"
	"strings"
	"testing"
)

func TestRecoveryAndGoodputComeFirst(t *testing.T) {
	_, _, last := run(t, "protocol=2pl,to&distribution=uniform&replication=none&rate=100&deadline=50ms&fault=surge%3D2:clients@1s%2B100ms&duration=3s")
	var titles []string
	for _, c := range last.View.Pages[0].Charts {
		titles = append(titles, c.Title)
	}
	if a := last.View.Answer; !strings.Contains(a.Sentence, "recover") || a.Tables == nil {
		t.Errorf("no verdict or table under %q", a.Sentence)
	}
	if want := []string{"Arrivals and commits (txn/s)", "Backlog (requests)", "Goodput", "Missed deadlines"}; !slices.Equal(titles[:4], want) {
		t.Errorf("the charts are %q, want %q first", titles, want)
	}
}
