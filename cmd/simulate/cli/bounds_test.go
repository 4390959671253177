package cli

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestNoneBoundsOnlyItsOwnPath(t *testing.T) {
	const want = "It is an upper bound for 2pl, but not for 2pl-ordered, aria and cockroach (another request or commit path)."
	dir := t.TempDir()
	wantOutput(t, briefRun+"--protocol none,2pl,2pl-ordered,aria,cockroach --keys 100 --charts throughput --figures "+dir, exitOK, "none (no isolation)", want)
	if figure := oneLine(fileText(t, filepath.Join(dir, "captions.txt"))); strings.Contains(figure, "(upper bound)") || !strings.Contains(figure, "guarantees no isolation") {
		t.Errorf("the figure does not say what none bounds:\n%s", figure)
	}
	wantOutput(t, briefRun+"--protocol none,2pl --keys 100", exitOK, "none (upper bound)")
}
