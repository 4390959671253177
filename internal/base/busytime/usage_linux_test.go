package busytime

import (
	"os/exec"
	"syscall"
	"testing"
	"time"
)

func TestUsageCoversDescendants(t *testing.T) {
	start := func(script string) int {
		cmd := exec.Command("sh", "-c", script)
		cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _, _ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL), cmd.Wait() })
		return cmd.Process.Pid
	}
	await := func(what string, pid int, holds func(usage) bool) {
		for ; !holds(usageOf(pid)); time.Sleep(10 * time.Millisecond) {
			if end, ok := t.Deadline(); ok && time.Until(end) < time.Minute {
				t.Fatalf("%s: got %+v", what, usageOf(pid))
			}
		}
	}
	await("a child's loop", start("(while :; do :; done) & wait"), func(u usage) bool { return u.isHeldUp && u.cpu >= 50*time.Millisecond })
	sleeper := start("sleep 3600; :")
	await("sleep", sleeper, func(u usage) bool { return !u.isHeldUp && u.cpu < 50*time.Millisecond })
	if err := syscall.Kill(sleeper, syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	await("suspension", sleeper, func(u usage) bool { return u.isHeldUp })
}
