package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"interleave/sim/pool/store"
)

func TestFollowUpRunsAreStoredReportedAndVerified(t *testing.T) {
	const line = uniformKeys + "--protocol 2pl --ops 1 --clients 4 --requests 200 "
	const bound, verdict = " --require max<8ms", "(follow-up: mean of 3 seeds)"
	dir := t.TempDir()
	wantOutput(t, line+"--charts throughput --out "+dir, exitOK)
	wantOutput(t, "report "+dir+bound, exitInconclusive, "only follow-up runs can confirm that")
	wantOutput(t, line+"--charts throughput --out "+dir+bound, exitOK, verdict)
	wantOutput(t, "report --details "+dir+bound, exitOK, verdict, "Follow-up runs", "seed=3")
	wantOutput(t, "verify "+dir, exitOK, "1 run and 2 follow-up runs reproduced")
	// A verdict uses only the follow-up runs that it needs, and a given seed needs none.
	wantOutput(t, "report "+dir+" --require max<1s", exitOK, "met max < 1s in 1 run")
	if _, errs, _ := command(shared, "", strings.Fields(line+"--seed 1"+bound)...); strings.Contains(errs, "follow-up") {
		t.Error(errs)
	}

	file := savedRuns(t, line+bound)
	wantOutput(t, "report "+file+bound, exitOK, verdict)
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	otherSeed := regexp.MustCompile(`("setting": "seed",\s+"value": )"3"`).ReplaceAllString(string(text), `$1"4"`)
	wantOutput(t, "verify "+saved(t, "edited.json", otherSeed), exitFailed, "follow-up run 2: events differ")
	noResult := strings.Replace(string(text), `"follow_ups": [`, `"follow_ups": [{},`, 1)
	wantOutput(t, "report "+saved(t, "damaged.json", noResult), exitBadInput, "run 1")
	if _, err := os.Stat(filepath.Join(dir, store.SumsFile)); err != nil {
		t.Error(err)
	}
}
