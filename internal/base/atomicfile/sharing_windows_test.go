package atomicfile

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestOpenFileIsAwaitedOrNamed(t *testing.T) {
	defer func(old time.Duration) { Patience = old }(Patience)
	for verb, op := range map[string]func(string) error{
		"write":      func(name string) error { return Write(name, OwnPart, "new") },
		"move":       func(name string) error { return Rename(name, name+".moved") },
		"remove":     Remove,
		"remove all": func(name string) error { return RemoveAll(filepath.Dir(name)) },
		"check":      func(name string) error { return CheckWritable("html", name) },
	} {
		name := written(t)
		reader, err := os.Open(name)
		must(t, err)
		Patience = 0
		if got := fmt.Sprint(op(name)); !strings.Contains(got, name+": ") || !strings.HasSuffix(got, ErrBlocked.Error()) {
			t.Errorf("%s: the error is %s", verb, got)
		}
		wantOnly(t, name, "old")

		Patience = time.Minute
		time.AfterFunc(10*retryInterval, func() { _ = reader.Close() })
		must(t, op(name))
	}
}
