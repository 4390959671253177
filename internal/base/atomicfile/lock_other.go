//go:build !(linux || darwin || freebsd || netbsd || openbsd || dragonfly || windows)

package atomicfile

import (
	"errors"
	"os"
)

func lock(string, bool) (*os.File, error) { return nil, errors.ErrUnsupported }
