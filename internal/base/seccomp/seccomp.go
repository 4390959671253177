// Package seccomp filters the system calls of a process, on Linux for amd64 and arm64.
package seccomp

import "syscall"

// Result is what a filter does with a call.
type Result uint32

// Allow executes the call.
const Allow Result = 0x7fff0000

// Return skips the call, which then has an error, or succeeds if that is 0.
func Return(err syscall.Errno) Result { return 0x00050000 | Result(err) }

// A Rule gives the result of some calls, if their arguments pass all its tests.
type Rule struct {
	Result Result
	Calls  []uint32
	If     []Test
}

// A Test passes if the bits Mask of an argument equal Value. It sees only the lower 32 bits.
type Test struct{ Argument, Mask, Value uint32 }

// Is tests all bits of an argument.
func Is(argument uint32, value int) Test { return Test{argument, ^uint32(0), uint32(value)} }
