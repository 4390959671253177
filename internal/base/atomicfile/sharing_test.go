package atomicfile

import (
	"io/fs"
	"os"
	"testing"
)

func TestErrorNamesTheFileAndOneRemedy(t *testing.T) {
	for cause, want := range map[error]string{
		fs.ErrPermission: "cannot replace data.csv: permission denied: " + ErrBlocked.Error(),
		fs.ErrInvalid:    "rename part data.csv: invalid argument: want another directory",
	} {
		err := retry("replace", "data.csv", func() error { return &os.LinkError{Op: "rename", Old: "part", New: "data.csv", Err: cause} })
		if got := WithAdvice(err, "want another directory").Error(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
