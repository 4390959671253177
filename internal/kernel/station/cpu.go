package station

import (
	"fmt"
	"time"

	"interleave/internal/kernel/event"
)

// CPU is a queueing station with identical servers and one FIFO queue, without preemption, as in an M/M/c
// model. A job's service time is known when it arrives, and no later job can overtake it. Submit therefore
// returns the job's start and end times immediately, and the caller schedules its own event for them.
type CPU struct {
	loop *event.Loop

	// idleAt is a min-heap of the times at which the servers become idle. Servers are interchangeable, so
	// it has only as many entries as have been busy at the same time.
	idleAt  []event.Time
	servers int // 0: no limit

	// starts is a ring buffer of the start times of waiting jobs, in order. It has n entries, beginning at
	// index first. Jobs that have started remain in it until the next call of prune.
	starts   []event.Time
	first, n int

	// These are totals over all jobs ever submitted. They include service and waiting that is still in the
	// future, which busyAt and queuedAt subtract.
	jobs      uint64
	announced time.Duration // waiting time, as predicted by Submit
	service   time.Duration
	wait      time.Duration // announced, minus the waits that Clear cancelled
	maxQ      int

	// The start of the window, and the totals at that time.
	from       event.Time
	fromJobs   uint64
	fromWait   time.Duration // value of announced
	fromBusy   time.Duration
	fromQueued time.Duration
}

// NewCPU returns an idle station. If servers is 0, their number is unlimited and no job waits. NewCPU
// panics if servers is negative.
func NewCPU(loop *event.Loop, servers int) *CPU {
	if servers < 0 {
		panic(fmt.Sprintf("station: a CPU of %d servers, want at least 0", servers))
	}
	return &CPU{
		loop: loop, idleAt: make([]event.Time, 1), servers: servers,
		starts: make([]event.Time, 16), from: loop.Now(),
	}
}

// Servers returns the number of servers, or 0 if it is unlimited.
func (c *CPU) Servers() int { return c.servers }

// Submit puts a job with the given service time in the queue now, and returns
// when its service starts and ends. It panics if service is negative.
func (c *CPU) Submit(service time.Duration) (start, done event.Time) {
	if service < 0 {
		panic(fmt.Sprintf("station: service of %v at %v, want at least 0", service, c.loop.Now()))
	}
	now := c.loop.Now()
	c.jobs++
	c.service += service
	// Any idle server will do, and a leaf of the heap can take the job without being moved.
	leaves := c.idleAt[len(c.idleAt)/2:]
	for i := range min(len(leaves), 2) {
		if leaves[i] < now {
			leaves[i] = now.Add(service)
			return now, leaves[i]
		}
	}
	if len(c.idleAt) != c.servers && c.idleAt[0] >= now {
		c.addServer(now)
	}
	start = max(now, c.idleAt[0])
	done = start.Add(service)
	c.occupy(done)
	if start > now {
		c.announced += start.Sub(now)
		c.wait += start.Sub(now)
		c.prune(now)
		c.enqueue(start)
		c.maxQ = max(c.maxQ, c.n)
	}
	return start, done
}

// addServer adds an idle server at the top of the heap.
//
// REQUIRES: no other server became idle before now.
func (c *CPU) addServer(now event.Time) {
	c.idleAt = append(c.idleAt, now)
	for i := len(c.idleAt) - 1; i > 0; i = (i - 1) / 2 {
		c.idleAt[i] = c.idleAt[(i-1)/2]
	}
	c.idleAt[0] = now
}

// occupy assigns a job that ends at done to the server that becomes idle first.
func (c *CPU) occupy(done event.Time) {
	h := c.idleAt
	i := 0
	for {
		k := 2*i + 1
		if k >= len(h) {
			break
		}
		if k+1 < len(h) && h[k+1] < h[k] {
			k++
		}
		if done <= h[k] {
			break
		}
		h[i] = h[k]
		i = k
	}
	h[i] = done
}

func (c *CPU) enqueue(start event.Time) {
	if c.n == len(c.starts) {
		grown := make([]event.Time, 2*c.n)
		k := copy(grown, c.starts[c.first:])
		copy(grown[k:], c.starts[:c.first])
		c.starts, c.first = grown, 0
	}
	c.starts[(c.first+c.n)&(len(c.starts)-1)] = start
	c.n++
}

