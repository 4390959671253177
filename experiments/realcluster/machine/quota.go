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

// cpuCounter is a number in a file of the kernel that grows with the CPU time of a group.
type cpuCounter struct {
	file, label string // The number follows the label.
	unit        time.Duration
}

// counterOf returns the best counter for a group with a quota.
func counterOf(root fs.FS, group cgroup.Group) cpuCounter {
	if !group.V1 {
		return cpuCounter{group.Dir + "/cpu.stat", "usage_usec ", time.Microsecond}
	}
	// Version 1 counts in the controller cpuacct, which may have its own hierarchy, and divide the processes differently.
	processes := readText(root, group.Dir+"/cgroup.procs")
	for _, g := range cgroup.Of(root, "cpuacct") {
		if g.V1 && (g.Path == group.Path || processes != "" && processes == readText(root, g.Dir+"/cgroup.procs")) {
			return cpuCounter{g.Dir + "/cpuacct.usage", "", time.Nanosecond}
		}
	}
	// A group has used its whole quota in each period in which it was throttled, which gives a lower bound.
	quota := cpuCounter{group.Dir + "/cpu.cfs_quota_us", "", time.Microsecond}.read(root)
	return cpuCounter{group.Dir + "/cpu.stat", "nr_throttled ", quota}
}

// read returns the time, or 0 if the kernel does not provide it.
func (c cpuCounter) read(root fs.FS) time.Duration {
	var n int64
	_, value, _ := strings.Cut(readText(root, c.file), c.label)
	_, _ = fmt.Sscan(value, &n)
	return time.Duration(n) * c.unit
}

// readText returns a file of the kernel, or "" if this system does not have it.
func readText(root fs.FS, file string) string {
	text, _ := fs.ReadFile(root, file)
	return string(text)
}
