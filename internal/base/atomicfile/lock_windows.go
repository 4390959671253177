package atomicfile

import (
	"errors"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sys/windows"
)

const lockEnding = ".simulate-lock"

// lock opens a separate file, beside a file or inside a directory, without sharing it. Windows deletes that file when
// it is closed, even if the process is killed. LockFileEx would not do, because it refuses directories, and its locks
// also exclude readers and writers.
func lock(path string, wait bool) (*os.File, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	name := path + lockEnding
	if info.IsDir() {
		name = filepath.Join(path, lockEnding)
	}
	for denied := time.Duration(0); ; time.Sleep(retryInterval) {
		held, err := openUnshared(name, windows.OPEN_ALWAYS, deleteOnClose)
		switch {
		case errors.Is(err, windows.ERROR_SHARING_VIOLATION):
			if !wait {
				return nil, ErrLocked
			}
		case wait && mayBeInUse(err) && denied < Patience:
			// Either the last holder's file is being deleted, or the directory is read-only.
			denied += retryInterval
		default:
			return held, err
		}
	}
}
