package nightly

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/atomicfile"
)

func TestOpenFileFailsOnlyOneNight(t *testing.T) {
	defer func(old time.Duration) { atomicfile.Patience = old }(atomicfile.Patience)
	atomicfile.Patience = 0
	f := newFixture(t)
	f.expect(nil)
	for _, name := range []string{"report.txt", trendFile, historyFile} {
		held, err := os.Open(filepath.Join(f.dir, name))
		must(t, err)
		if _, err := f.run(t.Context()); !errors.Is(err, atomicfile.ErrBlocked) || !strings.Contains(err.Error(), held.Name()) {
			t.Errorf("%s: the error is %v", name, err)
		}
		must(t, held.Close())
	}
	f.expect(nil)
	if f.executed > 0 {
		t.Errorf("%d runs of the unrecorded night were lost", f.executed)
	}
}
