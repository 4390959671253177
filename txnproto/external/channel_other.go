//go:build !linux

package external

// newSharedBuffer returns nil, because only Linux has the buffer.
func newSharedBuffer() *sharedBuffer { return nil }

// yieldCPU has no means on this system. If the child needs this CPU, the pollBudget soon runs out.
func yieldCPU() {}

// affinity has no means on this system.
type affinity struct{}

func newAffinity(int) affinity { return affinity{} }
func (affinity) bind()         {}
func (affinity) unbind()       {}
func (affinity) releaseChild() {}
