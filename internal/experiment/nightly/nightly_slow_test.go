//go:build slow

package nightly

import (
	"errors"
	"fmt"
	"strings"
	"testing"
)

// No night of a gradual drift is much worse than the one before, but the baseline reveals it.
func TestGradualDrift(t *testing.T) {
	f := newFixture(t)
	f.spec = "protocol: 2pl\ndistribution: uniform\nreplication: quorum\nrequests: 2000\nseed: [1..4]\n"
	f.expect(nil, "these become the baseline")
	var err error
	for _, fsync := range []int{515, 530, 545, 560, 575} {
		f.engine = withFsync(fmt.Sprint(fsync, "us"))
		var report string
		report, err = f.run(t.Context())
		_, last, _ := strings.Cut(report, "== Compared with the previous night")
		if strings.Contains(strings.ReplaceAll(last, "POSSIBLE REGRESSION", ""), "REGRESSION") {
			t.Errorf("fsync %d µs is worse than the night before:\n%s", fsync, report)
		}
	}
	if !errors.Is(err, ErrRegression) {
		t.Errorf("after five nights of drift: %v", err)
	}
}
