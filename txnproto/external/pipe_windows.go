package external

import (
	"os"
	"time"
)

func newPipe() (r, w *os.File, _ error) { return os.Pipe() }

// Windows has no poll for anonymous pipes, so a read is tried at once, and output never counts as blocked.
func isReadable(*os.File) bool { return true }
func isBlocked(*os.File) bool  { return false }
func realTime() time.Duration  { return 0 }
