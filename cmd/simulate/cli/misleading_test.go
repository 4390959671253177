package cli

import (
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result/note"
)

func TestTuneNamesABetterValueThatShortRunsRejected(t *testing.T) {
	for kind, named := range map[note.Kind]bool{finding.TooShort: true, finding.Unstable: false} {
		e := caveatExample{flaw: func(r *reports.Result) {
			if r.Settings().MPL == 8 {
				r.Throughput *= 2
				caveatExamples[kind].flaw(r)
			}
		}}
		if out, stderr := e.run("tune --vary mpl=8 --budget 40"); strings.Contains(out, "mpl=8 may be better") != named {
			t.Errorf("%s:\n%s%s", kind, out, stderr)
		}
	}
}

func TestVerifySaysToUnpackAnArchive(t *testing.T) {
	if _, stderr, code := command(nil, "", "verify", saved(t, "experiment.zip", "PK\x03\x04")); code == exitOK || !strings.Contains(stderr, "unpack it") {
		t.Errorf("exit %d: %s", code, stderr)
	}
}
