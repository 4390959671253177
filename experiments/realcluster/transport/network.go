package transport

import (
	"context"
	"sync"
	"time"

	"interleave/experiments/realcluster/machine"
	"interleave/internal/base/process"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// Network delays and counts the messages that one process sends during a run.
type Network struct {
	*machine.Timers
	delay Delay

	mu     sync.Mutex
	random *rng.Stream
	flows  map[flowID]*Flow
	sent   map[Kind]uint64
	cpu    machine.CPUMeter
	since  time.Time     // the start of the period
	spent  time.Duration // the process's CPU time until then
	closed bool
}

// Flow is a sequence of messages that stay in order although their delays are random.
type Flow struct{ last time.Time }

// flowID gives each client its own flow between two places, as if it had its own connection.
type flowID struct {
	from, to txnproto.ShardID
	client   txnproto.ClientID
}

// NewNetwork returns the network of the named process. It drops the messages that are still delayed when ctx is done.
func NewNetwork(ctx context.Context, plan *Plan, name string) (*Network, error) {
	timers, err := machine.NewTimers(ctx)
	return &Network{
		Timers: timers, delay: plan.Network, random: plan.Seed.Stream("measured/network/" + name),
		flows: map[flowID]*Flow{}, sent: map[Kind]uint64{}, cpu: machine.StartCPUMeter(),
		since: time.Now(), spent: process.CPUTime(),
	}, err
}

// Send sends m on c after its delay.
func (n *Network) Send(c *Conn, m *Message) {
	if m.Kind.isFree() {
		n.transmit(c, m)
		return
	}
	id := flowID{m.From, m.To, m.Tx.Client}
	if m.Kind == Control {
		id.client = -1
	}
	n.Count(m)
	n.mu.Lock()
	flow := n.flows[id]
	if flow == nil {
		flow = &Flow{}
		n.flows[id] = flow
	}
	n.mu.Unlock()
	n.Delay(flow, func() { n.transmit(c, m) })
}

func (n *Network) transmit(c *Conn, m *Message) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if !n.closed {
		c.Send(m)
	}
}

// Close drops every message that has not reached its connection yet. The connections of the commanding process outlast
// a run, so such a message would otherwise arrive after its run, or in the next one.
func (n *Network) Close() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.closed = true
}

// Count counts a message. Only one between two shards of a node is not passed to Send.
func (n *Network) Count(m *Message) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.sent[m.Kind]++
}

// Delay calls send after the delay of one message, and after the earlier calls of the flow.
func (n *Network) Delay(f *Flow, send func()) {
	if n.delay.IsZero() {
		send()
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if due := time.Now().Add(n.delay.Draw(n.random)); due.After(f.last) {
		f.last = due
	}
	n.At(f.last, send)
}

// TakeUsage returns the messages, the lateness and the CPU utilization since the previous call.
func (n *Network) TakeUsage() *Usage {
	n.mu.Lock()
	defer n.mu.Unlock()
	u := &Usage{Sent: n.sent, Lateness: n.Lateness.Take(), CPU: n.cpu.Utilization()}
	u.Period, u.CPUTime = time.Since(n.since), process.CPUTime()-n.spent
	n.since, n.spent = n.since.Add(u.Period), n.spent+u.CPUTime
	n.sent = map[Kind]uint64{}
	n.cpu = machine.StartCPUMeter()
	return u
}

// Usage is what one or several processes have done in a period.
type Usage struct {
	Sent       map[Kind]uint64 // the messages of transactions
	LogEntries uint64          // proposed by leaders
	Control    txnproto.ControlStats
	Lateness   machine.Durations // of timers
	LogWrites  machine.Durations // without their added delay
	CPU        float64           // the utilization of the busiest machine
	OtherCPU   float64           // the largest share of a machine that went to other programs
	CPUTime    time.Duration     // of the processes themselves
	Period     time.Duration     // the length of the period, for a single process
	InMemory   bool              // some log is not on a disk
}

// Add adds the usage of another process or period.
func (u *Usage) Add(other *Usage) {
	if u.Sent == nil {
		u.Sent = map[Kind]uint64{}
	}
	for kind, n := range other.Sent { // order: sums by kind
		u.Sent[kind] += n
	}
	u.LogEntries += other.LogEntries
	u.Control.Merge(&other.Control)
	u.Lateness.Add(other.Lateness)
	u.LogWrites.Add(other.LogWrites)
	u.CPU = max(u.CPU, other.CPU)
	u.OtherCPU = max(u.OtherCPU, other.OtherCPU)
	u.CPUTime += other.CPUTime
	u.InMemory = u.InMemory || other.InMemory
}
