package memlimit

import (
	"io/fs"
	"math"
	"os"
	"strconv"
	"strings"
	"syscall"

	"interleave/internal/base/cgroup"
)

// PerProcess returns the resource limit, of which each child process gets its own. It excludes
// what cannot hold a heap: the Go runtime alone reserves over 1 GB of address space.
func PerProcess() Limit {
	limit := unlimited
	for _, r := range []struct {
		resource     int
		source, used string
	}{{syscall.RLIMIT_AS, "ulimit -v", "VmSize:"}, {syscall.RLIMIT_DATA, "ulimit -d", "VmData:"}} {
		var bound syscall.Rlimit
		if syscall.Getrlimit(r.resource, &bound) != nil || bound.Cur > math.MaxInt64/2 {
			continue
		}
		mapped, _ := usage()
		used, _ := readSize(os.DirFS("/"), "proc/self/status", r.used)
		limit = tighter(limit, Limit{r.source, mapped, Bytes(bound.Cur) - max(used, mapped)})
	}
	return limit
}

func system() Limit { return systemAt(os.DirFS("/")) }

// systemAt reads the limits of the machine and of the process's cgroups. Swap and the page
// cache count as free.
func systemAt(root fs.FS) Limit {
	limit := unlimited
	held, _ := readSize(root, "proc/self/status", "RssAnon:")
	swap, _ := readSize(root, "proc/meminfo", "SwapFree:")
	if free, ok := readSize(root, "proc/meminfo", "MemAvailable:"); ok {
		limit = Limit{System, held, free + swap}
	}
	for _, group := range cgroup.Of(root, "memory") {
		freeIn := freeInCgroup2
		if group.V1 {
			freeIn = freeInCgroup1
		}
		if free, ok := freeIn(root, group.Dir, swap); ok {
			limit = tighter(limit, Limit{"cgroup limit", held, free})
		}
	}
	return limit
}

func freeInCgroup2(root fs.FS, dir string, swap Bytes) (Bytes, bool) {
	size, ok := readSize(root, dir+"/memory.max", "")
	if !ok {
		return 0, false
	}
	if allowed, ok := readSize(root, dir+"/memory.swap.max", ""); ok {
		swapped, _ := readSize(root, dir+"/memory.swap.current", "")
		swap = min(swap, allowed-swapped)
	}
	used, _ := readSize(root, dir+"/memory.stat", "anon ")
	return size - used + swap, true
}

func freeInCgroup1(root fs.FS, dir string, swap Bytes) (Bytes, bool) {
	size, ok := readSize(root, dir+"/memory.limit_in_bytes", "")
	if !ok {
		return 0, false
	}
	if withSwap, ok := readSize(root, dir+"/memory.memsw.limit_in_bytes", ""); ok {
		swapped, _ := readSize(root, dir+"/memory.stat", "total_swap ")
		swap = min(swap, withSwap-size-swapped)
	}
	used, _ := readSize(root, dir+"/memory.stat", "total_rss ")
	return size - used + swap, true
}

// readSize returns the size on the first line that starts with label. It reports false if there
// is none, or if the value means "unlimited": max, or a number close to 2^63.
func readSize(root fs.FS, file, label string) (Bytes, bool) {
	text, _ := fs.ReadFile(root, file) // an unreadable file has no lines
	for line := range strings.Lines(string(text)) {
		value, ok := strings.CutPrefix(line, label)
		if !ok {
			continue
		}
		value, kibibytes := strings.CutSuffix(strings.TrimSpace(value), " kB")
		n, err := strconv.ParseInt(value, 10, 62)
		if err != nil {
			break
		}
		if kibibytes {
			n <<= 10
		}
		return Bytes(n), true
	}
	return 0, false
}
