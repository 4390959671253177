//go:build unix && !linux

package external

import "syscall"

// dieWithParent has no means on this system. If this process is killed, a child exits at the end of its input.
func dieWithParent(*syscall.SysProcAttr) {}

// tieToThisProcess has none either.
func tieToThisProcess(int) (untie func()) { return func() {} }
