// Package hardware models a node's CPUs and disks, and records what their time is spent on. It knows
// nothing of shards or transactions.
package hardware

import (
	"fmt"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/station"
	"interleave/txnproto"
)

// Server is the hardware of one node or service, or of the clients.
type Server struct {
	ID   txnproto.NodeID
	CPU  *station.CPU
	Disk *station.Disk  // for the log
	Data []*station.CPU // data disks; nil: all rows are in memory
	// Threads are those of the stages that have run here, in the order of their first use.
	Threads []*Thread
	Down    bool
	Epoch   uint32 // counts crashes, which void the work in progress
	Work    Work
	// ApplyByShard divides Work.ApplyCPU among the node's replicas.
	ApplyByShard []time.Duration
	// SharesCPU says that other servers also submit to CPU.
	SharesCPU bool

	loop     *event.Loop
	costs    MessageCosts
	wakesAt  event.Time // when the last wake-up gets a CPU
	eventCPU eventCPU
	pages    PageConfig
	pageKey  uint64
}

// Init makes s an idle server. It must not be copied afterwards.
func (s *Server) Init(loop *event.Loop, seed rng.Seed, id txnproto.NodeID, cpu *station.CPU, disk station.DiskConfig, pages PageConfig, costs MessageCosts) {
	disk.Key = seed.Key(fmt.Sprintf("disk/n%d", id+1))
	*s = Server{
		ID: id, CPU: cpu, Disk: station.NewDisk(loop, disk), Data: newDataDisks(loop, &pages),
		loop: loop, costs: costs, pages: pages, pageKey: seed.Key("pages"),
	}
	s.Disk.UseCPU(s.submitLogCPU)
}

// NewClients returns the server of clients that pay for their messages. It has no disks, and can only send and receive.
func NewClients(loop *event.Loop, id txnproto.NodeID, cpu *station.CPU, costs MessageCosts) Server {
	return Server{ID: id, CPU: cpu, loop: loop, costs: costs}
}

func (s *Server) submitLogCPU(work time.Duration) (done event.Time) {
	s.Work.LogCPU += work
	_, done = s.CPU.Submit(work)
	return done
}

// Crash stops the server, and drops what its CPUs and data disks have yet to do.
func (s *Server) Crash() {
	s.Down = true
	s.Epoch++
	// Shared CPUs have already told the other servers when their jobs end. This server's jobs therefore keep their
	// places in that queue, and only their results are lost.
	if !s.SharesCPU {
		s.Work.LostCPU -= s.CPU.Remaining() // already charged, and never to be done
		s.CPU.Clear()
		s.wakesAt = 0
	}
	for _, d := range s.Data {
		d.Clear()
	}
}

// ResetStats restarts the counters of the devices, and Work.
func (s *Server) ResetStats() {
	s.CPU.ResetStats()
	s.Disk.ResetStats()
	for _, d := range s.Data {
		d.ResetStats()
	}
	for _, t := range s.Threads {
		t.resetStats()
	}
	s.Work = Work{}
	clear(s.ApplyByShard)
}

// Backlog returns the longest queue of any device.
func (s *Server) Backlog() time.Duration {
	longest := max(s.CPU.Backlog(), s.Disk.Backlog())
	for _, d := range s.Data {
		longest = max(longest, d.Backlog())
	}
	return longest
}
