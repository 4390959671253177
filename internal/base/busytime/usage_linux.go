package busytime

import (
	"strings"
	"time"

	"github.com/prometheus/procfs"
)

// clockTick is the unit of the times in /proc.
const clockTick = 10 * time.Millisecond

// usageOf ignores errors, which are those of a process that has just gone. Without /proc, all time counts.
func usageOf(root int) (u usage) {
	all, _ := procfs.AllProcs()
	children := map[int][]procfs.ProcStat{}
	var tree []procfs.ProcStat
	for _, p := range all {
		if stat, err := p.Stat(); err == nil && p.PID == root {
			tree = append(tree, stat)
		} else if err == nil {
			children[stat.PPID] = append(children[stat.PPID], stat)
		}
	}
	for i := 0; i < len(tree); i++ {
		p := tree[i]
		tree = append(tree, children[p.PID]...)
		u.cpu += time.Duration(int(p.UTime+p.STime)+p.CUTime+p.CSTime) * clockTick
		threads, _ := procfs.AllThreads(p.PID)
		for _, thread := range threads {
			stat, _ := thread.Stat()
			u.isHeldUp = u.isHeldUp || strings.ContainsAny(stat.State, "RDTt")
		}
	}
	return u
}
