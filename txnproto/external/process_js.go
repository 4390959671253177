package external

import (
	"errors"
	"os"
	"os/exec"
	"time"
)

// A browser has neither processes nor pipes.
func startTree(*exec.Cmd, func() error) (*processTree, error) { return nil, errors.ErrUnsupported }

func newPipe() (r, w *os.File, _ error) { return nil, nil, errors.ErrUnsupported }
func isReadable(*os.File) bool          { return false }
func isBlocked(*os.File) bool           { return false }
func realTime() time.Duration           { return 0 }
func leaveGroup()                       {}
