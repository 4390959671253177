package nativeworker

import (
	"bytes"
	"fmt"
	"net/netip"
	"os/exec"
	"runtime"
	"strconv"
)

// hasSocket reports whether a user has an established TCP connection from local to remote.
func hasSocket(uid int, local, remote netip.AddrPort) (bool, error) {
	if found, err := askKernel(uid, local, remote); err == nil {
		return found, nil
	}
	return askLsof(uid, local, remote)
}

// askLsof is hasSocket for systems whose own interface needs cgo, or is forbidden.
func askLsof(uid int, local, remote netip.AddrPort) (bool, error) {
	program := "lsof"
	if runtime.GOOS == "darwin" {
		program = "/usr/sbin/lsof" // It is part of the system, but not on every PATH.
	}
	// The output has the numeric addresses and the state of each socket, as fields on lines of their own.
	fields, err := exec.Command(program, "-nPw", "-a", "-u", strconv.Itoa(uid), "-iTCP", "-FnT").Output()
	if len(fields) == 0 && err != nil { // The server's user has at least its listener.
		return false, fmt.Errorf("lsof: %w", err)
	}
	return bytes.Contains(fields, fmt.Appendf(nil, "\nn%v->%v\nTST=ESTABLISHED\n", local, remote)), nil
}
