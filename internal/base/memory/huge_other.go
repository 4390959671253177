//go:build !linux

package memory

// Reserve does nothing: the system alone decides on huge pages.
func Reserve(int) {}
