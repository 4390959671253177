//go:build !windows

package atomicfile

// These systems can rename and remove a file that is open.

const deleteOnClose = 0

func mayBeInUse(error) bool { return false }

func checkClosed(string) error { return nil }
