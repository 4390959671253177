// Package node is a server process of a real cluster. It joins the commanding process, and hosts new replicas for each
// run (server.go). A replica is a member of a hashicorp/raft group (replica.go), with the library's TCP transport
// (stream.go) and a BoltDB log (disk.go).
package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"time"

	"interleave/experiments/realcluster/machine"
	"interleave/experiments/realcluster/transport"
	"interleave/internal/base/tempdir"
)

// Options are the command line of a node.
type Options struct {
	Address string // of the commanding process
	Key     *transport.Key
	Build   string        // identifies the executable
	Dir     string        // the node writes only in a temporary directory within it; "" means that of the system
	Port    int           // for other nodes; 0 means any
	Wait    time.Duration // for the commanding process to listen
	// Advertise is the host at which other nodes reach this one; "" means the address from which it reaches Address.
	Advertise string
	// StopLimit replaces the constant of that name, unless it is 0.
	StopLimit time.Duration
}

const (
	redialInterval = 200 * time.Millisecond
	// StopLimit is how long a node waits for its replicas to stop. A controller in an endless loop never does.
	StopLimit = 2 * time.Second
)

// node is the state that outlasts a run.
type node struct {
	key      *transport.Key
	command  *transport.Conn
	endpoint endpoint
	tempDir  string
	runs     int // the number that have started
}

// Join serves a measurement until that ends, fails or disappears, or until ctx is done.
func Join(ctx context.Context, o Options) error {
	parent := cmp.Or(o.Dir, os.TempDir())
	dir, remove, err := tempdir.New(parent)
	if err != nil {
		return err
	}
	defer remove()
	raw, err := dial(ctx, o)
	if err != nil {
		return fmt.Errorf("cannot join %s: %w", o.Address, err)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	n := &node{key: o.Key, command: transport.NewConn(ctx, raw), tempDir: dir}
	hello := &transport.Message{Kind: transport.Hello, Text: o.Build, Allotment: new(machine.OwnAllotment())}
	if o.Advertise != "" {
		own, _ := net.InterfaceAddrs() // Without them, the node listens on all.
		n.endpoint = advertisedEndpoint(o.Advertise, o.Port, own)
	} else {
		// The node listens only on the interface that reaches the commanding process.
		local := raw.LocalAddr().(*net.TCPAddr).AddrPort().Addr().Unmap()
		n.endpoint = endpointAt(local.String(), o.Port)
		hello.Loopback = local.IsLoopback()
	}
	n.command.Send(hello)
	served := make(chan error, 1)
	go func() {
		served <- n.serve()
		cancel()
	}()
	<-n.command.Context().Done()
	select {
	case err := <-served:
		return err
	case <-time.After(cmp.Or(o.StopLimit, StopLimit)):
		return errors.New("the measurement has ended, but a replica does not stop")
	}
}

func dial(ctx context.Context, o Options) (net.Conn, error) {
	for deadline := time.Now().Add(o.Wait); ; time.Sleep(redialInterval) {
		conn, err := o.Key.Dial(ctx, o.Address)
		if !errors.As(err, new(*net.OpError)) || ctx.Err() != nil || time.Now().After(deadline) {
			return conn, err
		}
	}
}

// serve handles the messages of the commanding process.
func (n *node) serve() error {
	var s *server // of the current run
	defer func() { s.close() }()
	for {
		m, err := n.command.Receive()
		if err != nil {
			return fmt.Errorf("the measurement is gone: %w", err)
		}
		done := &transport.Message{Kind: transport.Done}
		switch m.Kind {
		case transport.Exit:
			if m.Text != "" {
				return errors.New(m.Text)
			}
			return nil
		case transport.Relocate:
			n.endpoint = endpointAt(m.Text, n.endpoint.port)
			continue
		case transport.Open:
			s = newServer(n, m.Node, m.Plan)
			done.Text, err = s.open()
		case transport.Elect:
			err = s.elect(m.Addresses)
		case transport.Report:
			done.Usage = s.takeUsage()
		case transport.Poll:
			done.Replicas = s.progress()
		case transport.Dump:
			s.dump()
		case transport.Close:
			s.close()
			s = nil
		default:
			s.deliver(m)
			continue
		}
		if err != nil {
			s.fail(err)
		} else {
			n.command.Send(done)
		}
	}
}
