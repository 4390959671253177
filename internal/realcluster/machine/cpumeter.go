package machine

import (
	"fmt"
	"os"
	"strconv"
	"strings"
)

// CPUMeter measures how busy the whole machine, or one of its CPUs, is. The processes of a measurement share the
// machine's CPUs, whereas each simulated node has its own.
type CPUMeter struct {
	label       string // of its line in /proc/stat
	busy, total uint64
}

// StartCPUMeter measures the whole machine.
func StartCPUMeter() CPUMeter { return readCPUMeter("cpu") }

// StartMeterOf measures one CPU.
func StartMeterOf(cpu int) CPUMeter { return readCPUMeter("cpu" + strconv.Itoa(cpu)) }

// readCPUMeter reads the kernel's counters. They are 0 if it does not provide them.
func readCPUMeter(label string) CPUMeter {
	var user, nice, system, idle, ioWait, irq, softIRQ, steal uint64
	text, _ := os.ReadFile("/proc/stat")
	_, counters, _ := strings.Cut(string(text), label+" ")
	_, _ = fmt.Sscan(counters, &user, &nice, &system, &idle, &ioWait, &irq, &softIRQ, &steal)
	busy := user + nice + system + irq + softIRQ + steal
	return CPUMeter{label, busy, busy + idle + ioWait}
}

// Utilization returns the busy fraction since the start.
func (start CPUMeter) Utilization() float64 {
	now := readCPUMeter(start.label)
	return float64(now.busy-start.busy) / float64(max(now.total-start.total, 1))
}
