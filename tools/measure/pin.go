package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// threadsOf returns the threads of a process and of its descendants.
func threadsOf(pid int) (threads []int) {
	dirs, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*", pid)) // the pattern is valid
	for _, dir := range dirs {
		thread, _ := strconv.Atoi(filepath.Base(dir))
		threads = append(threads, thread)
		children, _ := os.ReadFile(filepath.Join(dir, "children")) // the thread may have exited
		for text := range strings.FieldsSeq(string(children)) {
			child, _ := strconv.Atoi(text)
			threads = append(threads, threadsOf(child)...)
		}
	}
	return threads
}

// pin restricts a process and its descendants to the given CPUs. Threads and processes that they start later inherit
// the restriction.
func pin(pid int, cpus ...int) error {
	var set unix.CPUSet
	for _, cpu := range cpus {
		set.Set(cpu)
	}
	for _, thread := range threadsOf(pid) {
		if err := unix.SchedSetaffinity(thread, &set); err != nil && !errors.Is(err, unix.ESRCH) {
			return fmt.Errorf("pin thread %d to CPUs %v: %w", thread, cpus, err)
		}
	}
	return nil
}

// cpuTimeOf returns the CPU time of the live threads of a process and of its descendants.
func cpuTimeOf(pid int) (total time.Duration) {
	for _, thread := range threadsOf(pid) {
		var ns int64
		text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/schedstat", thread)) // the thread may have exited
		_, _ = fmt.Sscan(string(text), &ns)
		total += time.Duration(ns)
	}
	return total
}
