package machine

import (
	"fmt"
	"io/fs"
	"os"
	"strings"
	"time"
)

// CPUMeter measures how busy some CPUs are, with the work of any process. It reads 0 on systems other than Linux.
type CPUMeter struct {
	root  fs.FS
	cpus  []int
	quota float64    // in CPUs, or 0
	used  cpuCounter // of the group that has the quota
	start cpuReading
}

// cpuReading has the kernel's counters at one time.
type cpuReading struct {
	at          time.Time
	busy, total uint64        // in ticks of the CPUs
	used        time.Duration // by the group
}

// StartCPUMeter measures the CPUs that this process may use.
func StartCPUMeter() CPUMeter { return startMeter(os.DirFS("/"), UsableCPUs(), time.Now()) }

// StartMeterOf measures one CPU.
func StartMeterOf(cpu int) CPUMeter {
	m := CPUMeter{root: os.DirFS("/"), cpus: []int{cpu}}
	m.start = m.read(time.Now())
	return m
}

func startMeter(root fs.FS, cpus []int, now time.Time) CPUMeter {
	m := CPUMeter{root: root, cpus: cpus}
	if quota, group := tightestQuota(root); quota > 0 {
		m.quota, m.used = quota, counterOf(root, group)
	}
	m.start = m.read(now)
	return m
}

func (m CPUMeter) read(now time.Time) cpuReading {
	r := cpuReading{at: now}
	text := readText(m.root, "proc/stat")
	for _, cpu := range m.cpus {
		var user, nice, system, idle, ioWait, irq, softIRQ, steal uint64
		_, counters, _ := strings.Cut(text, fmt.Sprintf("cpu%d ", cpu))
		_, _ = fmt.Sscan(counters, &user, &nice, &system, &idle, &ioWait, &irq, &softIRQ, &steal)
		busy := user + nice + system + irq + softIRQ + steal
		r.busy += busy
		r.total += busy + idle + ioWait
	}
	if m.quota > 0 {
		r.used = m.used.read(m.root)
	}
	return r
}

// Utilization returns the busy fraction of the CPUs since the start, or the used fraction of the quota if that is larger.
func (m CPUMeter) Utilization() float64 { return m.utilizationAt(time.Now()) }

func (m CPUMeter) utilizationAt(now time.Time) float64 {
	end := m.read(now)
	ofCPUs := float64(end.busy-m.start.busy) / float64(max(end.total-m.start.total, 1))
	ofQuota := float64(end.used-m.start.used) / max(m.quota*float64(now.Sub(m.start.at)), 1)
	return min(1, max(ofCPUs, ofQuota)) // A group can exceed its quota for a part of a period.
}
