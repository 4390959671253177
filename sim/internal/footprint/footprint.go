// Package footprint estimates the memory of a run from its settings.
//
// The estimate is a lower bound, so a run that it rejects cannot fit. It counts what a run
// allocates at its start, and leaves out what depends on the course of the run: rows, versions,
// queues and the history. The slow tests, run with -v, print it beside the live memory.
package footprint

import (
	"cmp"
	"fmt"
	"slices"
	"time"
	"unsafe"

	"interleave/internal/base/memlimit"
	"interleave/sim/spec"
)

// Live heap per item, measured on amd64 and rounded down. TestEstimateIsALowerBound checks them.
const (
	clientBytes      = 1150   // a client
	requestBytes     = 250    // an open request, without its operations
	attemptBytes     = 700    // an attempt's messages and its state at a node
	linkBytes        = 48     // an ordered pair of machines
	dataDiskBytes    = 350    // a data disk
	raftReplicaBytes = 48_000 // a replica under hashicorp/raft
	opBytes          = 24     // an operation of an open ycsb request
)

// Estimate is the least memory that a run needs.
type Estimate struct {
	Bytes memlimit.Bytes
	Cause string // the settings behind the largest part, with their values
}

// Of estimates a valid run.
func Of(r *spec.Run) Estimate {
	r = new(r.Timetable().Start)
	var parts []Estimate
	var total memlimit.Bytes
	add := func(bytes int64, format string, values ...any) {
		size := memlimit.Bytes(bytes * int64(unsafe.Sizeof(uintptr(0))) / 8)
		parts, total = append(parts, Estimate{size, fmt.Sprintf(format, values...)}), total+size
	}
	machines, shards := int64(r.Machines), int64(r.Shards)
	open, ops := openRequests(r), minOps(r)
	running := min(open, cmp.Or(int64(r.MPL), open))
	add(int64(r.Clients)*clientBytes+open*requestBytes+running*attemptBytes, "clients (%d)", r.Clients)
	add(open*ops*opBytes, "clients (%d) or ops (%d)", r.Clients, ops)
	add(machines*machines*linkBytes, "nodes (%d)", machines)
	if !r.PageIO.IsZero() {
		add(machines*int64(r.DataDisks)*dataDiskBytes, "nodes (%d) or data-disks (%d)", machines, r.DataDisks)
	}
	if r.Replication == "raft" {
		add(shards*int64(r.Replicas)*raftReplicaBytes, "shards (%d) or replicas (%d)", shards, r.Replicas)
	}
	largest := slices.MaxFunc(parts, func(a, b Estimate) int { return cmp.Compare(a.Bytes, b.Bytes) })
	return Estimate{total, largest.Cause}
}

// openRequests is how many requests are certain to be open at once. Without think time, the
// clients of a closed loop all start within the first millisecond.
func openRequests(r *spec.Run) int64 {
	allStart := r.PerClient > 0 || r.Think.IsZero() && max(r.Warmup, r.Duration) >= time.Millisecond
	if r.Rate > 0 || !allStart {
		return 0
	}
	return int64(min(r.Clients, cmp.Or(r.Length().FiniteRequests(), r.Clients)))
}

// minOps is how many operations every request holds. Only ycsb generates them in advance.
func minOps(r *spec.Run) int64 {
	if r.Workload != "ycsb" {
		return 0
	}
	w, _ := r.Traffic().NewWorkload() // validation reports the error
	if w, ok := w.(interface{ MinOps() int }); ok {
		return int64(w.MinOps())
	}
	return 0
}

// ErrorPrefix begins every error about a lack of memory. A worker process that runs out of memory can
// report only through its standard error, where its parent looks for this prefix.
const ErrorPrefix = "memory: "

// TooLargeError reports a run that cannot fit in memory.
type TooLargeError struct {
	Estimate Estimate
	Limit    memlimit.Limit
}

// Error implements error.
func (e *TooLargeError) Error() string {
	return fmt.Sprintf(ErrorPrefix+"the run needs at least %v, more than %v: lower %s", e.Estimate.Bytes, e.Limit, e.Estimate.Cause)
}

// Check returns a *TooLargeError if the estimate exceeds the available memory.
func (e Estimate) Check() error {
	if e.Bytes < 10*memlimit.MB { // not worth the system calls
		return nil
	}
	if limit := memlimit.Tightest(); e.Bytes > limit.Available() {
		return &TooLargeError{e, limit}
	}
	return nil
}

// Parallel returns how many processes with such a run are likely to fit in available, at least 1.
// It goes by the typical peak, garbage included, rather than by the lower bound.
func (e Estimate) Parallel(available memlimit.Bytes) int {
	const peakFactor, processBytes = 4, 64 * memlimit.MB
	return int(min(max(available/(peakFactor*e.Bytes+processBytes), 1), 1<<30))
}
