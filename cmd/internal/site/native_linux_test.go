//go:build amd64 || arm64

package site

import (
	"os"
	"strings"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"

	"interleave/cmd/internal/nativeworker"
)

// filteredVariable makes seccomp(2) fail with EPERM in the workers of a test, as a service manager's filter can.
const filteredVariable = "SITE_TEST_FILTERED"

func init() { // It runs on one thread, as the two calls require.
	if os.Getenv(filteredVariable) == "" {
		return
	}
	filter := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS},
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: unix.SYS_SECCOMP, Jf: 1},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ERRNO | uint32(unix.EPERM)},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ALLOW},
	}
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	// If either call fails, the worker starts, and the test fails.
	_ = unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)
	_, _, _ = unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, unix.SECCOMP_FILTER_FLAG_TSYNC, uintptr(unsafe.Pointer(&program)))
}

func TestProbeFindsWorkersThatCannotBeConfined(t *testing.T) {
	if err := nativeworker.Probe(); err != nil {
		t.Errorf("without a filter: %v", err)
	}
	t.Setenv(filteredVariable, "1")
	if err := nativeworker.Probe(); err == nil || !strings.Contains(err.Error(), "confine the process: operation not permitted") {
		t.Errorf("with a filter, the error is %v", err)
	}
}
