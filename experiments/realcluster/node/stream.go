package node

import (
	"bytes"
	"context"
	"fmt"
	"net"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"interleave/experiments/realcluster/machine"
	"interleave/experiments/realcluster/transport"
	"interleave/txnproto"
)

// stream gives the TCP transport of one Raft group its connections, which are authenticated and delayed. It implements
// raft.StreamLayer. Its addresses are the names of nodes, so Raft cannot dial anything else.
type stream struct {
	server   *server
	shard    txnproto.ShardID
	accepted chan net.Conn
}

func newStream(s *server, id txnproto.ShardID) *stream { return &stream{s, id, make(chan net.Conn)} }

// nodeAddr implements net.Addr.
type nodeAddr int

func (nodeAddr) Network() string  { return "tcp" }
func (a nodeAddr) String() string { return nodeName(int(a)) }

func (l *stream) Addr() net.Addr { return nodeAddr(l.server.id) }

// Close has nothing to do, because the listener and the connections end with the run.
func (l *stream) Close() error { return nil }

func (l *stream) offer(conn net.Conn) {
	select {
	case l.accepted <- conn:
	case <-l.server.ctx.Done():
	}
}

func (l *stream) Accept() (net.Conn, error) {
	select {
	case conn := <-l.accepted:
		return newRaftConn(l.server, conn), nil
	case <-l.server.ctx.Done():
		return nil, net.ErrClosed
	}
}

func (l *stream) Dial(address raft.ServerAddress, _ time.Duration) (net.Conn, error) {
	for _, peer := range l.server.plan.Replicas[l.shard] {
		if nodeName(peer) != string(address) {
			continue
		}
		conn, err := l.server.dial(peer, l.shard)
		if err != nil {
			return nil, err
		}
		return newRaftConn(l.server, conn), nil
	}
	return nil, fmt.Errorf("%s has no replica of %v", address, l.shard)
}

// raftConn delays what Raft writes, and bounds what it reads.
type raftConn struct {
	net.Conn
	server *server
	cancel context.CancelFunc
	flow   transport.Flow
	outbox *machine.Queue[[]byte]
	// unanswered counts the bytes read since the last write. The library's messages have no length prefix, but it
	// answers each request before it decodes the next, so this bounds their size.
	unanswered atomic.Int64
}

func newRaftConn(s *server, conn net.Conn) *raftConn {
	ctx, cancel := context.WithCancel(s.ctx)
	return &raftConn{Conn: conn, server: s, cancel: cancel, outbox: machine.NewQueue(ctx, func(batch [][]byte) {
		for _, data := range batch {
			if _, err := conn.Write(data); err != nil {
				conn.Close() // Raft's next read fails.
			}
		}
	})}
}

func (c *raftConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if c.unanswered.Add(int64(n)) > transport.MaxMessageBytes {
		c.server.fail(fmt.Errorf("replication: %w", transport.ErrTooLarge))
		return 0, transport.ErrTooLarge
	}
	return n, err
}

func (c *raftConn) Write(p []byte) (int, error) {
	c.unanswered.Store(0)
	if c.server.plan.Network.IsZero() {
		return c.Conn.Write(p)
	}
	data := bytes.Clone(p)
	c.server.network.Delay(&c.flow, func() { c.outbox.Put(data) })
	return len(p), nil
}

func (c *raftConn) Close() error {
	c.cancel()
	return c.Conn.Close()
}
