package realcluster

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"sync/atomic"

	"interleave/internal/realcluster/machine"
	"interleave/internal/realcluster/transport"
	"interleave/txnproto"
)

// Options describe the nodes that a cluster waits for.
type Options struct {
	Nodes int
	Build string            // identifies the executable, which every node must have
	Note  func(text string) // is told of each node that joins or is refused, by one goroutine at a time
}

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
	members  []*member
	current  atomic.Pointer[run]
}

// member is a node that has joined.
type member struct {
	id      int
	name    string
	cpus    machine.Allotment
	conn    *transport.Conn
	answers chan *transport.Message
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

func hostOf(a net.Addr) string { return a.(*net.TCPAddr).IP.String() }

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
	select {
	case <-c.complete:
	case <-c.ctx.Done():
	}
	return context.Cause(c.ctx)
}

// CPUPools returns the CPUs of the nodes and of this process, grouped by who shares them. REQUIRES: Await has succeeded.
func (c *Cluster) CPUPools() []machine.Pool {
	var nodes []machine.Allotment
	for _, node := range c.members {
		nodes = append(nodes, node.cpus)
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
	node, err := c.admit(conn, hostOf(raw.RemoteAddr()), hello)
	if err != nil {
		conn.CloseWith(&transport.Message{Kind: transport.Exit, Text: "the measurement has refused this node: " + err.Error()})
		return
	}
	for {
		m, err := conn.Receive()
		switch {
		case err != nil:
			c.fail(fmt.Errorf("%s is gone: %w", node.name, err))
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

func (c *Cluster) admit(conn *transport.Conn, host string, hello *transport.Message) (*member, error) {
	c.joining.Lock()
	defer c.joining.Unlock()
	id := len(c.members)
	switch {
	case hello.Text != c.options.Build:
		err := fmt.Errorf("its build is %.100q: want %q, a copy of the same executable", hello.Text, c.options.Build)
		c.note("refused a node on %s: %v", host, err)
		return nil, err
	case id == c.options.Nodes || c.ctx.Err() != nil:
		return nil, errors.New("it needs no more nodes")
	}
	node := &member{id, fmt.Sprintf("node %v on %s", txnproto.NodeID(id), host), *hello.Allotment, conn, make(chan *transport.Message, 1)}
	c.note("%s has joined (%d of %d)", node.name, id+1, c.options.Nodes)
	c.members = append(c.members, node)
	if len(c.members) == c.options.Nodes {
		close(c.complete)
	}
	return node, nil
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
