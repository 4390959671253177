package nightly

import (
	"errors"
	"path/filepath"
	"testing"

	"interleave/internal/base/atomicfile"
	"interleave/internal/testutil/platform"
)

func TestOpenFileFailsOnlyOneNight(t *testing.T) {
	f := newFixture(t)
	f.expect(nil)
	for _, name := range []string{"report.txt", trendFile, historyFile} {
		err := platform.WantBlocked(t, filepath.Join(f.dir, name), func() error {
			_, err := f.run(t.Context())
			return err
		})
		if !errors.Is(err, atomicfile.ErrBlocked) {
			t.Errorf("%s: the error is %v", name, err)
		}
	}
	f.expect(nil)
	if f.executed > 0 {
		t.Errorf("%d runs of the unrecorded night were lost", f.executed)
	}
}
