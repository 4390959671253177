package realcluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"interleave/experiments/realcluster/machine"
	"interleave/experiments/realcluster/transport"
	"interleave/internal/base/units"
)

// Options describe the nodes that a cluster waits for.
type Options struct {
	Nodes int
	Build string            // identifies the executable, which every node must have
	Note  func(text string) // is told of each node that joins, leaves or is refused, by one goroutine at a time
	// Reminder is how long Await waits before it first notes who has joined; 0 means defaultReminder. The interval then
	// doubles, so that a long wait in a batch queue does not fill the log.
	Reminder time.Duration
}

const defaultReminder = 10 * time.Second

// Cluster is a set of node processes, on which runs execute one after another.
type Cluster struct {
	options  Options
	ctx      context.Context
	fail     context.CancelCauseFunc
	listener net.Listener
	children []*child // the nodes that this process has started
	dir      string   // where they write

	joining  sync.Mutex    // guards members until complete is closed
	complete chan struct{} // closed when all nodes have joined
	members  roster
	current  atomic.Pointer[run]
}

// Listen returns a cluster that nodes can join at the address. The caller must close it.
func Listen(ctx context.Context, address string, key *transport.Key, o Options) (*Cluster, error) {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, err
	}
	c := &Cluster{options: o, listener: listener, complete: make(chan struct{})}
	c.ctx, c.fail = context.WithCancelCause(ctx)
	go func() {
		c.fail(key.Serve(listener, c.serve, func(from net.Addr) {
			c.joining.Lock()
			defer c.joining.Unlock()
			c.note("refused a connection from %s, which does not have the key", hostOf(from))
		}))
	}()
	return c, nil
}

func hostOf(a net.Addr) netip.Addr { return a.(*net.TCPAddr).AddrPort().Addr().Unmap() }

// note reports on joining, while that lasts. REQUIRES: c.joining is held.
func (c *Cluster) note(format string, args ...any) {
	if c.options.Note != nil && c.ctx.Err() == nil && len(c.members) < c.options.Nodes {
		c.options.Note(fmt.Sprintf(format, args...))
	}
}

// Address returns the address that the cluster listens on.
func (c *Cluster) Address() *net.TCPAddr { return c.listener.Addr().(*net.TCPAddr) }

// Context returns a context that ends when the cluster fails, with the failure as its cause.
func (c *Cluster) Context() context.Context { return c.ctx }

// Await returns when all nodes have joined.
func (c *Cluster) Await() error {
	for interval := cmp.Or(c.options.Reminder, defaultReminder); ; interval *= 2 {
		select {
		case <-time.After(interval):
			c.remind()
			continue
		case <-c.complete:
		case <-c.ctx.Done():
		}
		return context.Cause(c.ctx)
	}
}

func (c *Cluster) remind() {
	c.joining.Lock()
	defer c.joining.Unlock()
	where := ""
	// The user may have given the machine's name, without knowing that it resolves to loopback.
	if c.Address().IP.IsLoopback() {
		where = fmt.Sprintf(" at %v, which other machines cannot reach", c.Address())
	}
	c.note("still waiting for %d of %s%s; joined: %v", c.options.Nodes-len(c.members), units.Plural(c.options.Nodes, "node"), where, c.members)
}

// CPUPools returns the CPUs of the nodes and of this process, grouped by who shares them. REQUIRES: Await has succeeded.
func (c *Cluster) CPUPools() []machine.Pool {
	var nodes []machine.Allotment
	for _, node := range c.members {
		nodes = append(nodes, node.Allotment)
	}
	return machine.Pools(machine.OwnAllotment(), nodes)
}

// serve admits a node, and then handles its messages.
func (c *Cluster) serve(raw net.Conn) {
	conn := transport.NewConn(context.Background(), raw) // It outlasts a failure, so that Close can give the reason.
	hello, err := conn.Receive()
	if err != nil {
		return
	}
	node := &member{from: hostOf(raw.RemoteAddr()), to: hostOf(raw.LocalAddr()), conn: conn, answers: make(chan *transport.Message, 1)}
	if err := c.admit(node, hello); err != nil {
		conn.CloseWith(&transport.Message{Kind: transport.Exit, Text: "the measurement has refused this node: " + err.Error()})
		return
	}
	for {
		m, err := conn.Receive()
		switch {
		case err != nil:
			c.lose(node, err)
			return
		case m.Kind == transport.Failed:
			c.fail(fmt.Errorf("%s: %s", node.name, m.Text))
		case m.Kind == transport.Done:
			node.answers <- m
		default:
			c.current.Load().receive(node, m)
		}
	}
}

func (c *Cluster) admit(node *member, hello *transport.Message) error {
	c.joining.Lock()
	defer c.joining.Unlock()
	switch {
	case hello.Text != c.options.Build:
		err := fmt.Errorf("its build is %.100q: want %q, a copy of the same executable", hello.Text, c.options.Build)
		c.note("refused a node on %s: %v", node.from, err)
		return err
	case len(c.members) == c.options.Nodes || c.ctx.Err() != nil:
		return errors.New("it needs no more nodes")
	}
	node.Allotment, node.loopback = *hello.Allotment, hello.Loopback
	cpus := fmt.Sprintf("%v CPUs", node.Count())
	if node.Count() == 1 {
		cpus = "1 CPU"
	}
	c.note("%s has joined with %s (%d of %d)", node.place(), cpus, len(c.members)+1, c.options.Nodes)
	c.members = c.members.with(node)
	if len(c.members) == c.options.Nodes {
		c.finishJoining()
	}
	return nil
}

// finishJoining fixes the numbers and the addresses of the nodes. REQUIRES: c.joining is held.
func (c *Cluster) finishJoining() {
	c.members.number()
	kernel := machine.OwnAllotment().Kernel
	for _, node := range c.members {
		if host, err := c.members.relocation(node, kernel); err != nil {
			c.fail(err)
		} else if host != "" {
			node.conn.Send(&transport.Message{Kind: transport.Relocate, Text: host})
		}
	}
	close(c.complete)
}

// lose handles the end of a node's connection. While others are awaited, that only frees the node's place.
func (c *Cluster) lose(node *member, cause error) {
	c.joining.Lock()
	defer c.joining.Unlock()
	if len(c.members) == c.options.Nodes {
		c.fail(fmt.Errorf("%s is gone: %w", node.name, cause))
		return
	}
	c.members = slices.DeleteFunc(c.members, func(m *member) bool { return m == node })
	c.note("%s has left (%d of %d) and may join again: %v", node.place(), len(c.members), c.options.Nodes, cause)
}

// Close makes the nodes exit, with an error if the measurement has failed. It waits for those that this process has
// started, and returns what any that crashed has printed.
func (c *Cluster) Close(failure error) error {
	c.fail(net.ErrClosed)
	c.listener.Close()
	exit := &transport.Message{Kind: transport.Exit}
	if failure != nil {
		exit.Text = "the measurement has failed: " + failure.Error()
	}
	c.joining.Lock()
	for _, node := range c.members {
		node.conn.CloseWith(exit)
	}
	c.joining.Unlock()
	return c.reapChildren()
}
