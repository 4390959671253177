package replication

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/fault"
	"interleave/txnproto"
)

type windowKind string

const (
	crash     windowKind = "crash"
	pause     windowKind = "pause"
	slowDisk  windowKind = "slow-disk"
	clockJump windowKind = "clock-jump" // permanent
	linkBoth  windowKind = "link"
	linkIn    windowKind = "link-in"
	linkOut   windowKind = "link-out"
)

// theLeader stands for the node that leads shard 0 when a fault begins, or node 0 if none does.
const theLeader = -1

// faultWindow is a fault that lasts for a while.
type faultWindow struct {
	kind       windowKind
	at, length time.Duration
	nodes      []int
	peers      []int // link faults: the other end; nil: all other nodes
	link       fault.LinkFault
	factor     float64       // slowDisk
	jump       time.Duration // clockJump
}

var cut = fault.LinkFault{Loss: 1}

// scheduleWindows starts failure detection with the first window, and begins and ends each.
func (b *raftBed) scheduleWindows() {
	var undo []func()
	end := b.loop.Handle("heal", func(i uint64) { undo[i]() })
	begin := b.loop.Handle("inject", func(i uint64) {
		w := b.sc.windows[i]
		w.nodes = slices.Clone(w.nodes)
		if k := slices.Index(w.nodes, theLeader); k >= 0 {
			w.nodes[k] = max(b.leads[0], 0)
		}
		b.log("inject %+v", w)
		b.repl.(*raftLogs).DetectFailures()
		undo = append(undo, b.inject(w))
		b.loop.After(w.length, end, uint64(len(undo)-1))
	})
	for i, w := range b.sc.windows {
		b.loop.At(event.Time(w.at), begin, uint64(i))
	}
	b.faults.OnTimeSkip(func(int) { b.checkLeases() }) // runs after the replication's own check
}

func (b *raftBed) inject(w faultWindow) (heal func()) {
	if w.kind == linkBoth || w.kind == linkIn || w.kind == linkOut {
		return b.injectLink(w)
	}
	set := func(on bool) {
		for _, n := range w.nodes {
			b.setNodeFault(w, n, on)
		}
	}
	set(true)
	return func() { set(false) }
}

func (b *raftBed) setNodeFault(w faultWindow, n int, on bool) {
	switch {
	case w.kind == crash && on:
		b.down[n] = true
		b.repl.Crash(txnproto.NodeID(n))
	case w.kind == crash:
		b.down[n] = false
		if err := b.repl.Restart(txnproto.NodeID(n)); err != nil {
			b.t.Errorf("restart: %v", err)
		}
	case w.kind == pause && on:
		b.faults.Pause(n)
	case w.kind == pause:
		b.faults.Resume(n)
	case w.kind == slowDisk && on:
		b.disks[n].SlowBy(w.factor)
	case w.kind == slowDisk:
		b.disks[n].SlowBy(1)
	case w.kind == clockJump && on:
		b.faults.JumpClock(n, w.jump)
	}
}

func (b *raftBed) injectLink(w faultWindow) (heal func()) {
	near, far := make([]bool, b.sc.nodes), make([]bool, b.sc.nodes)
	for n := range b.sc.nodes {
		near[n] = slices.Contains(w.nodes, n)
		far[n] = slices.Contains(w.peers, n) || w.peers == nil && !near[n]
	}
	in, out := w.link, w.link
	in.From, in.To, out.From, out.To = far, near, near, far
	if w.kind != linkOut {
		b.faults.AddLinkFault(&in)
	}
	if w.kind != linkIn {
		b.faults.AddLinkFault(&out)
	}
	return func() {
		b.faults.RemoveLinkFault(&in)
		b.faults.RemoveLinkFault(&out)
	}
}
