package main

import (
	"bytes"
	"context"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"interleave/experiments/realcluster/machine"
)

// network is the proxies in front of a cluster's servers. They delay every byte, and the end of a
// connection, by the same time in each direction. Opening a connection is not delayed.
type network struct {
	ctx     context.Context
	cancel  context.CancelFunc
	delayNS atomic.Int64
	running sync.WaitGroup
	// If bypassed is set, there are no proxies, and so no delay: connections go straight to the servers.
	bypassed bool
}

func newNetwork() *network {
	n := &network{}
	n.ctx, n.cancel = context.WithCancel(context.Background())
	return n
}

func (n *network) setDelay(d time.Duration) { n.delayNS.Store(int64(d)) }

// close ends all listeners and connections.
func (n *network) close() {
	n.cancel()
	n.running.Wait()
}

// proxy listens at an address, forwards its connections to target, and returns the address in use.
func (n *network) proxy(kind, address, target string) (string, error) {
	if n.bypassed {
		return target, nil
	}
	listener, err := net.Listen(kind, address)
	if err != nil {
		return "", err
	}
	context.AfterFunc(n.ctx, func() { listener.Close() })
	n.running.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			n.running.Go(func() { n.serve(client, kind, target) })
		}
	})
	return listener.Addr().String(), nil
}

func (n *network) serve(client net.Conn, kind, target string) {
	defer client.Close()
	server, err := net.Dial(kind, target)
	if err != nil {
		time.Sleep(2 * time.Duration(n.delayNS.Load())) // a refusal takes a round trip
		return
	}
	defer server.Close()
	defer context.AfterFunc(n.ctx, func() { client.Close(); server.Close() })()
	var directions sync.WaitGroup
	directions.Go(func() { n.forward(client, server) })
	n.forward(server, client)
	directions.Wait()
}

// segment is what one read returned. Without data it is the end of the connection.
type segment struct {
	data []byte
	due  time.Time
}

// maxSegments bounds the reads in flight in one direction. Beyond it the sender blocks.
const maxSegments = 4096

// forward copies one direction of a connection, and then closes the receiving side.
func (n *network) forward(from, to net.Conn) {
	defer to.Close()
	t, err := machine.NewTimers(n.ctx)
	if err != nil {
		return
	}
	defer t.Stop()
	inFlight := make(chan segment, maxSegments)
	go func() {
		defer close(inFlight)
		buffer := make([]byte, 32<<10)
		for {
			size, _ := from.Read(buffer)
			inFlight <- segment{bytes.Clone(buffer[:size]), time.Now().Add(time.Duration(n.delayNS.Load()))}
			if size == 0 {
				return
			}
		}
	}()
	for s := range inFlight {
		t.Sleep(time.Until(s.due))
		_, _ = to.Write(s.data) // after a failure, the other direction closes from
	}
}