// prune removes the jobs that have started by now from the ring buffer.
func (c *CPU) prune(now event.Time) {
	for c.n > 0 && c.starts[c.first] <= now {
		c.first = (c.first + 1) & (len(c.starts) - 1)
		c.n--
	}
}

// QueueLen returns the number of waiting jobs, excluding those in service.
func (c *CPU) QueueLen() int {
	c.prune(c.loop.Now())
	return c.n
}

// NextFree returns the time from which a server is idle, given the jobs submitted so far. It may
// be in the past. REQUIRES: the number of servers is limited.
func (c *CPU) NextFree() event.Time {
	if len(c.idleAt) < c.servers {
		return 0
	}
	return c.idleAt[0]
}

// Backlog returns the time until all submitted jobs are done.
func (c *CPU) Backlog() time.Duration {
	last := c.loop.Now()
	for _, at := range c.idleAt {
		last = max(last, at)
	}
	return last.Sub(c.loop.Now())
}

// Remaining returns the service time that the submitted jobs have yet to receive.
func (c *CPU) Remaining() time.Duration { return c.service - c.busyAt(c.loop.Now()) }

// Clear drops all jobs, both waiting and in service, as in a crash of the machine. The end times that
// Submit returned for them are no longer valid.
func (c *CPU) Clear() {
	now := c.loop.Now()
	// Remove their remaining service and waiting time from the totals.
	c.service = c.busyAt(now)
	for i := range c.n {
		if start := c.starts[(c.first+i)&(len(c.starts)-1)]; start > now {
			c.wait -= start.Sub(now)
		}
	}
	for i := range c.idleAt {
		c.idleAt[i] = min(c.idleAt[i], now)
	}
	c.first, c.n = 0, 0
}

// busyAt returns the total service time up to now. Each server works continuously from now until its
// idleAt, so those intervals are the part of c.service that is still in the future.
func (c *CPU) busyAt(now event.Time) time.Duration {
	busy := c.service
	for _, at := range c.idleAt {
		if at > now {
			busy -= at.Sub(now)
		}
	}
	return busy
}

// queuedAt returns the total waiting time of all jobs up to now, which is the integral of the queue
// length.
func (c *CPU) queuedAt(now event.Time) time.Duration {
	c.prune(now)
	queued := c.wait
	for i := range c.n {
		queued -= c.starts[(c.first+i)&(len(c.starts)-1)].Sub(now)
	}
	return queued
}

// CPUStats holds the statistics of a CPU for one window.
type CPUStats struct {
	Window   time.Duration
	Servers  int           // 0: no limit
	Jobs     uint64        // number of jobs submitted
	Wait     time.Duration // total waiting time of those jobs, as predicted by Submit
	Busy     time.Duration // total service time; at most Window * Servers, unless Servers is 0
	Queued   time.Duration // integral of the queue length over time
	MaxQueue int           // most jobs that waited at once
}

// Utilization returns the fraction of the servers' time in which they were busy, or 0 if their number is
// unlimited.
func (s CPUStats) Utilization() float64 {
	return ratio(s.Busy, s.Window*time.Duration(s.Servers))
}

// MeanQueue returns the mean number of jobs waiting.
func (s CPUStats) MeanQueue() float64 { return ratio(s.Queued, s.Window) }

// MeanWait returns the mean wait of a job.
func (s CPUStats) MeanWait() time.Duration { return s.Wait / time.Duration(max(1, s.Jobs)) }

func ratio(a, b time.Duration) float64 {
	if b == 0 {
		return 0
	}
	return float64(a) / float64(b)
}

// ResetStats starts a new window now.
func (c *CPU) ResetStats() {
	now := c.loop.Now()
	c.from = now
	c.fromJobs, c.fromWait = c.jobs, c.announced
	c.fromBusy, c.fromQueued = c.busyAt(now), c.queuedAt(now)
	c.maxQ = c.n
}

// Stats returns the statistics of the window that ends now.
func (c *CPU) Stats() CPUStats {
	now := c.loop.Now()
	return CPUStats{
		Window:   now.Sub(c.from),
		Servers:  c.Servers(),
		Jobs:     c.jobs - c.fromJobs,
		Wait:     c.announced - c.fromWait,
		Busy:     c.busyAt(now) - c.fromBusy,
		Queued:   c.queuedAt(now) - c.fromQueued,
		MaxQueue: c.maxQ,
	}
}
