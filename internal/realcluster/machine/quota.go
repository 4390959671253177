package machine

import (
	"fmt"
	"io/fs"
	"strings"
	"time"

	"interleave/internal/base/cgroup"
)

// Quota is the CPU time that the processes of a control group may use together, as under docker run --cpus.
type Quota struct {
	Group uint64 // the inode of the group, because its path differs between containers
	CPUs  float64
}

// limits reports whether the quota keeps its processes from using that many CPUs.
func (q Quota) limits(cpus int) bool { return q.CPUs > 0 && q.CPUs < float64(cpus) }

// tightestQuota returns the smallest quota of this process and the group that has it, or 0 if there is none.
func tightestQuota(root fs.FS) (cpus float64, owner cgroup.Group) {
	for _, group := range cgroup.Of(root, "cpu") {
		text := readText(root, group.Dir+"/cpu.max")
		if group.V1 {
			text = readText(root, group.Dir+"/cpu.cfs_quota_us") + readText(root, group.Dir+"/cpu.cfs_period_us")
		}
		var quota, period float64
		if _, err := fmt.Sscan(text, &quota, &period); err != nil || quota <= 0 {
			continue // A group without a quota has "max" or -1.
		}
		// Of two equal quotas, the ancestor's is tighter, because more processes share it.
		if cpus == 0 || quota/period <= cpus {
			cpus, owner = quota/period, group
		}
	}
	return cpus, owner
}

// cpuTimeOf returns the CPU time that a group has used, or 0 if the kernel does not provide it.
func cpuTimeOf(root fs.FS, group cgroup.Group) time.Duration {
	var n time.Duration
	if group.V1 {
		_, _ = fmt.Sscan(readText(root, group.Dir+"/cpuacct.usage"), &n)
		return n
	}
	_, value, _ := strings.Cut(readText(root, group.Dir+"/cpu.stat"), "usage_usec ")
	_, _ = fmt.Sscan(value, &n)
	return n * time.Microsecond
}

// readText returns a file of the kernel, or "" if this system does not have it.
func readText(root fs.FS, file string) string {
	text, _ := fs.ReadFile(root, file)
	return string(text)
}
