package outdir

import (
	"io"
	"os"
	"testing"

	"interleave/internal/testutil/released"
)

// The record of a release still tells its outputs from the files that a user has edited since.
func TestReleasedRecord(t *testing.T) {
	stored := released.Sub(t, "0.12.0", "rows")
	t.Chdir(t.TempDir())
	must(t, os.CopyFS(".", stored))
	put(t, "data.csv", "edited")
	must(t, Write(".", io.Discard, map[string]string{"data.csv": "new", "report.html": "new"}))
	t.Chdir(Previous)
	wantTree(t, "edited/data.csv=edited")
}
