//go:build !windows

package console

func enableEscapes(int) bool { return true }
