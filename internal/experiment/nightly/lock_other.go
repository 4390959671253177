//go:build !(linux || darwin || freebsd || netbsd || openbsd || dragonfly || windows)

package nightly

import (
	"errors"
	"os"
)

const executableSuffix = ""

func lockFile(string) (*os.File, error) {
	return nil, errors.New("file locks are not supported on this operating system")
}
