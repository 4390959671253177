//go:build !linux && !darwin

package atomicfile

import "os"

// Lock keeps no lock, and so TryLock takes no file for one that was abandoned.
func Lock(string) *os.File { return nil }

// TryLock always fails.
func TryLock(string) *os.File { return nil }
