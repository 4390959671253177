package external

import (
	"os"
	"runtime"
	"strconv"
	"unsafe"

	"golang.org/x/sys/unix"
)

// affinity keeps a child on the CPU of the thread that calls it. The two never run at once, and switching between them is
// much quicker than waking an idle CPU or preempting a busy one.
//
// The thread is bound only while it waits for a reply. In between, the kernel can move it to a less busy CPU, and the child
// follows. No other thread or process inherits the binding. Errors only cost time, and are ignored.
type affinity struct {
	pid     int
	allowed unix.CPUSet // for this process
	ofChild unix.CPUSet
	bound   bool
}

func newAffinity(pid int) affinity {
	a := affinity{pid: pid}
	_ = unix.SchedGetaffinity(0, &a.allowed)
	a.ofChild = a.allowed
	return a
}

// bind binds the thread and the child to the current CPU. The same goroutine must call unbind.
func (a *affinity) bind() {
	if a.bound || a.allowed.Count() < 2 {
		return
	}
	runtime.LockOSThread()
	var cpu uint32
	if _, _, errno := unix.RawSyscall(unix.SYS_GETCPU, uintptr(unsafe.Pointer(&cpu)), 0, 0); errno == 0 {
		var current unix.CPUSet
		current.Set(int(cpu))
		a.moveChild(&current)
		_ = unix.SchedSetaffinity(0, &current)
	}
	a.bound = true
}

func (a *affinity) unbind() {
	if a.bound {
		a.bound = false
		_ = unix.SchedSetaffinity(0, &a.allowed)
		runtime.UnlockOSThread()
	}
}

func (a *affinity) releaseChild() { a.moveChild(&a.allowed) }

func (a *affinity) moveChild(to *unix.CPUSet) {
	if a.ofChild == *to {
		return
	}
	a.ofChild = *to
	_ = unix.SchedSetaffinity(a.pid, to)
	threads, _ := os.ReadDir("/proc/" + strconv.Itoa(a.pid) + "/task") // A JVM does not serve on its first thread.
	for _, thread := range threads {
		if id, err := strconv.Atoi(thread.Name()); err == nil {
			_ = unix.SchedSetaffinity(id, to)
		}
	}
}
