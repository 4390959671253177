//go:build unix && !(linux && (amd64 || arm64))

package process

// refusePaths does nothing, because only Linux can filter system calls without cgo.
func refusePaths() error { return nil }
