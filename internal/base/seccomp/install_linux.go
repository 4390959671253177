//go:build amd64 || arm64

package seccomp

import (
	"runtime"
	"unsafe"

	"golang.org/x/sys/unix"
)

// The offsets in the kernel's struct seccomp_data, on a little-endian machine.
const callOffset, architectureOffset, argumentsOffset = 0, 4, 16

// Install filters all threads of this process, and all that it starts, for good. The first rule that matches a call
// decides. A call of another architecture, such as a 32-bit one, matches none.
func Install(rules []Rule, otherwise Result) error {
	filter := assemble(rules, otherwise)
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}

	// The thread that installs a filter must have given up new privileges.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
		return err
	}
	thread, _, errno := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, unix.SECCOMP_FILTER_FLAG_TSYNC, uintptr(unsafe.Pointer(&program)))
	if errno != 0 {
		return errno
	} else if thread != 0 { // It has a filter of its own.
		return unix.EBUSY
	}
	return nil
}

func assemble(rules []Rule, otherwise Result) []unix.SockFilter {
	load := func(offset uint32) unix.SockFilter {
		return unix.SockFilter{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, K: offset}
	}
	skipUnless := func(value uint32, instructions int) unix.SockFilter {
		return unix.SockFilter{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: value, Jf: uint8(instructions)}
	}
	decide := func(r Result) unix.SockFilter { return unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K, K: uint32(r)} }

	native := map[string]uint32{"amd64": unix.AUDIT_ARCH_X86_64, "arm64": unix.AUDIT_ARCH_AARCH64}[runtime.GOARCH]
	filter := []unix.SockFilter{load(architectureOffset), {Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: native, Jt: 1}, decide(otherwise)}
	for _, r := range rules {
		for _, call := range r.Calls {
			filter = append(filter, load(callOffset), skipUnless(call, 3*len(r.If)+1))
			for i, t := range r.If {
				mask := unix.SockFilter{Code: unix.BPF_ALU | unix.BPF_AND | unix.BPF_K, K: t.Mask}
				filter = append(filter, load(argumentsOffset+8*t.Argument), mask, skipUnless(t.Value, 3*(len(r.If)-i-1)+1))
			}
			filter = append(filter, decide(r.Result))
		}
	}
	return append(filter, decide(otherwise))
}
