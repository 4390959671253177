package webexperiment

import (
	"regexp"
	"testing"
)

func TestASweepNamesTheBestValue(t *testing.T) {
	_, _, last := run(t, "command=run&protocol=2pl,to&replication=quorum&distribution=uniform&mpl=2,8&requests=500&seed=1..3")
	want := regexp.MustCompile(`For two-phase locking, MPL 8 is best .*For timestamp ordering, .* 8 is best`)
	if got := last.View.Pages[0].Charts[0].Conclusion; !want.MatchString(got) {
		t.Errorf("got %q, want %q", got, want)
	}
}
